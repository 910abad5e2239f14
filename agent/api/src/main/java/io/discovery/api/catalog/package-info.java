/** The endpoints of the catalog: nodes, services, health, keys, sessions and transactions. */
@NullMarked
package io.discovery.api.catalog;

import org.jspecify.annotations.NullMarked;
