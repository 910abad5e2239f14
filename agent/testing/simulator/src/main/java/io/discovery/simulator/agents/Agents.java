package io.discovery.simulator.agents;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;

/** Machines with an agent and a user each, and another tool that writes to the catalog. */
public final class Agents {
  private final World world;
  private final ExternalRegistrations registrations = new ExternalRegistrations();
  private final List<SimulatedAgent> agents = new ArrayList<>();
  private final List<MachineUser> users = new ArrayList<>();
  private final ExternalTool tool;

  /**
   * Creates the agents without starting them.
   *
   * @param connections one for each agent
   * @param toolConnection the connection of the other tool
   */
  public Agents(
      World world,
      AgentBugSeams seams,
      List<ServerConnection> connections,
      ServerConnection toolConnection) {
    this.world = world;
    for (ServerConnection connection : connections) {
      SimulatedAgent agent = new SimulatedAgent("agent-" + agents.size(), world, connection, seams);
      agents.add(agent);
      users.add(new MachineUser(world, agent));
    }
    tool =
        new ExternalTool(
            world,
            toolConnection,
            registrations,
            agents.stream().map(SimulatedAgent::name).toList());
  }

  /** Starts the agents, their users and the other tool. */
  public void start() {
    agents.forEach(SimulatedAgent::start);
    users.forEach(MachineUser::scheduleNext);
    tool.scheduleNext();
  }

  /** Users and the other tool stop, and all checks pass from now on. */
  public void stopChanges() {
    users.forEach(MachineUser::stop);
    agents.forEach(SimulatedAgent::passChecks);
    tool.stop();
  }

  /** Kills all agents, which start again. */
  public void restart() {
    world.log(() -> "all agents restart");
    agents.forEach(each -> each.kill(0));
  }

  /** A command was applied for the first time. */
  public void applied(Command command, Snapshot after) {
    registrations.applied(command, after);
    agents.forEach(each -> each.applied(command, after));
  }

  /**
   * The first difference between an agent and the catalog; empty if there is none.
   *
   * @param compared whether every agent has compared everything since the last write of another
   *     tool
   */
  public String disagreement(Snapshot newest, boolean compared) {
    for (SimulatedAgent each : agents) {
      String found = each.disagreement(newest, compared);
      if (!found.isEmpty()) {
        return found;
      }
    }
    return "";
  }

  /** The number of agent processes. */
  public long processes() {
    return agents.stream().mapToLong(SimulatedAgent::processes).sum();
  }

  /** The number of commands that the agents have submitted. */
  public long submitted() {
    return agents.stream().mapToLong(SimulatedAgent::submitted).sum();
  }

  /** How often the other tool has written to the data of an agent. */
  public long foreignWrites() {
    return tool.foreignWrites();
  }
}
