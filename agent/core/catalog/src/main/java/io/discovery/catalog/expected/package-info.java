/**
 * The instances that should be registered. An instance that a file declares is expected until its
 * declaration is withdrawn or its machine is retired. While its node is not in the catalog, it is
 * absent.
 *
 * <p>Agents and Puppet say which instances are declared. The log entry that removes a node also
 * records its absent instances, so no reader sees an instance that is neither registered nor
 * absent. Readers begin with {@link io.discovery.catalog.expected.Expectations}; the rules begin in
 * {@link io.discovery.catalog.expected.ExpectedChange}.
 */
@NullMarked
package io.discovery.catalog.expected;

import org.jspecify.annotations.NullMarked;
