package io.discovery.cli;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertEndsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.JsonDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation of files as Puppet runs it: under temporary names, before the files are installed. */
class ValidateTest {
  private static final String DEFINITION = "{\"service\": {\"name\": \"web\", \"port\": 80}}";
  private static final String CONFIGURATION = "{\"server\": true, \"bootstrap_expect\": 1}";
  private static final String SECRET = "hunter2hunter2";

  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private int validate(String... words) {
    String[] args = new String[words.length + 1];
    args[0] = "validate";
    System.arraycopy(words, 0, args, 1, words.length);
    return Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  /** The fact {@code discovery_host} reads this. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.hcl  | cert_file = "/c.pem"                                  | true
          a.hcl  | tls { https { ca_path = "/ca" } }                     | true
          a.yaml | {tls: {internal_rpc: {verify_server_hostname: true}}} | true
          a.json | {"verify_incoming_rpc": true}                         | true
          a.json | {"ca_file": "/ca.pem", "check": {"name": "a", "ttl": "1m"}} | true
          a.json | {"verify_incoming": false, "tls_min_version": "TLSv1_3"} | false
          a.hcl  | log_level = "info" # verify_incoming = true           | false
          a.json | {"service": {"name": "a", "meta": {"ca_file": "x"}}}  | false
          a.bak  | {"verify_outgoing": true}                             | false
          """)
  void theResultSaysWhetherADirectoryConfiguresTls(String name, String text, boolean tls)
      throws IOException {
    file(name, text);
    validate("-format=json", directory.toString());
    assertContains(out.toString().replaceAll("\\s", ""), "\"Tls\":" + tls);
  }

  private record Example(String as, String text, int status, String expected) {}

  private static List<Example> cases() {
    return List.of(
        new Example("definition", DEFINITION, 0, "Valid: 1 service, 0 checks"),
        new Example("definition", "{}", 0, "Valid: 0 services, 0 checks"),
        new Example("definition", "", 1, ":1:1: it is empty; write an object, or"),
        new Example("definition", "{\"service\": {\"nam\": \"x\"}}", 1, "did you mean name?"),
        new Example(
            "definition",
            CONFIGURATION,
            1,
            ":1:2: server: is a key of the agent's configuration, not of a definition; write"
                + " it into the agent's configuration file"),
        new Example(
            "definition",
            "{\"service\": {\"name\": \"web\"}, \"log_level\": \"info\"}",
            1,
            "log_level: is a key of the agent's configuration"),
        new Example("configuration", CONFIGURATION, 0, "Valid: 0 services, 0 checks"),
        new Example("configuration", " \n", 0, "Valid: 0 services, 0 checks"),
        new Example("configuration", "{}", 0, "Valid: 0 services, 0 checks"),
        new Example("configuration", "{\"sever\": true}", 1, "did you mean server?"),
        new Example("configuration", "{\"server\": }", 1, ":1:12: "),
        new Example("configuration", "{\"log_level\": \"loud\"}", 1, "is not a log level"),
        new Example("configuration", "{\"bootstrap_expect\": 3}", 0, "Valid: 0 services, 0 checks"),
        new Example("configuration", "{\"bootstrap_expect\": 12}", 1, "not between 0 and 9"),
        new Example(
            "configuration", "{\"retry_join\": [\"a b\"]}", 1, "is not the address of a server"),
        new Example("configuration", "{\"client_addr\": \"localhost\"}", 1, "is not an IP address"),
        new Example(
            "configuration", "{\"auto_encrypt\": {\"tls\": true}}", 1, "enables protection"),
        new Example(
            "configuration",
            DEFINITION,
            1,
            ":1:1: contains definitions, but no configuration of the agent; move it to a"
                + " directory of definitions"),
        new Example(
            "configuration",
            "{\"server\": true, \"service\": {\"name\": \"web\"}}",
            0,
            "Valid: 1 service, 0 checks"),
        new Example(
            "configuration",
            "{\"server\": true, \"service\": {\"port\": 1}}",
            1,
            "service.name: a service needs a name"));
  }

  @TestFactory
  List<DynamicTest> aFileIsValidatedAsTheGivenTypeWhateverItsName() {
    List<DynamicTest> tests = new ArrayList<>();
    for (Example each : cases()) {
      tests.add(
          DynamicTest.dynamicTest(
              each.as() + " " + each.text(),
              () -> {
                out.getBuffer().setLength(0);
                err.getBuffer().setLength(0);
                Path file = file("web.json20261122-4711-1x2y3z", each.text());
                assertEquals(each.status(), validate("--as-" + each.as(), file.toString()));
                assertContains((each.status() == 0 ? out : err).toString(), each.expected());
                assertEquals(each.status() == 0, err.toString().isEmpty(), err.toString());
              }));
    }
    return tests;
  }

  @Test
  void missingCertificatesAreErrorsOnlyInACompleteConfiguration() throws Exception {
    for (String text :
        List.of(
            "{\"verify_server_hostname\": true}",
            "{\"server_certnames\": [\"a.x\"], \"cert_file\": \"/c\", \"key_file\": \"/k\"}")) {
      String file = file("agent.json", text).toString();
      assertEquals(0, validate("--as-configuration", file), text);
      assertEquals(1, validate("--as-configuration", "--whole", file), text);
      assertTrue(err.toString().matches("(?s).*[;:] (write|set) .*"), text);
      err.getBuffer().setLength(0);
    }
    String complete = file("agent.json", CONFIGURATION).toString();
    assertEquals(0, validate("--as-configuration", "--whole", complete));
    assertEquals(2, validate("--whole", complete));
  }

  @Test
  void missingFilesAndDirectoriesAreReported() throws Exception {
    for (String as : new String[] {"--as-definition", "--as-configuration"}) {
      err.getBuffer().setLength(0);
      assertEquals(1, validate(as, directory.resolve("none").toString()));
      assertEquals(directory + "/none:1:1: does not exist; check the name\n", err.toString());
      err.getBuffer().setLength(0);
      assertEquals(1, validate(as, directory.toString()));
      assertContains(err.toString(), "is a directory, not a file");
    }
    assertEquals(2, validate("--as-definition", "--as-configuration", directory.toString()));
  }

  /** Puppet validates these files in this way before it writes them. */
  @Test
  void keysThatTakeEffectWithoutARestartAreValidatedToo() throws Exception {
    for (String key : List.of("consul_mirror", "datacenters", "git_sync", "notify", "queries")) {
      err.getBuffer().setLength(0);
      Path file = file("c", "{\"%s\": {\"mistake\": 1}}".formatted(key));
      assertEquals(1, validate("--as-configuration", file.toString()), key);
      assertContains(err.toString(), key + ".mistake");
    }
  }

  @Test
  void filesAreValidatedSeparately() throws Exception {
    Path one = file("one", DEFINITION);
    Path same = file("same", DEFINITION);
    assertEquals(0, validate("--as-definition", one.toString(), same.toString()));
    assertEquals("Valid: 2 services, 0 checks\n", out.toString());
    Path bad = file("bad", "[]");
    assertEquals(1, validate("--as-definition", one.toString(), bad.toString()));
    assertTrue(err.toString().startsWith(bad + ":1:1: "), err.toString());
  }

  /** Puts a secret into every place that may contain one, with every kind of error. */
  @Test
  void valuesThatMayBeSecretAreNotPrinted() throws Exception {
    List<String> checks =
        List.of(
            "\"http\": \"localhost/?token=" + SECRET + "\"",
            "\"http\": 5, \"args\": \"" + SECRET + "\"",
            "\"http\": \"http://u:" + SECRET + "@h/\", \"tcp\": \"h:1\", \"timeout\": \"x\"",
            "\"http\": \"http://u:" + SECRET + "@h/\", \"grpc\": \"h\", \"timeout\": \"x\"",
            "\"http\": \"http://h/\", \"method\": \"" + SECRET + " x\", \"interval\": 0",
            "\"http\": \"http://h/\", \"header\": {\"X\": \"" + SECRET + "\"}",
            "\"http\": \"http://h/\", \"header\": {\"X\": [\"" + SECRET + "\\n\"]}",
            "\"http\": \"http://h/\", \"header\": \"" + SECRET + "\"",
            "\"http\": \"http://h/\", \"body\": [\"" + SECRET + "\", \"x\"]",
            "\"http\": \"http://h/\", \"token\": \"" + SECRET + "\", \"interval\": \"x\"",
            "\"args\": [\"\", \"" + SECRET + "\"]",
            "\"args\": [\"/bin/x\", {\"" + SECRET + "\": 1}]",
            "\"args\": [\"/bin/x\"], \"script\": \"/bin/x " + SECRET + "\"",
            "\"notes\": [\"" + SECRET + "\", \"x\"]",
            "\"alias_node\": \"" + SECRET + "\", \"timeout\": \"x\"",
            "\"http\": '" + SECRET + "'",
            "\"http\": " + SECRET,
            "\"http\": \"" + SECRET + "\" \"" + SECRET + "\"",
            "\"http\": \"" + SECRET + "\n\"",
            "\"http\": \"" + SECRET);
    for (String check : checks) {
      err.getBuffer().setLength(0);
      Path file = file("d", "{\"check\": {\"name\": \"n\", \"interval\": \"10s\", " + check + "}}");
      assertEquals(1, validate("--as-definition", file.toString()), check);
      assertFalse(err.toString().contains(SECRET), check + "\n" + err);
    }
    for (String text :
        List.of(
            "{\"encrypt\": \"" + SECRET + "\"}",
            "{\"acl_master_token\": \"" + SECRET + "é\"}",
            "{\"acl\": {\"tokens\": {\"agent\": \"" + SECRET + "é\"}}}",
            "{\"node_meta\": \"" + SECRET + "\"}",
            "{\"node_meta\": {\"a\": [\"" + SECRET + "\", \"x\"]}}",
            "{\"retry_join\": [\"" + SECRET + "\"], \"server\": \"" + SECRET + "\"}",
            "{\"encrypt\": " + SECRET + "}",
            "\"" + SECRET + "\"")) {
      err.getBuffer().setLength(0);
      Path file = file("c", text);
      assertEquals(1, validate("--as-configuration", file.toString()), text);
      assertFalse(err.toString().contains(SECRET), text + "\n" + err);
    }
  }

  @Test
  void valuesThatCannotBeSecretArePrinted() throws Exception {
    Path file = file("d", "{\"service\": {\"name\": \"w\", \"port\": \"http\"}}");
    assertEquals(1, validate("--as-definition", file.toString()));
    assertContains(err.toString(), "(\"http\")");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          json | {"service": {"name": "a"}} | {"watches": [{"type": "nodes", "args": ["a"]}]} | {"log_level": "loud"}
          yaml | service: {name: a}         | watches: [{type: nodes, args: [a]}]             | log_level: loud
          hcl  | service { name = "a" }     | watches { type = "nodes" args = ["a"] }         | log_level = "loud"
          """)
  void theFormatAppliesToDefinitionsEntriesAndConfiguration(
      String format, String service, String watch, String mistake) throws Exception {
    String option = "-config-format=" + format;
    Path definition = file("a.conf", service);
    Path _ = file("b.json", watch);
    Path _ = file("c~", "no definition");
    Files.createDirectory(directory.resolve("old"));
    assertEquals(0, validate(option, directory.toString()), err::toString);
    assertEndsWith(out.toString(), "Valid: 1 service, 0 checks; 1 in watches\n");
    assertEquals(0, validate(option, "-as-definition", definition.toString()), err::toString);

    Path _ = file("d", mistake);
    assertEquals(1, validate(option, directory.toString()));
    assertContains(err.toString(), "is not a log level");
  }

  @Test
  void everyKindOfEntryIsCounted() throws Exception {
    String text =
        """
        templates: [{path: /a, content: "{{a}}", data: {a: {key: a}}}]
        external_services: [{name: a, node: a}, {name: b, node: b}]
        policies: [{name: a, rules: 'key "a" { policy = "read" }', certnames: [a]}]
        """;
    Path file = file("a.yaml", text);
    for (String option : List.of("-quiet=false", "-as-configuration")) {
      out.getBuffer().setLength(0);
      assertEquals(0, validate(option, file.toString()), err::toString);
      assertEquals(
          "Valid: 0 services, 0 checks; 2 in external_services, 1 in policies, 1 in templates\n",
          out.toString());
    }
  }

  @Test
  void theSchemaIsValidJson() throws Exception {
    assertEquals(0, Verbs.run(new PrintWriter(out, true), new PrintWriter(err, true), "schema"));
    byte[] printed = out.toString().getBytes(StandardCharsets.UTF_8);
    assertTrue(JsonDocument.readObject("schema", printed).members().containsKey("$defs"));
  }

  @Test
  void ignoredFilesOfADirectoryAreReportedAsNotices() throws Exception {
    Path _ = file("web.JSON", DEFINITION);
    Path _ = file("db.Yml", "service:\n  name: db\n  port: 5432.0\n");
    for (String name : List.of("web.jsn", "web.json~", ".web.json", "notes.txt")) {
      Path _ = file(name, "no definition");
    }
    Files.createDirectory(directory.resolve("old"));
    assertEquals(0, validate(directory.toString()), err.toString());
    assertEquals("", err.toString());
    String reasons =
        """
        .web.json:1:1: is hidden, so no definitions are read from it; rename the file if it contains definitions
        notes.txt:1:1: is not read because of its extension; rename it to end in .json, .yaml,\
         .yml or .hcl if it holds definitions
        old:1:1: is a directory, and subdirectories are not read; pass it with another -config-dir
        web.jsn:1:1: is not read because of its extension; rename it to end in .json, .yaml, .yml\
         or .hcl if it holds definitions
        web.json~:1:1: has the name of a backup file, so it is not read; remove it, or rename it
        Valid: 2 services, 0 checks
        """;
    assertEquals(reasons, out.toString().replace(directory + "/", ""));
  }

  @Test
  void aPortWithAFractionIsRefusedWithItsLineAndColumn() throws Exception {
    Path file = file("web.yaml", "service:\n  name: web\n  port: 8080.5\n");
    assertEquals(1, validate(directory.toString()));
    assertEquals(
        file
            + ":3:9: service.port: is not a whole number (8080.5); write a whole number from 0 to"
            + " 65535\n",
        err.toString());
  }

  @Test
  void errorsInYamlAreReportedWithLineAndColumn() throws IOException {
    Path yaml = file("web.yaml", "service:\n  name: web\n  prot: 80\n");
    assertEquals(1, validate(yaml.toString()));
    assertEquals(
        yaml + ":3:3: service.prot: unknown key; did you mean port?", err.toString().strip());
  }
}
