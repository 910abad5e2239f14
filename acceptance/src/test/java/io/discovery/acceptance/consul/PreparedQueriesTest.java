package io.discovery.acceptance.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Consul and discovery answer the requests of {@code queries.txt} alike: the same status, the same
 * JSON field by field, and errors that begin with Consul's text.
 */
class PreparedQueriesTest extends Scenario {
  private static final Path REQUESTS = Path.of("src/test/resources/queries.txt");

  /** Positions in the log, of which only the presence is compared. */
  private static final Set<String> INDEXES = Set.of("CreateIndex", "ModifyIndex");

  /** Consul's errors continue after these texts with details of Go's libraries. */
  private static final String DETAILS =
      "(?s)(Request decode failed|Bad limit|Bad (format|evaluation for) '.*' in [^:]*): .*";

  private final Path home = Distribution.directory("prepared-queries");
  private Side consul;
  private Side ours;
  private Agent agent;

  @BeforeAll
  void start() throws IOException {
    consul = new Side(startConsul());
    int here = Ports.free();
    int there = Ports.free();
    agent = discovery("home", here, there);
    ours = new Side(connected(agent.http(), discovery("paris", there, here).http()));
  }

  /** Its requests create the queries of the next step. */
  @Test
  @Order(1)
  @Prerequisite
  void bothAnswerAlike() throws IOException {
    List<String> requests =
        Files.readAllLines(REQUESTS).stream().filter(line -> line.matches("[A-Z].*")).toList();
    assertTrue(requests.stream().filter(line -> line.startsWith("POST")).count() >= 30);
    List<String> differences = new ArrayList<>();
    for (String request : requests) {
      Map<String, String> expected = consul.send(request);
      Map<String, String> actual = ours.send(request);
      Set<String> paths = new TreeSet<>(expected.keySet());
      paths.addAll(actual.keySet());
      for (String path : paths) {
        String theirs = expected.getOrDefault(path, "(absent)");
        String mine = actual.getOrDefault(path, "(absent)");
        if (!(path.equals("error") ? mine.startsWith(theirs) : mine.equals(theirs))) {
          differences.add("%s%n  %s: Consul %s, here %s".formatted(request, path, theirs, mine));
        }
      }
    }
    assertEquals("", String.join("\n", differences));
  }

  @Test
  @Order(2)
  void dnsAnswersQueriesWithTheInstancesOfParis() {
    for (String name : List.of("nearest.query.consul", "_remote._tcp.query.paris.consul")) {
      Eventually.awaitEqual(
          Set.of("1 1 80 a.node.paris.consul.", "1 1 80 p.node.paris.consul."),
          () -> Set.copyOf(agent.dig().brief(name, "SRV")));
    }
  }

  private Agent discovery(String datacenter, int port, int other) throws IOException {
    Path directory = Files.createDirectory(home.resolve(datacenter));
    int http = Ports.free();
    int dns = Ports.free();
    Path peers =
        Files.writeString(
            directory.resolve("peers.yaml"),
            "datacenters: [{name: %s, servers: ['127.0.0.1:%d'], read_only: false}]"
                .formatted(datacenter.equals("home") ? "paris" : "home", other));
    Agent started =
        Agent.of(
            directory,
            http,
            dns,
            "-server",
            "-bootstrap-expect=1",
            "-bind=127.0.0.1",
            "-datacenter=" + datacenter,
            "-data-dir=" + directory.resolve("data"),
            "-config-file=" + peers,
            "-hcl=ports { http = %d, dns = %d, server = %d, serf_lan = %d }"
                .formatted(http, dns, port, Ports.free()));
    return closeAtEnd(started).ready();
  }

  private Http startConsul() throws IOException {
    int here = Ports.free();
    int there = Ports.free();
    return connected(consul("home", here, there), consul("paris", there, here));
  }

  private Http consul(String datacenter, int wan, int other) throws IOException {
    int http = Ports.free();
    Process process =
        new ProcessBuilder(
                Consul.command().toString(),
                "agent",
                "-dev",
                "-datacenter=" + datacenter,
                "-retry-join-wan=127.0.0.1:" + other,
                "-retry-interval-wan=1s",
                "-hcl=disable_update_check = true, connect { enabled = false }",
                "-hcl=ports { http = %d, dns = -1, grpc = -1, server = %d, serf_lan = %d, serf_wan = %d }"
                    .formatted(http, Ports.free(), Ports.free(), wan))
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("consul-" + datacenter + ".log").toFile())
            .start();
    closeAtEnd(process::destroyForcibly);

