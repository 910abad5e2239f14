/** Tests of what the leader does for the catalog. */
@NullMarked
package io.discovery.catalog.leader;

import org.jspecify.annotations.NullMarked;
