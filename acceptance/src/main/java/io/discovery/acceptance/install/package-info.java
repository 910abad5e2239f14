/**
 * The directory that {@code ./run --package} publishes, read by the real tools of its clients:
 * r10k, g10k, librarian-puppet, apt, rpm and dnf.
 *
 * <p>Invariant: the tools run with their own directories, and change nothing on this machine.
 */
@NullMarked
package io.discovery.acceptance.install;

import org.jspecify.annotations.NullMarked;
