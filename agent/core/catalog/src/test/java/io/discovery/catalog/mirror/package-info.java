/** Tests of the mirror of Consul. */
@NullMarked
package io.discovery.catalog.mirror;

import org.jspecify.annotations.NullMarked;
