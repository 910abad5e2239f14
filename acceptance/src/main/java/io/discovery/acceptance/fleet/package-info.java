/**
 * Boots whole machines as containers: a Puppet server, and nodes without any configuration.
 *
 * <p>Many faults arise only between Puppet, systemd and the agent: from the order of a run, the
 * modes of files, readiness, or the sandbox of a unit. So these tests boot Debian's own systemd as
 * process 1 and run Debian's own Puppet against a real puppetserver that compiles {@code
 * examples/control-repo}; the package and the modules are those that {@code ./run --package}
 * builds.
 *
 * <p>The server takes a minute to boot, so there is one for the whole run ({@link Fleet}); each
 * test edits its own environment there. A node boots in seconds, so every scenario has new ones.
 * The network between them is isolated: no tested program reaches the outside.
 *
 * <p>Invariants: tests query agents inside the node, so no port is published; every container has
 * the label of its run, by which {@code ./test} removes the containers of a killed JVM; journals
 * are kept under {@code target/acceptance/nodes} when a node ends.
 *
 * <p>Deliberately absent: building images, which {@code engine.bash} does; a retry of a Puppet run.
 */
@NullMarked
package io.discovery.acceptance.fleet;

import org.jspecify.annotations.NullMarked;
