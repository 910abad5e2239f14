package io.discovery.acceptance.differential;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.DnsAndHttpLoad;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.HostNetwork;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Servers;
import io.discovery.acceptance.differential.Application.Symptom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Three servers and a client agent of one product, each with a service, and their operator. */
final class OperatedCluster implements AutoCloseable {
  private static final List<String> NODES = List.of("server1", "server2", "server3", "client");

  /** The exit status after SIGINT. */
  private static final int INTERRUPTED = 130;

  /**
   * The check is slow, so that a gap before its first result shows. SIGINT still stops a server
   * without a leave, as SIGTERM does by default.
   */
  private static final String KEYS =
      """
      "service": {"name": "web-%s", "port": 80, "check": {"args": ["/bin/sleep", "1"], "interval": "5s"}},
      "enable_local_script_checks": true, "leave_on_terminate": true, "disable_update_check": true
      """;

  private final boolean consul;
  private final Servers servers;
  private final List<Agent> agents = new ArrayList<>();
  private final String snapshot = Distribution.directory("snapshot").resolve("saved").toString();

  OperatedCluster(Distribution product) {
    consul = !product.equals(Distribution.BUILT);
    servers =
        new Servers(
                consul ? "operated-consul" : "operated",
                3,
                3,
                slot -> KEYS.formatted("server" + slot),
                "-hcl=ports { serf_wan = -1 }")
            .on(HostNetwork.loopback(product))
            .withDefaultTiming();
  }

  private void start() throws IOException {
    agents.addAll(List.of(servers.start(), servers.start(), servers.start()));
    agents.forEach(Agent::ready);
    agents.add(servers.client("client", KEYS.formatted("client")));
    awaitHealth();
    for (Agent each : agents) {
      Eventually.awaitTrue(
          "the cluster is old enough to deny a name",
          () -> each.dig().full("none.service.consul", "A").contains("NXDOMAIN"));
    }
    agents.getFirst().http().put("/v1/kv/watched", "").requireSuccess();
  }

  /** Returns what clients have noticed, with examples. Fails if the cluster does not recover. */
  Map<Symptom, String> perform(Operation operation) throws IOException {
    if (agents.isEmpty()) {
      start();
    }
    int leader = agents.indexOf(servers.leader());
    int target =
        switch (operation.target()) {
          case LEADER -> leader;
          case FOLLOWER -> (leader + 1) % 3;
          case CLIENT -> 3;
        };
    int witness = target == 3 ? (leader + 2) % 3 : 3;
    Http http = agents.get(witness).http();
    long term = term();
    Map<Symptom, String> symptoms = new ConcurrentHashMap<>();
    List<Application> applications = new ArrayList<>();
    try (DnsAndHttpLoad dns = new DnsAndHttpLoad(agents.get(witness), service(target));
        DnsAndHttpLoad atTarget = new DnsAndHttpLoad(agents.get(target), service(witness))) {
      for (int i = 0; i < agents.size(); i++) {
        applications.add(
            new Application(agents.get(i), NODES.get(i), i == target, operation, symptoms));
      }
      List<String> events = new ArrayList<>(List.of(fire(http)));
      applications.forEach(each -> each.awaitEvents(events));
      act(operation, target, witness, applications, dns);
      if (operation.stopsAgent()) {
        agents.get(target).awaitEnd();
        int exit = agents.get(target).process().exitValue();
        if (exit != 0 && exit != INTERRUPTED && operation.kind() != Operation.Kind.KILL) {
          applications.get(target).note("exit status", "" + exit, "");
        }
        awaitAbsence(operation, NODES.get(target), http, dns);
        events.add(fire(http));
        agents.get(target).start();
      }
      awaitHealth();
      noteAnswers(dns, applications.get(target), applications.get(witness));
      noteAnswers(atTarget, applications.get(witness), applications.get(target));
      String value = UUID.randomUUID().toString();
      succeed(http, "PUT", "/v1/kv/watched", value);
      events.add(fire(http));
      for (Application each : applications) {
        each.verify(value, events);
      }
      succeed(http, "DELETE", "/v1/kv/run/?recurse", "");
    } finally {
      applications.forEach(Application::close);
    }
    // A busy machine causes elections, and then any request may get 500, as with Consul.
    boolean planned = target == leader || operation.kind() == Operation.Kind.TRANSFER_LEADER;
    if (!consul && term() > term + (planned ? 1 : 0)) {
      System.out.println("an unplanned election during " + operation + ": " + symptoms);
      // It also makes a transfer fail, with 400.
      String excused = operation.kind() == Operation.Kind.TRANSFER_LEADER ? "400|500" : "500";
      symptoms.keySet().removeIf(each -> each.value().matches(excused));
    }
    return symptoms;
  }

