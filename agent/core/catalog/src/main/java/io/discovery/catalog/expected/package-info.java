/**
 * The instances that should be registered. An instance that a file declares is expected until its
 * declaration is withdrawn or its machine is retired. While its node is not in the catalog, it is
 * absent.
 *
 * <p>Agents and Puppet say which instances are declared. The log entry that removes a node also
 * records its absent instances, so no reader sees an instance that is neither registered nor
 * absent. Readers begin with {@link io.discovery.catalog.Expectations}; the rules begin in {@link
 * io.discovery.catalog.change.expected.ExpectedChange}.
 *
 * <p>The ids that the report processor {@code discovery_expected} stores count as declared, and
 * retiring a machine deletes that key. A restore brings back the record of the snapshot, and
 * running agents then declare their instances again. A file that was removed while its agent was
 * stopped ends the expectation only once the agent has read all its files without a refusal. Time
 * advances by the leader's clock, and only while a server runs; it also ends the timed maintenance
 * of an agent that is down. Turns read the stopped machines from this record.
 */
@NullMarked
package io.discovery.catalog.expected;

import org.jspecify.annotations.NullMarked;
