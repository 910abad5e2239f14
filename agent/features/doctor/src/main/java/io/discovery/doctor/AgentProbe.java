package io.discovery.doctor;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.os.PortHolder;
import java.util.ArrayList;
import java.util.List;

/** Whether the agent runs and has a leader; if it does not run, whether its ports are free. */
final class AgentProbe {
  private AgentProbe() {}

  static List<Finding> examine(Machine machine, LocalInstallation agent, String version)
      throws NotExamined {
    if (agent.self() == null && agent.answer() != LocalInstallation.FORBIDDEN) {
      return absent(machine, agent);
    }
    ApiClient client = agent.running();
    Node node = agent.node();
    String running = agent.stat("build", "version");
    String name =
        "%s %s at %s"
            .formatted(node.server() ? "server" : "client agent", node.name(), node.address());
    String lack = lackOfLeader(client);
    List<Finding> found = new ArrayList<>(withServers(agent, name, lack));
    if (!agent.stat("config", "refused").isEmpty()) {
      found.add(
          Finding.warning(
              "the agent has refused its configuration files, and runs with its last good"
                  + " configuration",
              "correct the configuration, then run \"discovery restart -safe\""));
    }
    if (!running.equals(version)) {
      found.add(
          Finding.warning(
              "the agent runs version " + running + ", but " + version + " is installed",
              "run discovery restart -safe"));
    }
    if (found.isEmpty()) {
      found.add(Finding.ok(name + " runs and has a leader"));
    }
    found.addAll(ReportedRisks.examine(client, lack.isEmpty()));
    return found;
  }

  /** Why the agent cannot work with the servers. */
  private static List<Finding> withServers(LocalInstallation agent, String name, String lack)
      throws NotExamined {
    List<Finding> found = new ArrayList<>();
    String refusal = agent.stat("consul", "refusal");
    String unreadable = agent.stat("serf_lan", "unreadable_from");
    // With a leader, the probe of the ports tells whether the servers are among the senders.
    // An agent with a certificate needs no key to be accepted; once refused, it misses new keys.
    AgentConfig config = agent.configuration().config();
    boolean certified = config != null && config.get(TlsKeys.SERVERS).isPresent();
    if (!unreadable.isEmpty() && (refusal.isEmpty() ? !lack.isEmpty() : !certified)) {
      found.add(
          Finding.problem(
              name + " seems to have another gossip key than " + unreadable,
              ServerReports.SAME_KEY));
    }
    if (!refusal.isEmpty()) {
      found.add(
          Finding.ofAnswer(
              Finding.Status.PROBLEM,
              name + " runs, but " + refusal,
              "correct the cause of the refusal; the agent reconnects by itself"));
    } else if (!lack.isEmpty()) {
      found.add(
          Finding.problem(
              name + " runs, but " + lack,
              "see the probes \"servers\" and \"certificate\" in this report; a majority of the"
                  + " servers must run and reach each other"));
    }
    String updateRefusal = agent.stat("consul", "update_refusal");
    if (refusal.isEmpty() && !updateRefusal.isEmpty()) {
      found.add(
          Finding.ofAnswer(
              Finding.Status.PROBLEM,
              "the servers refuse an update of " + name + ": " + updateRefusal,
              "correct the cause of the refusal; the agent keeps retrying"));
    }
    return found;
  }

  /** Empty if there is a leader. */
  private static String lackOfLeader(ApiClient client) {
    try {
      return client.get("/v1/status/leader").text().contains(":")
          ? ""
          : "its cluster has no leader";
    } catch (ApiException e) {
      return "it gets no answer from any server";
    }
  }

  private static List<Finding> absent(Machine machine, LocalInstallation agent) {
    String address = agent.client().address();
    if (!agent.addressKnown() && agent.answer() == 0) {
      return List.of(
          Finding.unknown(
              "no agent answers at the default address "
                  + address
                  + ", and this command cannot get the agent's address from the configuration",
              "see the probe \"configuration\" in this report, or specify the address with"
                  + " -http-addr"));
    }
    List<Finding> found = new ArrayList<>();
    found.add(
        agent.answer() == 0
            ? Finding.problem(
                "no agent answers at " + address,
                "run \"systemctl start discovery\", or specify the agent's address with"
                    + " -http-addr")
            : Finding.problem(
                "%s answers with status %d, but does not seem to be a running discovery agent"
                    .formatted(address, agent.answer()),
                "if Consul or another program uses the port, stop that program or"
                    + " change ports.http"));
    AgentConfig config = agent.configuration().config();
    if (config != null) {
      Node node = Node.of(config);
      config
          .get(DnsKeys.ADDRESSES)
          .forEach(host -> used(machine, "dns", host, node.dnsPort(), found));
      used(machine, "serf_lan", config.get(MemberKeys.BIND), node.gossipPort(), found);
      used(machine, "server", config.bindAddress(), node.server() ? node.serverPort() : -1, found);
    }
    return found.stream().distinct().toList();
  }

  /** Connects, because listening there could make an agent fail that is just starting. */
  private static void used(
      Machine machine, String key, String host, int port, List<Finding> found) {
    if (port > 0
        && ServersProbe.connect(LocalInstallation.reachable(host), port, machine.timeout())
            .isEmpty()) {
      found.add(
          Finding.problem(
              "port " + port + " is in use by " + PortHolder.of(port),
              "if that process is not the agent, stop it or change ports." + key));
    }
  }
}
