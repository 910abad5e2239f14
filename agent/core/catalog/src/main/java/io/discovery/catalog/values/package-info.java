/** Versions, names, digests and feature levels, which all packages of the catalog use. */
@NullMarked
package io.discovery.catalog.values;

import org.jspecify.annotations.NullMarked;
