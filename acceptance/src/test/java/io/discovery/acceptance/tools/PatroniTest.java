package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.tools.SecuredAgent.ClientCertificate;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two PostgreSQL servers whose Patroni uses discovery for its leader lock and for DNS. */
@Tag("release")
class PatroniTest {
  /** Not below the build directory, which the user postgres may be unable to enter. */
  @TempDir Path home;

  private Tool patroni(SecuredAgent agent, String name, int port) throws IOException {
    String program = Tool.find("patroni").orElseThrow();
    String config =
        """
        scope: shop
        name: %1$s
        restapi: {listen: '127.0.0.2:%3$d', connect_address: '127.0.0.2:%3$d'}
        consul:
          url: https://127.0.0.1:%2$d
          token: %7$s
          cacert: %5$s/ca.pem
          cert: %5$s/client.pem
          key: %5$s/client.key
          register_service: true
          service_check_interval: 1s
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
            .formatted(
                name,
                agent.httpsPort(),
                Ports.free(),
                port,
                home,
                postgresPrograms(),
                agent.token("patroni"));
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
}
