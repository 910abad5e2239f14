package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.FakeAgent;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands with recorded responses; the acceptance tests run them with a real agent. */
class VerbsTest extends FakeAgent {
  private record Recorded(int status, String body) {}

  private final Map<String, Recorded> answers = new HashMap<>();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private String sent = "";

  VerbsTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    sent = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Recorded recorded = answers.getOrDefault(request, new Recorded(599, "asked for " + request));
    Exchanges.respond(exchange, recorded.status(), recorded.body());
  }

  private int run(String... verb) {
    String[] args = new String[verb.length + 1];
    int words = List.of("kv", "catalog", "services").contains(verb[0]) ? 2 : 1;
    System.arraycopy(verb, 0, args, 0, words);
    args[words] = "--http-addr=" + address();
    System.arraycopy(verb, words, args, words + 1, verb.length - words);
    return Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  @Test
  void membersArePrintedInTheColumnsOfConsul() {
    answers.put(
        "GET /v1/agent/members?segment=_all",
        new Recorded(
            200,
            """
            [{"Name": "hostA", "Addr": "192.168.4.21", "Port": 8301, "Status": 1,
              "Tags": {"role": "consul", "build": "0.1.0:", "vsn": "2", "dc": "home"}},
             {"Name": "b", "Addr": "::1", "Port": 8301, "Status": 4,
              "Tags": {"role": "node", "build": "0.1.0", "vsn": "2", "dc": "home"}}]
            """));
    assertEquals(0, run("members"));
    assertEquals(
        """
        Node   Address            Status  Type    Build  Protocol  DC
        b      [::1]:8301         failed  client  0.1.0  2         home
        hostA  192.168.4.21:8301  alive   server  0.1.0  2         home
        """,
        out.toString());
  }

  @Test
  void nodesAreFiltered() {
    answers.put(
        "GET /v1/catalog/nodes?near=&filter=Meta.os%20%3D%3D%20linux",
        new Recorded(
            200, "[{\"Node\": \"a\", \"Address\": \"10.0.0.1\", \"Datacenter\": \"home\"}]"));
    assertEquals(0, run("catalog", "nodes", "-filter=Meta.os == linux"));
    assertTrue(out.toString().contains("10.0.0.1  home"), out + "" + err);
  }

  @Test
  void servicesAreListedWithTheirTags() {
    answers.put(
        "GET /v1/catalog/services", new Recorded(200, "{\"web\": [\"b\", \"a\"], \"consul\": []}"));
    assertEquals(0, run("catalog", "services", "-tags"));
    assertEquals("consul  \nweb     a,b\n", out.toString());
  }

  @Test
  void historyShowsTheFirstLineOfEachResult() {
    answers.put(
        "GET /v1/agent/check/service%3Aweb/history?changes",
        new Recorded(
            200,
            """
            [{"Time": "2026-01-31T12:00:10Z", "Status": "critical", "Output": "refused\\nmore",
              "Flapping": true},
             {"Time": "2026-01-31T12:00:00Z", "Status": "passing", "Output": ""}]
            """));
    assertEquals(0, run("history", "service:web"));
    String table =
        """
        Time                  Status              Output
        2026-01-31T12:00:10Z  critical, flapping  refused
        2026-01-31T12:00:00Z  passing            \s
        """;
    assertEquals(table, out.toString());
    answers.put(
        "GET /v1/agent/check/service%3Aweb/history?changes&node=db1",
        answers.remove("GET /v1/agent/check/service%3Aweb/history?changes"));
    assertEquals(0, run("history", "service:web", "-node=db1"));
    assertEquals(table + table, out.toString());
  }

  @Test
  void exportedKeysCanBeImported() {
    answers.put(
        "GET /v1/kv/a?recurse=",
        new Recorded(
            200,
            """
            [{"Key": "a/\\"b", "Flags": 42, "Value": "eA=="}, {"Key": "a/c", "Flags": 0,
              "Value": ""}]
            """));
    assertEquals(0, run("kv", "export", "a"));
    String exported =
        """
        [
        \t{
        \t\t"key": "a/\\"b",
        \t\t"flags": 42,
        \t\t"value": "eA=="
        \t},
        \t{
        \t\t"key": "a/c",
        \t\t"flags": 0,
        \t\t"value": ""
        \t}
        ]
        """;
    assertEquals(exported, out.toString());
    answers.put("PUT /v1/kv/a/%22b?flags=42", new Recorded(200, "true"));
    answers.put("PUT /v1/kv/a/c?flags=0", new Recorded(200, "true"));
    assertEquals(0, run("kv", "import", exported));
    assertEquals(exported + "Imported: a/\"b\nImported: a/c\n", out.toString());
  }

  @Test
  void nothingIsImportedIfOneEntryIsInvalid() {
    String wrong = "[{\"key\": \"a\", \"value\": \"\"}, {\"key\": \"b\", \"value\": \"%\"}]";
    assertEquals(1, run("kv", "import", wrong));
    assertEquals("Cannot unmarshal data: the value of \"b\" is not base64\n", err.toString());
  }

  @Test
  void servicesAreRegisteredFromFilesAndOptions() throws IOException {
    Path file = Files.createTempFile("services", ".yaml");
    Files.writeString(
        file, "services:\n- { name: web, port: 80 }\n- { id: two, name: web, tags: [a, b] }\n");
    answers.put("PUT /v1/agent/service/register", new Recorded(200, ""));
    assertEquals(0, run("services", "register", file.toString()));
    assertEquals("{\"id\":\"two\",\"name\":\"web\",\"tags\":[\"a\",\"b\"]}", sent);
    assertEquals(0, run("services", "register", "-name=db", "-port=5", "-tag=a", "-meta=k=v"));
    assertEquals(
        "{\"Name\":\"db\",\"ID\":\"db\",\"Port\":5,\"Address\":\"\",\"Tags\":[\"a\"],"
            + "\"Meta\":{\"k\":\"v\"}}",
        sent);
    answers.put("PUT /v1/agent/service/deregister/web", new Recorded(200, ""));
    answers.put("PUT /v1/agent/service/deregister/two", new Recorded(200, ""));
    answers.put("GET /v1/agent/service/gone", new Recorded(404, "unknown service ID: gone"));
    answers.put("PUT /v1/agent/service/deregister/gone", new Recorded(200, ""));
    assertEquals(0, run("services", "deregister", file.toString()));
    assertEquals(0, run("services", "deregister", "-id=gone"));
    assertEquals(
        """
        Registered service: web
        Registered service: web
        Registered service: db
        Deregistered service: web
        Deregistered service: two
        Not registered with this agent: gone
        """,
        out.toString());
    Files.delete(file);
  }

  @Test
  void aWatchWithoutACommandPrintsTheCurrentData() {
    answers.put(
        "GET /v1/kv/app?pretty=",
        new Recorded(200, "[\n    {\n        \"Key\": \"app\"\n    }\n]"));
    assertEquals(0, run("watch", "-type=key", "-key=app"));
    assertEquals("{\n    \"Key\": \"app\"\n}\n", out.toString());
    assertEquals(2, run("watch", "-type=key"));
    assertStartsWith(err.toString(), "a watch of type \"key\" needs the parameter \"key\"");
  }

  @Test
  void optionsInFrontOfASubcommandApply_andARolloutWithoutOpenTurnsIsOver() {
    String status = "{\"Rollouts\": [{\"Service\": \"web\", \"Summary\": \"1 of 2 restarted\"}]}";
    answers.put("GET /v1/rolling/status", new Recorded(200, status));
    assertEquals(0, run("rolling", "status"), err::toString);
    assertEquals("web: 1 of 2 restarted\nNo restart is in progress or pending.\n", out.toString());
  }

  @Test
  void aWatchAcceptsEachSpellingOfTrue() {
    answers.put("GET /v1/health/service/web?passing=1&pretty=", new Recorded(200, "[]"));
    for (String value : List.of("true", "True", "1", "t")) {
      assertEquals(
          0, run("watch", "-type=service", "-service=web", "-passingonly=" + value), err::toString);
    }
  }

  @Test
  void aWatchRunsItsCommandWithoutAShellForEachSpellingOfFalse() {
    answers.put("GET /v1/catalog/nodes?wait=10m&index=0", new Recorded(200, "[]"));
    assertEquals(1, run("watch", "-type=nodes", "-shell=0", "sh", "-c", "exit 3; exit 4"));
    assertEquals("Error executing handler: exit status 3\n", err.toString());
  }

  @Test
  void aWatchRunsItsCommandUntilTheCommandFails() throws IOException {
    answers.put("GET /v1/catalog/nodes?wait=10m&index=0", new Recorded(200, "[]"));
    Path seen = Files.createTempFile("watch", "");
    assertEquals(1, run("watch", "-type=nodes", "cat > " + seen + ";", "exit 3"));
    assertEquals("[]\n", Files.readString(seen));
    Files.delete(seen);
    assertEquals("Error executing handler: exit status 3\n", err.toString());
  }

  @Test
  void aValueIsPrintedUnchanged() {
    answers.put(
        "GET /v1/kv/app/name",
        new Recorded(200, "[{\"Key\": \"app/name\", \"Value\": \"aMOkbGxv\", \"Flags\": 0}]"));
    assertEquals(0, run("kv", "get", "app/name"));
    assertEquals("hällo\n", out.toString());
  }

  @Test
  void getFailsIfTheKeyDoesNotExist() {
    answers.put("GET /v1/kv/nope", new Recorded(404, ""));
    assertEquals(1, run("kv", "get", "nope"));
    assertEquals("Error! No key exists at: nope\n", err.toString());
  }

  @Test
  void argumentsAfterTheKeyAreDataEvenWithADash() {
    answers.put("PUT /v1/kv/k?flags=0", new Recorded(200, "true"));
    assertEquals(0, run("kv", "put", "k", "-1"));
    assertEquals("-1", sent);
    assertEquals(0, run("kv", "put", "-flags", "0", "k", "--delete"));
    assertEquals("--delete", sent);
  }

  @Test
  void aFileIsStoredUnchanged(@TempDir Path directory) throws IOException {
    String text = "# what \"it\" is\nuser = 'a  b'\n\n-flags=7 @other\n";
    Path file = Files.writeString(directory.resolve("app.conf"), text);
    answers.put("PUT /v1/kv/k?flags=0", new Recorded(200, "true"));
    assertEquals(0, run("kv", "put", "k", "@" + file), err::toString);
    assertEquals(text, sent);
    Files.writeString(file, "[{\"key\": \"k\", \"flags\": 0, \"value\": \"IyBh\"}]");
    assertEquals(0, run("kv", "import", "@" + file), err::toString);
    assertEquals("# a", sent);
  }

  @Test
  void aFailedCompareAndSetIsReported() {
    answers.put("PUT /v1/kv/k?flags=0&cas=7", new Recorded(200, "false"));
    assertEquals(1, run("kv", "put", "-cas", "-modify-index=7", "k", "v"));
    assertEquals("Error! Did not write to k: CAS failed\n", err.toString());
  }

  @Test
  void aRedirectedWriteChangesNoOtherKey() {
    server.createContext(
        "/v1/kv/a//",
        exchange -> {
          exchange.getResponseHeaders().set("Location", "/v1/kv/a/b");
          Exchanges.respond(exchange, 301, "");
        });
    answers.put("DELETE /v1/kv/a/b", new Recorded(200, "true"));
    assertEquals(1, run("kv", "put", "a//b", "x"));
    assertEquals(1, run("kv", "delete", "-recurse", "a//b"));
    assertEquals("Unexpected response code: 301 ()\n".repeat(2), err.toString());
  }

  @Test
  void errorsOfPutArePrintedInOneLine() {
    assertEquals(1, run("kv", "put", "k", "@/nowhere/to/be/found"));
    assertEquals(1, run("kv", "put", "-cas", "k", "v"));
    List<String> lines = err.toString().lines().toList();
    assertEquals(2, lines.size(), err::toString);
    assertEquals(
        "Error! Failed to read file: /nowhere/to/be/found: no such file or directory",
        lines.getFirst());
    assertTrue(lines.getLast().startsWith("Must specify -modify-index with -cas"), lines::toString);
  }

  @Test
  void reloadFailsAndPrintsRefusedDefinitions() {
    answers.put("PUT /v1/agent/reload", new Recorded(500, "bad.json:1:1: no"));
    assertEquals(1, run("reload"));
    assertEquals("bad.json:1:1: no\n", err.toString());
  }

  @Test
  void errorsOfTheAgentArePrinted() {
    answers.put("GET /v1/catalog/datacenters", new Recorded(500, "No cluster leader"));
    assertEquals(1, run("catalog", "datacenters"));
    assertEquals("Unexpected response code: 500 (No cluster leader)\n", err.toString());
  }

  @Test
  void anUnreachableAgentIsReportedWithItsAddressAndARemedy() {
    server.stop(0);
    assertEquals(1, run("info"));
    assertContains(err.toString(), "does not answer", "-http-addr");
  }

  @Test
  void maintenanceIsListedInTheFormatOfConsulWithAuthorAndEnd() {
    answers.put(
        "GET /v1/agent/interventions",
        new Recorded(
            200,
            """
            [{"Kind": "maintenance", "ServiceID": "", "Weight": 0, "Reason": "new disk",
              "Author": "al", "Since": "x", "Until": ""},
             {"Kind": "weight", "ServiceID": "web", "Weight": 0, "Reason": "", "Author": "al",
              "Since": "x", "Until": "2026-12-17T13:30:00Z"}]
            """));
    answers.put("GET /v1/agent/self", new Recorded(200, "{\"Config\": {\"NodeName\": \"db1\"}}"));
    assertEquals(0, run("maint"));
    assertEquals(
        """
        Node:
          Name:   db1
          Reason: new disk
          Author: al

        Service:
          ID:     web
          Weight: 0 (drained)
          Author: al
          Until:  2026-12-17T13:30:00Z

        """,
        out.toString());
    assertEquals(2, run("maint", "-enable", "-disable"));
    assertEquals(2, run("maint", "-reason=why"));
    assertEquals(2, run("maint", "-service=web"));
    assertEquals(2, run("drain"));
  }

  @Test
  void whyPrintsTheCauseBeforeTheSteps() {
    answers.put(
        "GET /v1/agent/why/web?node=db1&tag=&secrets",
        new Recorded(
            200,
            """
            {"Service": "web", "Answered": false, "Steps": [], "Instances": [
              {"Node": "db1", "NodeAddress": "127.0.0.1", "ID": "", "Address": "",
               "Answered": false, "Whole": false, "Steps": [
                 {"Link": "definition", "Finding": "note", "Text": "no output yet", "Mend": ""},
                 {"Link": "registration", "Finding": "stops", "Text": "none registered",
                  "Mend": "register it"}]}]}
            """));
    assertEquals(1, run("why", "web", "--node", "db1"));
    assertEquals(
        """
        web is NOT answered.

        db1: NOT answered
          cause    none registered
          remedy   register it
            note  definition    no output yet
            STOP  registration  the cause above
        """,
        out.toString());
  }

  @Test
  void aServerWithoutTlsIsReportedAsSuch() throws IOException {
    try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> refuse(plain));
      String there = "127.0.0.1:" + plain.getLocalPort();
      PrintWriter errors = new PrintWriter(err, true);
      assertEquals(
          1, Verbs.run(new PrintWriter(out, true), errors, "info", "-http-addr=https://" + there));
      assertContains(err.toString(), there + " does not use TLS");
    }
  }

  private static void refuse(ServerSocket at) {
    try (Socket client = at.accept()) {
      client.getOutputStream().write("HTTP/1.1 400 no\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      client.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
