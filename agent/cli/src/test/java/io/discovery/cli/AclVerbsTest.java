package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.FakeAgent;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens of the command. The acceptance tests compare the output of {@code acl} with Consul's. */
class AclVerbsTest extends FakeAgent {
  private final StringWriter output = new StringWriter();
  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private volatile int status = 200;
  private volatile String response = "[]";

  AclVerbsTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    tokens.add(exchange.getRequestHeaders().getFirst("X-Consul-Token"));
    Exchanges.respond(exchange, status, response);
  }

  private int run(String words, String... more) {
    List<String> args = new ArrayList<>(List.of(words.split(" ", -1)));
    args.add("-http-addr=" + address());
    args.addAll(List.of(more));
    PrintWriter out = new PrintWriter(output, true);
    return Verbs.run(out, out, args.toArray(String[]::new));
  }

  @Test
  void aTokenFileIsUsedUnlessATokenIsGiven(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "from-file\n");
    assertEquals(0, run("acl token list", "-token-file=" + file));
    assertEquals(0, run("acl token list -token=given", "-token-file=" + file));
    Files.writeString(file, "from-file\nsecond line");
    assertEquals(1, run("acl token list", "-token-file=" + file));
    Files.delete(file);
    assertEquals(1, run("acl token list", "-token-file=" + file));
    assertEquals(List.of("from-file", "given"), tokens);
    assertLacks(output.toString(), "from-file");
  }

  @Test
  void wrongUsageSendsNoRequest() {
    assertEquals(2, run("acl bootstrap -format=yaml"));
    assertEquals(1, run("acl token create"));
    assertEquals(1, run("acl token delete"));
    assertEquals(1, run("acl token create -node-identity=n"));
    assertEquals(2, Verbs.run(new PrintWriter(output), new PrintWriter(output), "acl", "token"));
    assertEquals(List.of(), tokens);
  }

  @Test
  void anAmbiguousPrefixInALongListDeletesNothing() {
    response = Collections.nCopies(60_000, "{\"AccessorID\": \"abc\"}").toString();
    assertEquals(1, run("acl token delete -id=ab"));
    assertTrue(output.toString().startsWith("60000 tokens"), output.toString());
    assertEquals(1, tokens.size());
  }

  @Test
  void disabledAclsAreNamed() {
    status = 401;
    response = "ACL support disabled";
    assertEquals(1, run("acl bootstrap"));
    assertContains(output.toString(), response);
  }

  @Test
  void restartUsesTheLocalUserAndDoesNotTakeARefusalForAStoppedAgent() {
    status = 403;
    response = "Permission denied";
    assertEquals(1, run("restart -unit=discovery-test-absent"));
    assertEquals(List.of("local"), tokens);
    assertContains(output.toString(), response);
  }
}
