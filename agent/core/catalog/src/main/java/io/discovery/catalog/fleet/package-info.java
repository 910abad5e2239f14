/**
 * What an agent observes on its machine: runs of Puppet, and lookups of services. The feature
 * {@code fleet} reports them to the servers.
 */
@NullMarked
package io.discovery.catalog.fleet;

import org.jspecify.annotations.NullMarked;
