/**
 * Simulations of whole clusters with random faults, each repeatable from its seed.
 *
 * <p>Begin reading with {@code SimulationRun}, which is one run, then {@code Server} and {@code
 * ServerProcess}. {@code Simulation} in the tests runs the seeds. If an invariant is violated, its
 * message contains the seed, the command that prints the whole trace, and the end of the trace.
 * {@code InvariantChecks} leads to the invariants, {@code FaultSchedule} to the faults.
 *
 * <p><b>Purpose.</b> Many bugs of a replicated system show only if a crash, a full disk, a
 * partition or a pause occurs at one particular moment. So the product's core, log and catalog run
 * here in simulated time and in one thread, and every random choice depends on the seed. Months of
 * faults take seconds, and every failure can be repeated. Runs are independent, so a test can run
 * one on each processor.
 *
 * <p><b>A run</b> simulates about three minutes of a {@code Cluster} of one to seven voters and
 * some machines that are not members yet. A {@code Server} is a machine with clocks and a disk that
 * can fail ({@code Machine}). Its processes ({@code ServerProcess}) run one after the other, and
 * are made of the agent's own classes ({@code Consensus}, {@code ReplicatedCatalog}, {@code
 * LeaderProxy}, {@code SessionKeeper}) on a {@code ProcessScheduler}. {@code ProcessChecker}
 * reports what they do to the checkers. A process can end or pause between any two effects, and
 * also within a write.
 *
 * <p><b>Kinds of runs</b> ({@code Kind}). In most runs the clients look for the leader themselves,
 * so that nothing is between them and the log. In the others they use any server. Some of those
 * runs have sessions and locks. Their clients are in {@link io.discovery.simulator.locks}. In the
 * last kind, agents register the services of their machines ({@link
 * io.discovery.simulator.agents}). Restores bring back an earlier state of the same cluster in
 * both, including sessions, locks and registrations. At random times {@code RecoveryChecker}
 * recovers the cluster from copies of some servers' disks. The seed determines the kind, because
 * the many commands of sessions would hide bugs that other runs find.
 *
 * <p><b>Two datacenters</b> ({@code DatacenterRun}) are two runs with agents in one world, and a
 * lossy line between them.
 *
 * <p><b>Clients and operator.</b> A {@code Client} writes, replaces, deletes and reads registers,
 * registers services and sometimes restores a whole state ({@code RestoreScript}). It follows hints
 * to the leader, gives up after a timeout, and records all answers. The {@code Operator} adds and
 * removes servers, transfers leadership, installs newer versions and deletes the data of machines.
 *
 * <p><b>Faults.</b> {@code FaultSchedule} kills processes and cuts the power of one, some or all
 * machines. Disks fail syncs, fill up, slow down, lose synced data and flip bits. Processes pause,
 * clocks drift and jump, and connections break ({@code Partitions}). Each run leaves out some kinds
 * of faults, so that the others occur undisturbed. {@code ScriptedFaults} adds sequences that
 * expose known kinds of bugs and would seldom occur by chance.
 *
 * <p><b>End of a run.</b> After the last fault, every client must be served and all members must
 * reach the same state within a bound. The same must hold after a disk has hung or was reverted
 * ({@code SingleDiskFaults}), and after a final power loss of all machines. Then the histories of
 * the clients are checked ({@link io.discovery.history.Linearizability}).
 *
 * <p><b>Invariants</b> ({@code InvariantChecks}, {@code ServerChecker}) are checked at every step
 * of every server and across restarts, each of them once, where it can first be violated:
 *
 * <ul>
 *   <li>A term has one leader, which has all entries committed before ({@code ElectionChecker}).
 *   <li>Index and term identify an entry and all entries before it ({@code LogMatchingChecker}). A
 *       leader never replaces an entry, and no server replaces one that is committed or applied.
 *       Everything that the disk has confirmed, including votes, is present after every start
 *       ({@code DurableLogModel}).
 *   <li>A committed entry is durable on a majority. A leader commits new entries only of its own
 *       term.
 *   <li>All servers apply the same entry at an index, to the same state and with the same result,
 *       and a snapshot contains exactly the state of its index ({@code CommittedHistory}). Cluster
 *       time neither goes back nor advances faster than real time.
 *   <li>No index that clients can watch goes back. A restore is one write of all registers.
 *   <li>A refused write is never applied, and no write is applied twice. A read returns no state
 *       older than the one that was known when it began ({@code AcknowledgedWrites}).
 *   <li>A server that has answered a heartbeat votes for no other server until the lease ends. A
 *       leader answers reads from its lease only while a majority is bound by it ({@code Lease}).
 *   <li>Members change one at a time, after an entry of the leader's own term, and a server becomes
 *       a voter only after it has caught up ({@code MembershipChecker}). The feature level rises
 *       only if every voter supports it ({@code FeatureLevelChecker}).
 *   <li>A recovered cluster has all committed entries of the servers whose disks survived, and all
 *       acknowledged writes if the recovery is reported to be lossless. Its indexes are higher than
 *       all that were used before.
 *   <li>Locks are exclusive, and sessions that are renewed exist ({@link
 *       io.discovery.simulator.locks}).
 *   <li>The catalog has all declared services, no undeclared ones, and none that was removed
 *       ({@link io.discovery.simulator.agents}).
 *   <li>Damage is reported where a bit was flipped, and nowhere else. A server uses a disk again
 *       once it has free space.
 * </ul>
 *
 * <p><b>Planted bugs.</b> With {@link io.discovery.simulator.BugSeams} a test can plant a bug
 * outside the product: another disk, other safety rules, another environment of the core. A bug in
 * the shell is an edit of its source ({@code ShellBug}). The simulation must detect each within a
 * bounded number of seeds, and a table shows how many were needed. A bug that few runs detect is
 * searched with only the faults that provoke it ({@code FaultMix}). A simulation also counts what
 * happened ({@link io.discovery.simulator.Coverage}) and fails if that was too little.
 *
 * <p><b>Legitimate losses.</b> While a voter is lost for ever, no other voter fails, and only one
 * voter at a time loses synced data: a cluster need not survive more. A flipped bit is flipped back
 * once it was reported, as if the file was restored from a backup.
 *
 * <p><b>Sources.</b> The method is that of FoundationDB (Zhou et al., SIGMOD 2021, §4) and
 * TigerBeetle; the selection of faults is from Groce et al., "Swarm Testing" (ISSTA 2012); the
 * invariants are from Ongaro's dissertation, the workload from Jepsen, and the checker of histories
 * from Lowe 2017.
 *
 * <p><b>Not in this package:</b> whole agents with their features, which the package {@code site}
 * of the tests simulates; the agent's threads and sockets, which have their own tests, and gossip,
 * which has its own simulation in {@code agent/core/gossip}.
 */
@NullMarked
package io.discovery.simulator;

import org.jspecify.annotations.NullMarked;
