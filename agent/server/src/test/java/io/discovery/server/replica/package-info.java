/** Tests of the catalog with the real log. */
@NullMarked
package io.discovery.server.replica;

import org.jspecify.annotations.NullMarked;
