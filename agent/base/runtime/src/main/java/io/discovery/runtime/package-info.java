/**
 * The only creator of threads and timers.
 *
 * <ul>
 *   <li>{@link io.discovery.runtime.Scheduler}: clocks, random numbers, timers and loops. Code that
 *       gets one as a parameter also runs in the simulator.
 *   <li>{@link io.discovery.runtime.Loop}: a background task that repeats a step.
 *   <li>{@link io.discovery.runtime.SerialExecutor}: tasks and timers that share state.
 *   <li>{@link io.discovery.runtime.Threads}: threads for calls that block.
 * </ul>
 *
 * <p>All threads are daemons and start with their first task. Loops and pools keep their threads;
 * only those of the pools for files end when they are idle.
 *
 * <p>{@link io.discovery.runtime.StorageFull} is the failure that all writers of files share.
 *
 * <p><b>The thread of each core.</b>
 *
 * <ul>
 *   <li>{@code RaftCore} and {@code Apply}: {@code raft}, an event loop that also has the
 *       connections of Raft, and none of a client.
 *   <li>{@code GossipCore}: {@code gossip}. {@code Bootstrap}: {@code bootstrap}, until the cluster
 *       is known.
 *   <li>{@code DefinitionSet}: {@code files}. {@code LocalState}: one event loop.
 *   <li>{@code SessionTimers}: {@code sessions}. {@code HealthTrust} and {@code Reconciliation}:
 *       {@code reconciler}. {@code Autopilot}: any thread, one at a time.
 *   <li>{@code TopicCache}: one event loop for a client agent's own datacenter; {@code datacenters}
 *       for the others, with {@code Directory}.
 *   <li>{@code SourceChoice}: any thread. Inputs take its monitor, and DNS reads without it.
 *   <li>{@code DnsResponder}: one thread for each UDP address, and event loops for TCP. Zone
 *       transfers: {@code dns-transfer} and {@code dns-notify}.
 *   <li>{@code Trial}: {@code config-trial}, only under a service manager.
 *   <li>Features: {@code git-NAME} for each source, {@code rolling} while the machine has a turn,
 *       {@code external-leader}, {@code external-checks}, {@code timeline-events}, {@code
 *       consul-mirror} and {@code notify}.
 * </ul>
 *
 * <p><b>Calls that can hang.</b> Event loops, {@code gossip}, the DNS listeners and the timers make
 * no such call. Each entry names the thread, its calls, and what waits for them.
 *
 * <ul>
 *   <li>{@code raft-log} writes the log and the snapshots. This server's {@code Apply} waits, and
 *       so do the gossip keys that it takes from there.
 *   <li>{@code registrations} writes stored registrations and the checkpoint. Turns wait, and so do
 *       the answers to registrations and maintenance, which are in effect already.
 *   <li>{@code files} and {@code puppet-runs} read definition files and Puppet's lock. Changes of
 *       all definitions and announcements wait.
 *   <li>{@code gossip-files} stores members and gossip keys; keyring requests and reloads wait.
 *       {@code gossip-keys} reads the digest of revocations; this server's part in a rotation
 *       waits.
 *   <li>{@code dns-cache} and {@code dns-fallback} use the DNS cache and the stored log. Answers
 *       without a leader wait.
 *   <li>{@code timeline-append} writes the timeline, and {@code timeline-store} copies it from
 *       other servers. New events wait, and become a gap when their queue is full.
 *   <li>{@code rolling} writes the file of turns; this machine's turns and drains wait. {@code
 *       extra-runs} asks for a permit and calls the helper; only that Puppet run waits.
 *   <li>{@code notify-file} stores the incidents that are not in the log. Nothing waits for it.
 *   <li>{@code gossip-join} and {@code gossip-names} resolve the host names to join. That join
 *       waits, with all its addresses.
 *   <li>{@code address} stores the agent's address; a change of it waits. {@code address-names}
 *       resolves host names for its choice; a start waits for one second.
 *   <li>{@code users} looks up users and groups. Privileged requests of new users wait, and all
 *       requests over the Unix socket.
 *   <li>{@code program-start} finds and starts a program, on one thread for each program. The
 *       checks with that program wait.
 *   <li>{@code check-puppet} and {@code fleet} read Puppet's state. The checks of Puppet wait, and
 *       the reports of runs and lookups.
 *   <li>{@code log} writes to standard error. A caller waits once, for 100 ms.
 *   <li>{@code notify} writes to the catalog. Notifications wait.
 *   <li>{@code dns-transfer} writes to secondary name servers. Other transfers wait.
 *   <li>A worker of Vert.x reads the host's CA file. All checks that verify TLS wait.
 *   <li>{@code Resolver} has a thread for each host name, and {@code Threads.forFiles} a pool for
 *       each use of files, such as the audit log. Only the users of that name or pool wait.
 *   <li>Clones, snapshots, templates, last good definitions, Consul, certificates and revocations
 *       have a loop each. Only that feature waits.
 *   <li>SMTP, webhooks and recursors run on virtual threads. Only that message or query waits.
 * </ul>
 *
 * <p>If the host refuses a new thread, {@code ThreadStarter} tries again every second, so the
 * effect is that of a call that hangs. Virtual threads and the workers of Vert.x do not go through
 * it.
 */
@NullMarked
package io.discovery.runtime;

import org.jspecify.annotations.NullMarked;
