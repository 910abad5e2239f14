/** Tests of the assignment of external checks, against a real catalog. */
@NullMarked
package io.discovery.external.core;

import org.jspecify.annotations.NullMarked;
