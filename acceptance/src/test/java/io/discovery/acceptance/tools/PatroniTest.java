package io.discovery.acceptance.tools;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Servers;
import io.discovery.acceptance.tools.SecuredAgent.ClientCertificate;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two PostgreSQL servers whose Patroni uses discovery for its leader lock and for DNS. */
@Tag("release")
class PatroniTest {
  private static final int ROUNDS = 20;

  /** Not below the build directory, which the user postgres may be unable to enter. */
  @TempDir Path home;

  private Tool patroni(SecuredAgent agent, String name, int port) throws IOException {
    String access =
        "url: 'https://127.0.0.1:%1$d', token: %2$s, cacert: %3$s/ca.pem, cert: %3$s/client.pem, key: %3$s/client.key"
            .formatted(agent.httpsPort(), agent.token("patroni"), home);
    return patroni(access, name, port);
  }

  private Tool patroni(String access, String name, int port) throws IOException {
    String program = Tool.find("patroni").orElseThrow();
    String config =
        """
        scope: shop
        name: %1$s
        restapi: {listen: '127.0.0.2:%3$d', connect_address: '127.0.0.2:%3$d'}
        consul: {%2$s, register_service: true, service_check_interval: 1s}
        bootstrap:
          dcs: {ttl: 30, loop_wait: 2, retry_timeout: 10}
          pg_hba: [local all all trust, host all all 127.0.0.0/8 trust, host replication all 127.0.0.0/8 trust]
        postgresql:
          listen: 127.0.0.2:%4$d
          connect_address: 127.0.0.2:%4$d
          data_dir: %5$s/%1$s
          bin_dir: %6$s
          pgpass: %5$s/%1$s.pgpass
          authentication: {superuser: {username: postgres}, replication: {username: postgres}}
          parameters: {unix_socket_directories: %5$s}
        """
            .formatted(name, access, Ports.free(), port, home, postgresPrograms());
    Path file = Files.writeString(home.resolve(name + ".yml"), config);
    // PostgreSQL refuses to run as root.
    return Tool.unprivileged("postgres", home, program, file.toString());
  }

