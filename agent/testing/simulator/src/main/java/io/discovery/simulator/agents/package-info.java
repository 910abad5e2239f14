/**
 * Agents that register the services of their machines in the simulated cluster.
 *
 * <p>Begin reading with {@code SimulatedAgent}.
 *
 * <p><b>Purpose.</b> An agent guarantees that the catalog contains what its machine declares. It
 * can only submit commands, which may be lost, delayed, or applied without an answer. The servers
 * that it uses fail, and may return an old state. So each {@code SimulatedAgent} runs the product's
 * core of the local state ({@link io.discovery.localstate.LocalState}) against the simulated
 * cluster. A {@code MachineUser} changes definition files, calls the API, kills the agent and
 * interrupts its network. An {@code ExternalTool} registers services on machines without an agent,
 * and changes entries of agents. Clients restore earlier states. At the end, all of them stop.
 *
 * <p><b>Invariants.</b> {@code ExpectedDefinitions} is a model of the declarations according to the
 * documented rules. It does not depend on the agent's implementation. The agents are compared with
 * it:
 *
 * <ul>
 *   <li>An agent registers only services that are declared at that moment, exactly as they are
 *       declared. It never removes a declared service, nor the health that the leader reports for
 *       its node.
 *   <li>A service that the catalog lacks is registered together with its checks. Otherwise it would
 *       count as healthy.
 *   <li>A deregistered service does not return with the next process. If a delayed command, another
 *       tool or a restore brings it back, it is removed again.
 *   <li>Confirmed registrations are not lost. Those of the API exist after a restart. Those of the
 *       other tool are in every state of the cluster until the tool or a restore removes them
 *       ({@code ExternalRegistrations}).
 *   <li>Services that other tools register on an agent's node stay until the agent compares
 *       everything with the catalog. It does so at its start, and not again within the first minute
 *       ({@code ForeignRegistrations}).
 *   <li>After the end of all changes, catalog, agent and declarations agree soon, without that
 *       comparison, except for entries of other tools. After the comparison, or a restart of all
 *       agents, these are gone, too.
 * </ul>
 *
 * <p>A test plants bugs with {@link io.discovery.simulator.agents.AgentBugSeams}.
 *
 * <p><b>Not in this package:</b> servers, which are behind {@link
 * io.discovery.simulator.agents.ServerConnection}; interventions, aliases and the Puppet run, which
 * the tests of the local state cover with random histories of one machine.
 */
@NullMarked
package io.discovery.simulator.agents;

import org.jspecify.annotations.NullMarked;
