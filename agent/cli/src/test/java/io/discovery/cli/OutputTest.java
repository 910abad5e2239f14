package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.FakeAgent;
import io.discovery.command.Output;
import io.discovery.command.Terminal;
import io.discovery.fixtures.Exchanges;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Binary values, lost output and control characters on standard output. */
class OutputTest extends FakeAgent {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final StringWriter err = new StringWriter();
  private String answer = "";
  private Terminal terminal = Terminal.NONE;

  OutputTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    Exchanges.respond(exchange, 200, answer);
  }

  private int run(OutputStream to, String verb) {
    String[] args = verb.formatted("-http-addr=" + address()).split(" ");
    return Verbs.run(new Output(to, terminal), new PrintWriter(err, true), args);
  }

  @Test
  void aBinaryValueIsPrintedUnchanged() {
    answer = "[{\"Key\": \"k\", \"Flags\": 0, \"Value\": \"AP+AG8M=\"}]";
    assertEquals(0, run(out, "kv get %s k"), err::toString);
    assertArrayEquals(new byte[] {0, -1, -128, 27, -61, '\n'}, out.toByteArray());
  }

  private String printed(Terminal on, String verb) {
    terminal = on;
    out.reset();
    int _ = run(out, verb);
    return out.toString(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "members %s | failed | [{'Name': 'a', 'Status': 4}, {'Name': 'failed', 'Status': 1}]",
        "history %s c | critical | [{'Status': 'critical', 'Output': '\\u001b[31m'}]",
        "why %s web | NOT answered | {'Service': 'web'}",
        "status %s | CRITICAL | {'Report': {'Status': 'critical'}}"
      })
  void colourMarksTheStatusAndMovesNothing(String verb, String status, String json) {
    answer = json.replace('\'', '"');
    String plain = printed(Terminal.NONE, verb);
    String coloured = printed(Terminal.COLOUR, verb);
    assertEquals(plain, printed(Terminal.MONOCHROME, verb));
    assertEquals(plain, coloured.replaceAll("\033\\[\\d+m", ""));
    assertContains(coloured, "\033[31m" + status + "\033[0m");
    assertEquals(coloured.indexOf("\033[31m"), coloured.lastIndexOf("\033[31m"), coloured);
    assertEquals(-1, printed(Terminal.COLOUR, verb.formatted("-format=json %s")).indexOf('\033'));
  }

  @Test
  void aKeyIsEscapedOnATerminalAndUnchangedInAPipe() {
    answer = "[\"a\\u001b[2J\"]";
    assertEquals("a\\u001b[2J\n", printed(Terminal.MONOCHROME, "kv get -keys %s"));
    assertEquals("a\033[2J\n", printed(Terminal.NONE, "kv get -keys %s"));
  }

  /** Returns a stream that fails after a number of bytes. */
  private static OutputStream full(int capacity, String why) {
    return new OutputStream() {
      private int taken;

      @Override
      public void write(int one) throws IOException {
        if (++taken > capacity) {
          throw new IOException(why);
        }
      }
    };
  }

  @Test
  void anExportToAFullDiskFails() {
    answer = "[{\"Key\": \"k\", \"Flags\": 0, \"Value\": \"\"}]";
    assertEquals(1, run(full(10, "No space left on device"), "kv export %s"));
    assertEquals(
        "Error writing to standard output: No space left on device. The output is incomplete.\n",
        err.toString());
  }

  @Test
  void aClosedPipeIsNotReportedAsAnError() {
    answer = "[\"dc1\", \"dc2\"]";
    assertEquals(1, run(full(4, "Broken pipe"), "catalog datacenters %s"));
    assertEquals("", err.toString());
  }

  @Test
  void monitorEndsWhenItsOutputIsClosed() {
    answer = "one\ntwo\nthree\n";
    assertEquals(1, run(full(4, "Broken pipe"), "monitor %s"));
    assertEquals("", err.toString());
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "history %s c, `[{\"Output\": \"OUTPUT\"}]`",
        "why %s web, `{\"Steps\": [{\"Finding\": \"stops\", \"Text\": \"OUTPUT\"}]}`",
        "monitor %s, check is critical: OUTPUT"
      })
  void controlCharactersInCheckOutputAreEscaped(String verb, String template) {
    // JSON may escape the character, a log contains it.
    String output = verb.startsWith("monitor") ? "\u001b[2J \u009b2J" : "\\u001b[2J \u009b2J";
    answer = template.replace("OUTPUT", output + " gr\u00fcn");
    int _ = run(out, verb);
    assertContains(out.toString(StandardCharsets.UTF_8), "\\u001b[2J \\u009b2J gr\u00fcn");
  }
}
