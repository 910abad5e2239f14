package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.FakeAgent;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KvImportTest extends FakeAgent {
  private final List<String> stored = new CopyOnWriteArrayList<>();
  private final StringWriter out = new StringWriter();

  KvImportTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    byte[] value = exchange.getRequestBody().readAllBytes();
    if (exchange.getRequestURI().getPath().endsWith("/refused")) {
      Exchanges.respond(exchange, 507, "");
      return;
    }
    stored.add(
        exchange.getRequestURI().getPath().substring("/v1/kv/".length()) + "=" + value.length);
    Exchanges.respond(exchange, 200, "");
  }

  private void run(String prefix, String data) {
    PrintWriter printed = new PrintWriter(out, true);
    int status =
        Verbs.run(
            printed, printed, "kv", "import", "-http-addr=" + address(), "-prefix=" + prefix, data);
    assertEquals(0, status, out.toString());
  }

  @ParameterizedTest
  @CsvSource({"copy,copy/", "copy/,copy/", "/a//b/,a/b/", "/,''"})
  void thePrefixIsJoinedWithOneSlash_andAFolderKeepsItsOwn(String prefix, String folder) {
    run(prefix, "[{\"key\": \"dir/\"}, {\"key\": \"dir/k\", \"value\": \"aGk=\"}]");
    assertEquals(List.of(folder + "dir/=0", folder + "dir/k=2"), stored);
    assertEquals("Imported: %sdir/\nImported: %sdir/k\n".formatted(folder, folder), out.toString());
  }

  @Test
  void errorsNameTheFile(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("keys.json");
    PrintWriter printed = new PrintWriter(out, true);
    String refused = "[{'key': 'a', 'value': ''}, {'key': 'refused', 'value': ''}]";
    String misspelled = "[{'key': 'c', 'val': 'aGk='}]";
    for (String text : List.of("", "{}", "[{}]", "[{'key': 'b/'},", misspelled, refused)) {
      Files.writeString(file, text.replace('\'', '"'));
      out.getBuffer().setLength(0);
      assertEquals(
          1,
          Verbs.run(printed, printed, "kv", "import", "-http-addr=" + address(), "@" + file),
          text);
      assertContains(out.toString(), " in " + file);
    }
    assertContains(out.toString(), "after 1 of 2 keys");
    assertEquals(List.of("a=0"), stored);
  }

  @Test
  void anExportOfMoreThanOneMebibyteIsImported() {
    String entry = "{\"key\": \"k\", \"value\": \"" + "AAAA".repeat(100_000) + "\"}";
    run("", Collections.nCopies(3, entry).toString());
    assertEquals(Collections.nCopies(3, "k=300000"), stored);
  }
}
