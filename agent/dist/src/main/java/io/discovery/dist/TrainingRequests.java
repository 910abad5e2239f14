package io.discovery.dist;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The requests of the training run. Each interface that a plain agent serves is used once, so that
 * its classes are in the cache. Frequent requests are repeated, so that the cache gets useful
 * profiles. Optional features get no request: every agent would keep their classes in memory.
 */
final class TrainingRequests {
  private static final int HOT_ROUNDS = 2_000;
  private static final int WARM_ROUNDS = 200;

  /** Too few for batches of datagrams, whose code few client agents need. */
  private static final int CLIENT_DNS_ROUNDS = 20;

  private static final Duration DNS_TIMEOUT = Duration.ofSeconds(10);
  private static final int TYPE_A = 1;
  private static final int TYPE_SOA = 6;
  private static final int TYPE_PTR = 12;
  private static final int TYPE_AAAA = 28;
  private static final int TYPE_SRV = 33;
  private static final int TYPE_ANY = 255;

  /** What programs ask again and again. */
  private static final List<String> FREQUENT_READS =
      List.of(
          "/v1/status/leader",
          "/v1/status/peers",
          "/v1/agent/self",
          "/v1/agent/members",
          "/v1/agent/metrics?format=prometheus",
          "/v1/agent/services",
          "/v1/agent/checks",
          "/v1/catalog/nodes",
          "/v1/catalog/services",
          "/v1/catalog/service/web",
          "/v1/catalog/node/training",
          "/v1/health/service/web?passing",
          "/v1/health/service/web?passing&in-dns&brief",
          "/v1/health/node/training",
          "/v1/health/checks/web",
          "/v1/health/state/any",
          "/v1/kv/training/key",
          "/v1/kv/training/key?raw",
          "/v1/kv/training?recurse",
          "/v1/kv/training?keys");

  /** Asked once, because the profile of a method takes more memory than its code. */
  private static final List<String> RARE_READS =
      List.of(
          "/v1/agent/version",
          "/v1/agent/cluster",
          "/v1/agent/host",
          "/v1/agent/definitions",
          "/v1/agent/metrics",
          "/v1/agent/interventions",
          "/v1/agent/why/web",
          "/v1/agent/check/service:api/history",
          "/v1/catalog/datacenters",
          "/v1/operator/autopilot/state",
          "/v1/operator/usage",
          "/v1/catalog/services?filter=ServicePort!=0",
          "/v1/event/list",
          "/v1/coordinate/nodes",
          "/v1/session/list",
          "/v1/session/node/training",
          "/v1/timeline/stored",
          "/v1/no/such/path");

  private final TrainedAgent agent;
  private final InetAddress loopback = InetAddress.getLoopbackAddress();

  TrainingRequests(TrainedAgent agent) {
    this.agent = agent;
  }

  /** Sends all requests. */
  void send() throws IOException {
    agent.awaitLeader();
    write();
    lock();
    members();
    define();
    for (String path : RARE_READS) {
      agent.http("GET", path, "");
    }
    for (int round = 0; round < WARM_ROUNDS; round++) {
      for (String path : FREQUENT_READS) {
        agent.http("GET", path, "");
      }
    }
    dns(agent.dnsPort(), HOT_ROUNDS);
    agent.clientAgent().train(agent);
    dns(agent.clientAgent().dnsPort(), CLIENT_DNS_ROUNDS);
    // The client agent writes its cache during the following requests to the servers.
    agent.clientAgent().terminate();
    agent.second().train(agent);
    blockingQuery();
    snapshot();
    agent.command(List.of("reload"), Map.of());
    agent.http("PUT", "/v1/agent/service/deregister/api", "");
    agent.http("DELETE", "/v1/kv/training?recurse", "");
    agent.definitions().delete("web.json");
    // The only election with two voters.
    agent.http("POST", "/v1/operator/raft/transfer-leader", "");
    agent.awaitBody("/v1/status/leader", ":");
  }

  private void write() throws IOException {
    for (int i = 0; i < WARM_ROUNDS; i++) {
      agent.http("PUT", "/v1/kv/training/key", "value " + i);
    }
    agent.http(
        "PUT",
        "/v1/agent/service/register",
        """
        {"Name": "api", "Port": 9000, "Tags": ["a"], "Check": {"TTL": "60s"}}
        """);
    agent.http("PUT", "/v1/agent/check/pass/service:api?note=well", "");
    agent.http("PUT", "/v1/agent/check/fail/service:api?note=ill", "");
    agent.http("PUT", "/v1/agent/check/pass/service:api?note=well", "");
  }

