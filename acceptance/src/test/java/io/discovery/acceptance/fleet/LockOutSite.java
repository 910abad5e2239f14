package io.discovery.acceptance.fleet;

import io.discovery.acceptance.Eventually;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Servers and a client agent that find their Puppet server only through discovery's DNS. */
final class LockOutSite implements AutoCloseable {
  static final String PUPPET = "puppetmaster.service.home.consul";

  private static final String MANIFEST =
      """
      include discovery::forwarder
      discovery::service { 'web': port => 80 }
      if $trusted['hostname'] !~ /client/ {
        discovery::service { 'puppetmaster': address => 'ADDRESS', port => 8140 }
      }
      """;

  private static final String HIERA =
      """
      version: 5
      hierarchy: [{ name: node, path: 'nodes/%{trusted.certname}.yaml' }]
      """;

  /** The container's name server would leave queries for unknown names unanswered. */
  private static final String DNSMASQ =
      """
      printf '%s\\n' no-resolv local=/example.test/ listen-address=127.0.0.1 bind-interfaces RECORDS \\
        > /etc/dnsmasq.d/site.conf
      systemctl enable -q --now dnsmasq
      echo 'nameserver 127.0.0.1' > /etc/resolv.conf
      """;

  final List<Node> servers = new ArrayList<>();
  final List<Node> all = new ArrayList<>();
  final Node client;
  private final Environment environment;

  LockOutSite(String name, int serverCount) {
    Fleet fleet = Fleet.shared();
    environment = fleet.server().environment(name);
    environment.write("hiera.yaml", HIERA);
    environment.write(
        "manifests/site.pp", MANIFEST.replace("ADDRESS", fleet.server().node().address()));
    for (int number = 1; number <= serverCount; number++) {
      servers.add(fleet.resolverNode(name + number, environment));
    }
    client = fleet.resolverNode(name + "client", environment);
    all.addAll(servers);
    all.add(client);
    String records =
        all.stream().map(LockOutSite::record).collect(Collectors.joining())
            + record(fleet.server().node());
    all.forEach(each -> each.shell(DNSMASQ.replace("RECORDS", records)).requireSuccess());
    commit(all, "");
    run(all).forEach(PuppetRun::requireSuccess);
    for (Node each : all) {
      each.shell(
              ("sed -i 's/^server = .*/server = %s\\nca_server = puppet.example.test/'"
                      + " /etc/puppet/puppet.conf")
                  .formatted(PUPPET))
          .requireSuccess();
    }
    awaitHealth();
  }

  private static String record(Node node) {
    return "host-record=%s,%s ".formatted(node.fqdn(), node.address());
  }

  /**
   * Writes the good Hiera data with a change.
   *
   * @param change lines {@code PARAMETER: VALUE}, separated by semicolons; a bare name loses its
   *     line
   */
  void commit(List<Node> nodes, String change) {
    for (Node node : nodes) {
      Map<String, String> data = new LinkedHashMap<>();
      data.put("datacenter", "home");
      data.put("domain", "consul");
      data.put("alt_domain", "site");
      data.put("node_name", node.fqdn());
      data.put("tls", "puppet");
      data.put("retry_join", servers.stream().map(Node::fqdn).toList().toString());
      data.put("retry_interval", "2s");
      if (servers.contains(node)) {
        data.put("server", "true");
        data.put("bootstrap_expect", Integer.toString(servers.size()));
      }
      for (String line : change.split("; ", -1)) {
        String[] parts = line.split(": ", 2);
        data.compute(parts[0], (_, _) -> parts.length == 2 ? parts[1] : null);
      }
      StringBuilder yaml = new StringBuilder();
      data.forEach((key, value) -> yaml.append("discovery::%s: %s\n".formatted(key, value)));
      environment.write("data/nodes/" + node.fqdn() + ".yaml", yaml.toString());
    }
  }

  /** Runs Puppet on these machines at the same time. */
  List<PuppetRun> run(List<Node> nodes) {
    List<CompletableFuture<PuppetRun>> runs =
        nodes.stream()
            .map(each ->
                CompletableFuture.supplyAsync(() -> puppet(each), Thread::startVirtualThread))
            .toList();
    return runs.stream().map(CompletableFuture::join).toList();
  }

  /** Runs Puppet with a copy of its output in the journal, which outlives the machine. */
  static PuppetRun puppet(Node node) {
    var run = node.shell("puppet agent -t --color=false 2>&1 | tee >(systemd-cat -t puppet)");
    return new PuppetRun(run.status(), run.output());
  }

  /** Waits until all servers vote, and each machine finds Puppet and all instances. */
  void awaitHealth() {
    for (Node each : all) {
      Eventually.await(
          each.fqdn() + " resolves all instances",
          () -> each.run("getent", "hosts", "web.service.home.consul").out(),
          found -> all.stream().allMatch(one -> found.contains(one.address() + " ")));
      // Each service is announced by a write of its own.
      Eventually.awaitTrue(
          each.fqdn() + " resolves the Puppet server",
          () -> each.run("getent", "hosts", PUPPET).status() == 0);
    }
    Eventually.await(
        "all servers vote",
        () -> servers.getFirst().run("discovery", "operator", "raft", "list-peers").out(),
        peers -> peers.lines().filter(line -> line.contains(" true")).count() == servers.size());
  }

  @Override
  public void close() {
    all.forEach(Node::close);
  }
}
