/** Reads prepared queries, which have the same keys in requests and in files. */
@NullMarked
package io.discovery.localstate.query;

import org.jspecify.annotations.NullMarked;
