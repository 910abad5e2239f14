/**
 * What the catalog says about notifications: the contacts of a service, and the checks by which an
 * agent reports its own faults. The feature {@code notify} reads them.
 */
@NullMarked
package io.discovery.catalog.alerts;

import org.jspecify.annotations.NullMarked;