  /** Debian installs each version of PostgreSQL in a directory of its own. */
  private static Path postgresPrograms() throws IOException {
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(programs -> Files.exists(programs.resolve("postgres")))
          .max(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  private static void awaitRole(SecuredAgent agent, Tool patroni, String role, int port) {
    patroni.await(
        "DNS names the " + role,
        () -> agent.ports(role + ".shop.service.consul"),
        List.of(port)::equals);
  }

  private static String sql(int port, String statement) {
    return Command.of(
            "psql", "-XAt", "-h", "127.0.0.2", "-p", "" + port, "-U", "postgres", "-c", statement)
        .text()
        .strip();
  }

  @Test
  void theReplicaBecomesThePrimaryInDns() throws IOException {
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    int one = Ports.free();
    int two = Ports.free();
    try (SecuredAgent agent = new SecuredAgent("patroni", home, ClientCertificate.REQUIRED);
        Tool first = patroni(agent, "one", one)) {
      awaitRole(agent, first, "primary", one);
      sql(one, "create table orders as select 42 as id");
      try (Tool second = patroni(agent, "two", two)) {
        awaitRole(agent, second, "replica", two);
        first.stop();
        awaitRole(agent, second, "primary", two);
        assertEquals("42", sql(two, "select id from orders"));
      }
    }
  }

  @Test
  void runningProgramsNoticeNoPlannedRestartOfAServer() throws Exception {
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    String trust = "\"access\": {\"trusted_users\": [\"postgres\"]}";
    int one = Ports.free();
    int two = Ports.free();
    try (Servers servers = new Servers("planned", 3, 3, _ -> trust).asUnits()) {
      List.of(servers.start(), servers.start(), servers.start()).forEach(Agent::ready);
      Agent client = servers.client("database", trust).ready();
      Http http = client.http();
      http.put("/v1/agent/check/register", "{\"Name\": \"job\", \"TTL\": \"30s\"}")
          .requireSuccess();
      String address = "127.0.0.1:" + client.httpPort();
      try (Tool first = patroni("host: '" + address + "'", "one", one);
          Tool watch = verb("watch", address, "-type=key", "-key=round", "echo", "changed");
          Tool lock = verb("lock", address, "job", "echo locked; exec sleep 3600")) {
        first.await("the primary", first::logged, lines -> has(lines, "the leader with the lock"));
        lock.await("the lock", lock::logged, lines -> has(lines, "locked"));
        try (Tool second = patroni("host: '" + address + "'", "two", two)) {
          second.await("the replica", second::logged, lines -> has(lines, "following a leader"));
          String started = sql(one, "select pg_postmaster_start_time()");
          for (int round = 1; round <= ROUNDS; round++) {
            int seen = watch.logged().size();
            restartDuringRequests(servers, http, round);
            http.put("/v1/kv/round", "" + round).requireSuccess();
            watch.await("the watch runs", watch::logged, lines -> lines.size() > seen);
            assertLacks(http.text("/v1/health/state/critical"), "\"job\"");
          }
          assertEquals(started, sql(one, "select pg_postmaster_start_time()"));
          assertEquals("t", sql(two, "select pg_is_in_recovery()"));
          assertFalse(has(first.logged(), "demot"), first.logged().toString());
          assertEquals(List.of("locked"), lock.await("it runs", lock::logged, _ -> true));
        }
      }
    }
  }

  private Tool verb(String verb, String address, String... arguments) throws IOException {
    Stream<String> start =
        Stream.of(Distribution.BUILT.launcher().toString(), verb, "-http-addr=" + address);
    return new Tool(home, Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
  }

  private static boolean has(List<String> lines, String text) {
    return lines.stream().anyMatch(each -> each.contains(text));
  }

  /** In turn: the leader restarts, a follower restarts, the leader stops, it hands over. */
  private static void restartDuringRequests(Servers servers, Http client, int round)
      throws Exception {
    Agent leader = servers.leader();
    List<Agent> followers = servers.all().stream().filter(each -> each != leader).toList();
    Http other = followers.getFirst().http();
    AtomicBoolean over = new AtomicBoolean();
    try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> users =
          List.of(
              pool.submit(() -> use(client, "/v1/agent/check/pass/job", over)),
              pool.submit(() -> use(other, "/v1/kv/other", over)));
      try {
        if (round % 4 == 0) {
          // The command fails if it chooses a server whose restart the leader has yet to notice.
          Eventually.awaitTrue(
              "the transfer",
              () -> leader.command("operator", "raft", "transfer-leader").run().status() == 0);
        } else {
          Agent restarted = round % 4 == 2 ? followers.getLast() : leader;
          restarted.signal(round % 4 == 3 ? "TERM" : "USR1");
          restarted.awaitEnd();
          restarted.start().ready();
        }
        Eventually.awaitText(
            "three healthy voters",
            () -> other.get("/v1/operator/autopilot/health").body(),
            "\"FailureTolerance\":1");
      } finally {
        over.set(true);
      }
      for (Future<?> each : users) {
        each.get();
      }
    }
  }

  /** Sends each kind of request without a pause, so that some meet the handover. None may fail. */
  private static boolean use(Http http, String write, AtomicBoolean over) throws IOException {
    String session =
        http.put("/v1/session/create", "{\"TTL\": \"30s\"}")
            .requireSuccess()
            .json()
            .get("ID")
            .text();
    while (!over.get()) {
      http.put("/v1/session/renew/" + session, "").requireSuccess();
      http.put(write, "").requireSuccess();
      http.put("/v1/kv/load", "x").requireSuccess();
      http.get("/v1/kv/load?consistent").requireSuccess();
      http.get("/v1/kv/load?index=999999999&wait=20ms").requireSuccess();
    }
    return true;
  }
}
