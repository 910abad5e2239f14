package io.discovery.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.checks.PuppetServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The names of Puppet's servers, from puppet.conf through the script puppet-state to the agent. */
@Tag("tools")
class PuppetServersTest {
  private static final Path SCRIPT = Path.of("src/main/deb/puppet-state").toAbsolutePath();

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          [main];# server = a                                     | puppet |
          server=A.Example.                                       | a.example |
          [agent];  server = "a"  ;[main];server = b              | a      |
          [server];server = a;[user];server = b;[main];server='c' | c      |
          [agent];server = a;[main];[agent];server = b            | a      |
          server_list = a:8141 , b;[agent];server = c             | a b    |
          server_list = a;server = c;[agent];server_list =        | c      |
          certname = a;server = $certname;server_list = b,$server | b a    |
          server = fd00::1                                        | fd00::1 |
          server = $certname                                      | ``     |
          server = $server                                        | ``     |
          server = a;server_list = b c                            | ``     |
          server = a;use_srv_records = True;srv_domain = q.d      | a      | _x-puppet._tcp.q.d
          server = a;use_srv_records = false;srv_domain = q.d     | a      |
          server = a;use_srv_records = true                       | a      |
          """)
  void theSettingsHaveThePrioritiesThatPuppetGivesThem(String lines, String hosts, String srvName)
      throws Exception {
    Files.writeString(dir.resolve("puppet.conf"), lines.replace(";", "\r\n"));
    PuppetServers servers = copy();
    assertEquals(hosts, String.join(" ", servers.hosts()));
    assertEquals(srvName, servers.srvName().orElse(null));
  }

  @Test
  void otherSettingsAreNotCopied() throws Exception {
    Files.writeString(
        dir.resolve("puppet.conf"), "http_proxy_password = secret\nserver = $http_proxy_password");
    assertEquals(List.of(), copy().hosts());
    assertEquals("server=?\n", Files.readString(dir.resolve("out/servers")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "link", "pipe", "huge"})
  void withoutAPlainFileNothingIsKnown(String kind) throws Exception {
    Path file = Files.writeString(dir.resolve("puppet.conf"), "server = a\n");
    assertEquals(List.of("a"), copy().hosts());
    Path moved = Files.move(file, dir.resolve("moved"));
    switch (kind) {
      case "link" -> Files.createSymbolicLink(file, moved);
      case "pipe" -> Command.run("mkfifo", file.toString()).text();
      case "huge" -> Files.writeString(file, "server = a\n".repeat(100_000));
      default -> {}
    }
    assertEquals(List.of(), copy().hosts());
  }

  private PuppetServers copy() throws IOException, InterruptedException {
    Map<String, String> environment =
        Map.of(
            "DISCOVERY_PUPPET_DIRS", dir.toString(),
            "DISCOVERY_PUPPET_CONF", dir.resolve("puppet.conf").toString(),
            "DISCOVERY_PUPPET_OUT", dir.resolve("out").toString(),
            "DISCOVERY_GROUP", Command.run("id", "-gn").text().strip());
    assertEquals("", Command.run(environment, List.of(SCRIPT.toString())).text());
    return PuppetServers.read(dir.resolve("out"));
  }
}
