package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code validate} prints the refusals and warnings of a start. */
class ValidateLikeAStartTest {
  @TempDir Path directory;

  private final StringWriter printed = new StringWriter();

  private int run(String... words) {
    printed.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(printed, true);
    return Verbs.run(out, out, words);
  }

  private String write(String name, String text) throws IOException {
    String whole = "data_dir = '%s/data' bind_addr = '127.0.0.1'\n".formatted(directory);
    return Files.writeString(
            directory.resolve(name), text.replace("WHOLE", whole).replace('\'', '"'))
        .toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          log_level = 'loud'                            | 1 | 1 | a.hcl:1:13: log_level "loud" is not a log level
          recursors = ['x']                             | 1 | 1 | recursors "x" is not an IP address
          verify_incoming = true                        | 0 | 1 | verify_incoming is true, but no certificate authority
          WHOLE verify_incoming = true                  | 1 | 1 | verify_incoming is true, but no certificate authority
          node_name = 'a'                               | 0 | 1 | data_dir is not set
          WHOLE server = true ports { serf_lan = -1 }   | 0 | 1 | a server needs bootstrap_expect
          WHOLE server = true                           | 0 | 0 | this server knows no cluster and is not configured to form a new one
          WHOLE cert_file = '/none/c' key_file = '/none/k' | 0 | 1 | cert_file /none/c does not exist
          WHOLE server = true ports { server = -1 }     | 0 | 1 | a server of a cluster needs this port
          'ports.dns' = 53                              | 1 | 1 | write "dns" inside an object "ports"
          WHOLE pid_file = '/none/pid'                  | 0 | 1 | pid_file /none/pid is in a directory that
          WHOLE ports { dns = 8500 }                    | 0 | 1 | ports.http and ports.dns are both 8500
          WHOLE client_addr = '192.0.2.77'              | 0 | 1 | nothing can listen on 192.0.2.77
          data_dir = '/dev/null/d'                      | 0 | 1 | /dev/null is a file
          WHOLE telemetry { statsd_address = 'a' }      | 0 | 0 | telemetry: has no effect
          WHOLE http_config { block_endpoints = ['kv'] }| 0 | 0 | which blocks no endpoint
          WHOLE ports { https = 8501 }                  | 0 | 0 | the port stays closed
          WHOLE                                         | 0 | 0 | this client agent knows no server
          WHOLE datacenters = [{ name = 'b' servers = ['b'] }] | 0 | 0 | no effect on a client agent
          """)
  void aFindingIsPrinted(String keys, int status, int strict, String text) throws IOException {
    String file = write("a.hcl", keys);
    assertEquals(status, run("validate", file), printed::toString);
    assertContains(printed.toString(), text);
    assertEquals(strict, run("validate", "-strict", directory.toString()), printed::toString);
    assertContains(printed.toString(), text);
  }

  @Test
  void aStartRefusesWithTheSameWords() throws IOException {
    String file = write("a.hcl", "bootstrap = true bind_addr = '127.0.0.1' verify_outgoing = true");
    assertEquals(1, run("validate", "-strict", file));
    String validated = printed.toString();
    assertEquals(3, validated.lines().count(), validated);
    assertEquals(1, run("agent", "-config-file", file));
    assertEquals(validated, printed.toString());
  }

  @Test
  void definitionsAloneCauseNoWarningAndAMistakeIsPrintedOnce() throws IOException {
    assertEquals(0, run("validate", write("a.hcl", "service { name = 'web' }")));
    assertEquals("Valid: 1 service, 0 checks\n", printed.toString());
    for (String text : List.of("servce { name = 'web' }", "service {")) {
      assertEquals(1, run("validate", write("a.hcl", text)));
      assertEquals(1, printed.toString().lines().count(), printed::toString);
    }
  }

  @Test
  void laterPathsOverrideEarlierOnes() throws IOException {
    String wrong = write("a.hcl", "log_level = 'loud'");
    String right = write("b.hcl", "log_level = 'info'");
    assertEquals(0, run("validate", wrong, right));
    assertEquals(1, run("validate", right, wrong));
  }

  @Test
  void ofTwoEntriesWithOneNameTheOneThatIsReadLaterIsRefused() throws IOException {
    String entry = "datacenters = [{ name = 'b' servers = ['b'] }]";
    String a = write("a.hcl", entry);
    String b = write("b.hcl", entry);
    assertEquals(1, run("validate", b, a));
    assertTrue(printed.toString().startsWith(a), printed::toString);
  }
}
