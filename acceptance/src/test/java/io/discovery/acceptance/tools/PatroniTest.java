package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two PostgreSQL servers whose Patroni uses discovery for its leader lock and for DNS. */
class PatroniTest {
  /** PostgreSQL refuses to run as root. */
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  /** Not below the build directory, which the user postgres may be unable to enter. */
  @TempDir Path home;

  private Tool patroni(Agent agent, String name, int port) throws IOException {
    String program = Tool.find("patroni").orElseThrow();
    String config =
        """
        scope: shop
        name: %1$s
        restapi: {listen: '127.0.0.2:%3$d', connect_address: '127.0.0.2:%3$d'}
        consul: {host: '127.0.0.1:%2$d', register_service: true, service_check_interval: 1s}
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
            .formatted(name, agent.httpPort(), Ports.free(), port, home, postgresPrograms());
    List<String> line = new ArrayList<>();
    if (ROOT) {
      line.addAll(
          List.of(
              "setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--reset-env"));
    }
    line.addAll(
        List.of(program, Files.writeString(home.resolve(name + ".yml"), config).toString()));
    return new Tool(home, line.toArray(String[]::new));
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

  private static void awaitRole(Agent agent, Tool patroni, String role, int port) {
    patroni.await(
        "DNS names the " + role,
        () -> agent.dig().brief(role + ".shop.service.consul", "SRV"),
        records -> records.size() == 1 && records.getFirst().contains(" " + port + " "));
  }

  private static String sql(int port, String statement) {
    return Command.of(
            "psql", "-XAt", "-h", "127.0.0.2", "-p", "" + port, "-U", "postgres", "-c", statement)
        .run()
        .requireSuccess()
        .out()
        .strip();
  }

  @Test
  void theReplicaBecomesThePrimaryInDns() throws IOException {
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    int one = Ports.free();
    int two = Ports.free();
    List<String> access =
        ROOT ? List.of("-hcl=access { trusted_users = [\"postgres\"] }") : List.of();
    try (Agent agent =
            Agent.server(Distribution.BUILT, Distribution.directory("patroni"), access).ready();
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
}