  private void act(
      Operation operation, int target, int witness, List<Application> all, DnsAndHttpLoad dns) {
    Agent agent = agents.get(target);
    Application local = all.get(target);
    String address = "-http-addr=127.0.0.1:" + agent.httpPort();
    if (operation.kind() == Operation.Kind.RESTORE) {
      agent.command("snapshot", "save", address, snapshot).check();
      all.forEach(Application::awaitWrite);
    }
    all.forEach(Application::burst);
    switch (operation.kind()) {
      case RELOAD -> local.send("PUT", "/v1/agent/reload");
      case MAINTENANCE -> {
        local.send("PUT", "/v1/agent/maintenance?enable=true");
        Eventually.await("the service leaves DNS", () -> dns.results().getLast(), this::isAbsence);
        local.send("PUT", "/v1/agent/maintenance?enable=false");
      }
      case RESTORE -> agent.command("snapshot", "restore", address, snapshot).check();
      case TRANSFER_LEADER -> {
        // Consul 1.8.7 has none, so its clients notice nothing.
        if (!consul) {
          local.send("POST", "/v1/operator/raft/transfer-leader");
        }
      }
      case RESTART -> agent.signal(consul ? "INT" : "USR1");
      case STOP -> agent.signal("INT");
      case LEAVE -> local.send("PUT", "/v1/agent/leave");
      case LEAVE_ON_TERMINATE -> agent.signal("TERM");
      case REMOVE_PEER -> {
        String peer = HostNetwork.LOOPBACK.address(target + 1) + ":" + servers.serverPort();
        all.get(witness).send("DELETE", "/v1/operator/raft/peer?address=" + peer);
        agent.signal("INT");
      }
      case KILL -> agent.kill();
    }
  }

  /** An earlier start would leave it to chance whether the others notice the stop. */
  private void awaitAbsence(Operation operation, String node, Http witness, DnsAndHttpLoad dns) {
    if (operation.kind() == Operation.Kind.RESTART) {
      Eventually.await(
          node + " is not alive",
          () -> witness.get("/v1/agent/members").json().where("Name", node).get("Status").text(),
          status -> !status.equals("1"));
    } else {
      Eventually.await(node + " leaves DNS", () -> dns.results().getLast(), this::isAbsence);
    }
  }

  private void noteAnswers(DnsAndHttpLoad dns, Application ofService, Application asking) {
    dns.end();
    for (String result : dns.results()) {
      if (isAbsence(result)) {
        ofService.note("service", "absent", "in DNS");
      } else if (result.equals(DnsAndHttpLoad.REFUSED) || result.equals(DnsAndHttpLoad.NO_ANSWER)) {
        asking.noteNoAnswer("DNS status", result);
      } else if (!result.equals("1 answers")) {
        asking.note("DNS status", result, "");
      }
    }
  }

  private static String service(int agent) {
    return "web-" + NODES.get(agent) + ".service.consul";
  }

  private boolean isAbsence(String result) {
    return result.equals("rcode 3") || result.equals("0 answers");
  }

  private void awaitHealth() {
    for (Agent each : agents) {
      Http http = each.http();
      Eventually.awaitEqual(
          "4 members, 3 voters, 4 services, 0 critical checks",
          () ->
              "%d members, %d voters, %d services, %d critical checks"
                  .formatted(
                      count(read(http, "agent/members"), "Status", "1"),
                      count(
                          read(http, "operator/raft/configuration").get("Servers"),
                          "Voter",
                          "true"),
                      count(read(http, "health/state/passing"), "CheckID", "service:web-"),
                      read(http, "health/state/critical").elements().size()));
      for (String node : NODES) {
        Eventually.awaitEqual(
            List.of("1 1 80 " + node + ".node.home.consul."),
            () -> each.dig().brief(service(NODES.indexOf(node)), "SRV"));
      }
    }
  }

  private long term() throws IOException {
    Json raft = read(servers.leader().http(), "agent/self").get("Stats").get("raft");
    return Long.parseLong(raft.get("term").text());
  }

  private static Json read(Http http, String path) throws IOException {
    return http.json("/v1/" + path);
  }

  private static long count(Json list, String member, String prefix) {
    return list.elements().stream().filter(e -> e.get(member).text().startsWith(prefix)).count();
  }

  private static String fire(Http http) {
    return succeed(http, "PUT", "/v1/event/fire/deploy", "").json().get("ID").text();
  }

  private static Http.Reply succeed(Http http, String method, String path, String body) {
    return Eventually.await(path, () -> http.send(method, path, body), r -> r.status() == 200);
  }

  @Override
  public void close() {
    agents.forEach(Agent::kill);
  }
}
