/**
 * Runs agents as separate processes on a real network with injected faults, and clients that record
 * the answers they receive.
 *
 * <p>The faults are real: the kernel's filter drops packets between network namespaces ({@link
 * io.discovery.acceptance.faults.Namespaces}), signals stop and kill processes, disks are full.
 *
 * <p>{@link io.discovery.acceptance.faults.Cluster} injects the faults. Meanwhile {@link
 * io.discovery.acceptance.faults.Clients} runs clients, each at its own server, and their histories
 * go to the checkers of {@code io.discovery.history}. The method is that of Jepsen (Kyle
 * Kingsbury), with the checker that the simulator uses.
 *
 * <p>Invariants: the histories of clients must be consistent under every fault; clients must be
 * served only after all faults have ended, within {@link
 * io.discovery.acceptance.Eventually#TIMEOUT}. An operation counts as refused only if the answer
 * guarantees that it will never be executed.
 */
@NullMarked
package io.discovery.acceptance.faults;

import org.jspecify.annotations.NullMarked;