    return Http.at("127.0.0.1", http);
  }

  /** Fills paris, and returns when its services can be read from home. */
  private static Http connected(Http here, Http paris) {
    register(paris, "a", "10.0.0.1", "r1", "db", "[\"primary\"]", "blue", "passing");
    register(paris, "p", "10.1.0.2", "r1", "db", "[\"standby\"]", "blue", "warning");
    register(paris, "q", "10.1.0.3", "r1", "web", "[\"v3\"]", "blue", "passing");
    for (String service : List.of("db", "web", "absent")) {
      Eventually.await(
          "paris answers",
          () -> here.get("/v1/health/service/" + service + "?dc=paris&stale"),
          reply -> reply.status() == 200);
    }
    return here;
  }

  /** One of the two products, with the same catalog as the other one. */
  private static final class Side {
    private final Http http;
    private final Map<String, String> ids = new HashMap<>();

    Side(Http http) throws IOException {
      this.http = http;
      register(http, "a", "10.0.0.1", "r1", "web", "[\"v1\", \"Primary\"]", "blue", "passing");
      register(http, "b", "10.0.0.2", "r1", "web", "[\"v1\"]", "green", "warning");
      register(http, "c", "127.0.0.1", "r2", "web", "[\"v2\"]", "blue", "passing");
      register(http, "d", "10.0.0.4", "r2", "web", "[\"v2\"]", "blue", "critical");
      String session = "{\"Node\": \"a\", \"NodeChecks\": []}";
      Json created = http.put("/v1/session/create", session).requireSuccess().json();
      ids.put("session", created.get("ID").text());
    }

    /** Returns the values of the answer by path. */
    Map<String, String> send(String request) throws IOException {
      String line = request;
      for (Map.Entry<String, String> id : ids.entrySet()) {
        line = line.replace("{" + id.getKey() + "}", id.getValue());
      }
      String[] words = line.split(" ", 3);
      Http.Reply reply = http.send(words[0], words[1], words.length > 2 ? words[2] : "");
      Map<String, String> values = new TreeMap<>(Map.of("status", "" + reply.status()));
      if (reply.status() != 200) {
        values.put("error", named(reply.body()).replaceFirst(DETAILS, "$1"));
      } else if (!reply.body().isEmpty()) {
        if (words[0].equals("POST")) {
          Json sent = Json.of(words[2]);
          Object name = sent.get(sent.names().contains("name") ? "name" : "Name").value();
          String key = name == null || name.equals("") ? "-" : name.toString();
          ids.put(key, reply.json().get("ID").text());
        }
        flatten("", Json.of(named(reply.body())), values);
      }
      return values;
    }

    private String named(String text) {
      String named = text;
      for (Map.Entry<String, String> id : ids.entrySet()) {
        named = named.replace(id.getValue(), "{" + id.getKey() + "}");
      }
      return named;
    }

    private static void flatten(String path, Json json, Map<String, String> into) {
      if (!json.names().isEmpty()) {
        for (String name : json.names()) {
          flatten(path + "/" + name, INDEXES.contains(name) ? new Json(0) : json.get(name), into);
        }
      } else if (!json.elements().isEmpty()) {
        // Instances are in random order, and queries in the order of their random ids.
        List<Json> sorted = new ArrayList<>(json.elements());
        sorted.sort(
            Comparator.comparing(each -> each.get("Node").get("Node").text() + each.get("ID")));
        for (int i = 0; i < sorted.size(); i++) {
          flatten(path + "/" + i, sorted.get(i), into);
        }
      } else {
        into.put(path, json.value() instanceof String text ? '"' + text + '"' : json.text());
      }
    }
  }

  private static void register(
      Http http,
      String node,
      String address,
      String rack,
      String service,
      String tags,
      String color,
      String status) {
    String body =
        """
        {"Node": "%s", "Address": "%s", "NodeMeta": {"rack": "%s"},
         "Service": {"ID": "i", "Service": "%s", "Port": 80, "Tags": %s, "Meta": {"color": "%s"}},
         "Check": {"CheckID": "disk", "Name": "disk", "ServiceID": "i", "Status": "%s"}}
        """
            .formatted(node, address, rack, service, tags, color, status);
    Eventually.awaitTrue(
        "the node is registered", () -> http.put("/v1/catalog/register", body).status() == 200);
  }
}
