/** Tests of watches, and a large catalog for other tests. */
@NullMarked
package io.discovery.backend;

import org.jspecify.annotations.NullMarked;
