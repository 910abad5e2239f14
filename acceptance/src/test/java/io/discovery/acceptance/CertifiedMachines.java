package io.discovery.acceptance;

import io.discovery.freeports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Agents on addresses of their own, with the TLS keys that the class {@code discovery} writes. */
final class CertifiedMachines implements AutoCloseable {
  private final Path home;
  private final PuppetAuthority authority;
  private final int serverPort = Ports.free();
  private final int gossipPort = Ports.free();
  private final Map<Integer, Agent> agents = new HashMap<>();

  CertifiedMachines(String name) {
    home = Distribution.directory(name);
    authority = new PuppetAuthority(TextFiles.directory(home.resolve("ca")));
  }

  static String address(int machine) {
    return "127.0.0." + (10 + machine);
  }

  PuppetAuthority authority() {
    return authority;
  }

  /**
   * Starts the agent of a machine, or replaces it and keeps its data.
   *
   * @param keys further keys of its configuration, with single quotes
   */
  Agent start(Distribution version, int machine, String certname, String node, String keys) {
    Agent before = agents.get(machine);
    if (before != null) {
      before.close();
    }
    if (!Files.exists(Path.of(authority.file(certname + ".pem")))) {
      authority.issue(certname);
    }
    Path directory = TextFiles.directory(home.resolve("m" + machine));
    int http = before == null ? Ports.free() : before.httpPort();
    int dns = before == null ? Ports.free() : before.dnsPort();
    String text =
        """
        {'data_dir': 'data', 'node_name': '%s', 'bind_addr': '%s', 'retry_interval': '1s',
         'ports': {'http': %d, 'dns': %d, 'server': %d, 'serf_lan': %d},
         'tls': {'defaults': {%s}, 'internal_rpc': {'negotiate': true}}, %s}
        """
            .formatted(
                node,
                address(machine),
                http,
                dns,
                serverPort,
                gossipPort,
                authority.configuration(certname),
                keys);
    TextFiles.write(directory.resolve("agent.json"), text.replace('\'', '"'));
    Agent agent = Agent.of(version, directory, http, dns, "-config-file=agent.json");
    agents.put(machine, agent);
    return agent;
  }

  Agent get(int machine) {
    return Objects.requireNonNull(agents.get(machine));
  }

  /** Waits until that many members use one gossip key, and accept no other. */
  void awaitOneGossipKey(int members) {
    Eventually.awaitTrue(
        members + " members use one gossip key; the logs are in " + home,
        () -> {
          Http.Reply answer = get(1).http().get("/v1/operator/keyring");
          if (answer.status() != 200) {
            return false;
          }
          Json ring = answer.json().get(0);
          List<String> keys = ring.get("Keys").names();
          return keys.size() == 1
              && ring.get("PrimaryKeys").names().equals(keys)
              && ring.get("PrimaryKeys").get(keys.getFirst()).text().equals("" + members);
        });
  }

  @Override
  public void close() {
    agents.values().forEach(Agent::close);
  }
}