  private void members() throws IOException {
    agent.http("PUT", "/v1/event/fire/training", "something");
    agent.http("PUT", "/v1/agent/maintenance?enable=true&for=1h", "");
    agent.http("PUT", "/v1/agent/maintenance?enable=false", "");
    agent.http("PUT", "/v1/agent/join/127.0.0.1", "");
    agent.http("GET", "/v1/operator/keyring", "");
    agent.http(
        "PUT",
        "/v1/coordinate/update",
        "{\"Node\": \"training\", \"Coord\": {\"Vec\": [0, 0, 0, 0, 0, 0, 0, 0]}}");
  }

  private void lock() throws IOException {
    String created = agent.http("PUT", "/v1/session/create", "{\"TTL\": \"10s\"}");
    String id = created.replaceAll(".*\"([0-9a-f-]{36})\".*", "$1");
    for (String path :
        List.of(
            "/v1/kv/training/lock?acquire=" + id,
            "/v1/session/renew/" + id,
            "/v1/kv/training/lock?release=" + id,
            "/v1/session/destroy/" + id)) {
      agent.http("PUT", path, "");
    }
    agent.http("GET", "/v1/session/info/" + id, "");
  }

  private void define() throws IOException {
    String definition =
        """
        {"service": {"name": "web", "port": %1$d, "tags": ["puppet"], "checks": [
          {"args": ["/bin/true"], "interval": "1s"},
          {"http": "http://127.0.0.1:%1$d/v1/status/leader", "interval": "1s"},
          {"tcp": "127.0.0.1:%1$d", "interval": "1s"}]}}
        """
            .formatted(agent.httpPort());
    agent.definitions().write("web.json", definition);
    agent.definitions().write("broken.json", "{\"service\": {\"name\": \"web\", \"port\": }}");
    agent.awaitBody("/v1/health/service/web?passing", "\"web\"");
    agent.definitions().write("web.json", definition.replace("puppet", "master"));
    agent.awaitBody("/v1/health/service/web?passing", "\"master\"");
    agent.definitions().delete("broken.json");
  }

  private void dns(int port, int rounds) throws IOException {
    List<byte[]> queries =
        List.of(
            query("web.service.discovery", TYPE_A),
            query("web.service.dc1.discovery", TYPE_SRV),
            query("_web._puppet.service.discovery", TYPE_SRV),
            query("consul.service.discovery", TYPE_ANY),
            query("training.node.discovery", TYPE_A),
            query("training.node.discovery", TYPE_AAAA),
            query("nothing.service.discovery", TYPE_A),
            query("1.0.0.127.in-addr.arpa", TYPE_PTR),
            query("discovery", TYPE_SOA));
    try (DatagramSocket socket = new DatagramSocket(0, loopback)) {
      socket.setSoTimeout((int) DNS_TIMEOUT.toMillis());
      for (int round = 0; round < rounds; round++) {
        for (byte[] query : queries) {
          socket.send(new DatagramPacket(query, query.length, loopback, port));
        }
        for (int i = 0; i < queries.size(); i++) {
          socket.receive(new DatagramPacket(new byte[4096], 4096));
        }
      }
    }
    try (Socket socket = new Socket(loopback, port)) {
      socket.setSoTimeout((int) DNS_TIMEOUT.toMillis());
      for (byte[] query : queries) {
        ByteBuffer framed = ByteBuffer.allocate(2 + query.length);
        framed.putShort((short) query.length).put(query);
        socket.getOutputStream().write(framed.array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readFully(new byte[in.readUnsignedShort()]);
      }
    }
  }

  /** Sends blocking queries that time out, because nothing changes. */
  private void blockingQuery() throws IOException {
    agent.http("GET", "/v1/kv/training/key?index=1&wait=100ms", "");
    agent.http("GET", "/v1/health/service/web?index=1000000&wait=100ms", "");
  }

  /** Saves and restores a snapshot with the commands. */
  private void snapshot() throws IOException {
    String file = agent.directory().resolve("training.snap").toString();
    agent.command(List.of("snapshot", "save"), file);
    agent.command(List.of("snapshot", "restore"), file);
  }

  /** Returns a query in wire format (RFC 1035 §4.1). */
  private static byte[] query(String name, int type) {
    ByteBuffer out = ByteBuffer.allocate(512);
    out.putShort((short) type).putShort((short) 0x0100).putShort((short) 1);
    out.putShort((short) 0).putShort((short) 0).putShort((short) 0);
    for (String label : name.split("\\.", -1)) {
      byte[] bytes = label.getBytes(StandardCharsets.US_ASCII);
      out.put((byte) bytes.length).put(bytes);
    }
    out.put((byte) 0).putShort((short) type).putShort((short) 1);
    byte[] query = new byte[out.position()];
    out.flip().get(query);
    return query;
  }
}
