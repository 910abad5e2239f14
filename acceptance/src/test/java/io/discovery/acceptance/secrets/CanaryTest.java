package io.discovery.acceptance.secrets;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import io.discovery.acceptance.notify.Mail;
import io.discovery.acceptance.notify.Postfix;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server and a client agent run with a marker in every field that can hold a secret, valid and
 * mistyped. Only root on the machine of a check may get it back.
 */
class CanaryTest extends Scenario {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final String CLIENT = "client1";
  private static final String EXTERNAL = "canary-external";
  private static final String TEMPLATES = "discovery-templates";

  /** A row of the table of routes, which another test compares with the agent's own table. */
  private static final Pattern ROUTE = Pattern.compile("(?m)^\\| (\\w+) \\| `(/[^`]*)` \\|");

  private static final List<String> CHANNELS = List.of("json", "slack", "alertmanager", "teams");

  private final int pagePort = Ports.free();
  private final List<String> found = new ArrayList<>();
  private final Map<Integer, String> answersByPort = new TreeMap<>();
  private final Path home = Distribution.directory("canary-files");
  private EchoServer web;
  private Postfix postfix;
  private TemplateHelper helper;
  private Servers servers;
  private Agent server;
  private Agent client;

  @BeforeAll
  void start(@TempDir Path ofRoot) throws IOException {
    assumeTrue(Postfix.canRun(), "Postfix and requests as another user need root");
    web = closeAtEnd(new EchoServer());
    postfix = closeAtEnd(new Postfix());
    helper = closeAtEnd(new TemplateHelper(ofRoot));
    servers =
        closeAtEnd(
            new Servers(
                "canary",
                1,
                1,
                _ -> settings(),
                "-config-dir=" + home,
                "-config-dir=" + helper.declarations()));
    Samples samples = new Samples(web.address());
    Files.writeString(home.resolve("secrets.json"), configuration(samples, postfix, home, helper));
    declareTemplates(helper, ofRoot);
    server = servers.start().ready();
    Eventually.awaitTrue(
        "the key of the templates",
        () -> server.http().put("/v1/kv/secret/token", "a;b " + Canary.MARKER).status() == 200);
    client = servers.client(CLIENT, settings()).ready();
    declare(client, samples, server);
    awaitNotifications(web, postfix, home.resolve("message"), server);
    awaitFailedTemplates(server);
    awaitExternalCheck(server);
    misconfigure(home, samples, server);
  }

  @AfterEach
  void noSecretWasFound() {
    String places = String.join("\n", found);
    found.clear();
    assertEquals("", places);
  }

  @Test
  @Order(1)
  void onlyRootGetsTheCommand() throws IOException {
    String ofThePage = "/v1/agent/why/" + Samples.SERVICE;
    search("why on root's page", client.http().get(ofThePage).body());
    String why = ofThePage + "?secrets";
    assertContains(client.http().get(why).body(), "/bin/sh -c 'exit 2' -p " + Canary.MARKER);
    String ofNobody = asNobody(List.of("http://127.0.0.1:" + client.httpPort() + why));
    String place = client.definitions().resolve("0.json") + ":1";
    assertContains(ofNobody, "run /bin/sh yourself (the check is declared in " + place + ")");
  }

  /** A monitor writes back what it has read, so it must never get the answer of another client. */
  @Test
  @Order(2)
  void onlyAMonitorGetsAnExternalDefinition() throws IOException {
    for (Agent agent : List.of(server, client)) {
      for (String path :
          List.of(
              "/v1/health/node/external",
              "/v1/health/state/any",
              "/v1/health/node/external?stale")) {
        String url = "http://127.0.0.1:" + agent.httpPort() + path;
        search(path, asNobody(List.of(url)));
        String ofRoot = Command.of("curl", "-s", url).run().out();
        assertTrue(ofRoot.contains("user:" + Canary.MARKER), path + ": " + ofRoot);
      }
    }
  }

  /** Its denials are in the audit logs. */
  @Test
  @Order(3)
  @Prerequisite
  void anotherUserRequestsAllRoutes() throws IOException {
    for (int port : List.of(server.httpPort(), client.httpPort(), pagePort)) {
      answersByPort.put(port, requestAllRoutesAsNobody(port));
    }
  }

  @Test
  @Order(4)
  void noRouteGivesASecretToAnotherUser() {
    answersByPort.forEach((port, answers) -> search("port " + port, answers));
  }

  @Test
  @Order(5)
  void noCommandPrintsASecret() {
    search("why on another machine", server.command("why", Samples.SERVICE).run().output());
    search("why of an external service", client.command("why", EXTERNAL).run().output());
    search("external", client.command("external").run().output());
    search("why of templates", server.command("why", TEMPLATES).run().output());
    search("git status", server.command("git", "status").run().output());
    search("notify", server.command("notify").run().output());
    search("notify -test", server.command("notify", "-test").run().output());
  }

  @Test
  @Order(6)
  void noFactHasASecret() {
    search("facts", facts(client));
  }

  @Test
  @Order(7)
  void noNotificationHasASecret() throws IOException {
    for (EchoServer.Request message : web.requests("/channel/")) {
      search(message.target(), message.body());
    }
    for (Mail mail : postfix.mails()) {
      search("mail", mail.subject() + mail.text());
    }
    search("program", Files.readString(home.resolve("message")));
  }

  @Test
  @Order(8)
  void noLogHasASecret() throws IOException {
    search("log of the templates' helper", helper.logged());
    search("server's log", server.logged());
    search("client's log", client.logged());
    search("server's audit log", auditLog(servers.data(0)));
    search("client's audit log", auditLog(client.definitions().resolveSibling("data")));
  }

  /** Not even root gets one, because the timeline outlasts the secret's removal. */
  @Test
  @Order(9)
  void theTimelineHasNoSecret() throws IOException {
    String session = client.http().put("/v1/session/create", "").json().get("ID").text();
    client
        .http()
        .put(
            "/v1/kv/secret/lock?acquire=%s&flags=%d&token=%s"
                .formatted(session, Canary.NUMBER, Canary.MARKER),
            Canary.MARKER)
        .requireSuccess();
    String value =
        Base64.getEncoder()
            .encodeToString(("user:" + Canary.MARKER).getBytes(StandardCharsets.UTF_8));
    Object set = Map.of("KV", Map.of("Verb", "set", "Key", "secret/last", "Value", value));
    client.http().put("/v1/txn", Mistakes.json(List.of(set))).requireSuccess();
    String route = "/v1/timeline?repeats&limit=1000";
    Map<String, Eventually.Probe<String>> places =
        Map.of(
            "the timeline's files", () -> filesBelow(servers.data(0).resolve("timeline")),
            "the timeline's route", () -> client.http().get(route).body(),
            "the timeline on the page's port",
                () -> asNobody(List.of("http://127.0.0.1:" + pagePort + route)),
            "the timeline's verb", () -> client.command("timeline", "-limit=1000").run().output());
    places.forEach((place, content) -> {
      String text = Eventually.await(place, content, it -> it.contains("secret/last"));
      for (String recorded :
          List.of("secret/token", "secret/lock", "Internal Server Error", TEMPLATES)) {
        assertTrue(text.contains(recorded), place + " must have " + recorded);
      }
      assertFalse(text.contains(session), place + " has the id of a session");
      search(place, text);
    });
  }

  private static String filesBelow(Path directory) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return all.toString();
  }

  private static String settings() {
    return "\"log_level\": \"trace\", \"encrypt\": \"" + Canary.MARKER + '"';
  }

  /** The sample, with a mailbox and a program that keep their messages, and the read-only port. */
  private String configuration(Samples samples, Postfix postfix, Path home, TemplateHelper helper) {
    Map<Object, Object> all = samples.configuration();
    Json notify = new Json(all.get("notify"));
    List<Object> contacts = new ArrayList<>(List.of(Postfix.MAILBOX, "file"));
    notify.get("contacts").elements().forEach(each -> contacts.add(each.text()));
    Object file = Map.of("args", List.of("/bin/sh", "-c", "cat >> " + home.resolve("message")));
    Map<Object, Object> changed = Mistakes.with(Samples.object(notify), "contacts", contacts);
    changed.put("channels", Mistakes.with(Samples.object(notify.get("channels")), "file", file));
    changed.put("smtp", Map.of("port", postfix.port()));
    all.put("notify", changed);
    all.put("template_helper", helper.settings());
    all.put("ports", Map.of("ui", pagePort));
    all.put("ui_config", Map.of("show_values", true));
    return Mistakes.json(all);
  }

  /** Declares all checks in files and over the API, and waits for their results in the catalog. */
  private static void declare(Agent client, Samples samples, Agent server) throws IOException {
    List<Map<?, ?>> checks = new ArrayList<>(samples.checks());
    int valid = checks.size();
    checks.addAll(samples.mistypedChecks());
    for (int i = 0; i < checks.size(); i++) {
      Object inFile = Map.of("service", Samples.service("file" + i, checks.get(i)));
      client.drop(i + ".json", Mistakes.json(inFile));
      String body = Mistakes.json(Samples.service("api" + i, checks.get(i)));
      var _ = client.http().put("/v1/agent/service/register?token=" + Canary.MARKER, body);
    }
    server
        .http()
        .put("/v1/catalog/register", Mistakes.json(Samples.object(samples.external())))
        .requireSuccess();
    Mistakes.syntaxErrors().forEach((name, text) -> client.drop("canary-" + name, text));
    Eventually.await(
        "a result of each check",
        () -> server.http().get("/v1/health/checks/" + Samples.SERVICE).json(),
        all -> {
          for (int i = 0; i < checks.size(); i++) {
            Json output = all.where("ServiceID", "file" + i).get("Output");
            // The program of the first check prints nothing.
            if (output.value() == null || (i > 0 && i < valid && output.text().isEmpty())) {
              return false;
            }
          }
          return true;
        });
  }

  private static void awaitNotifications(EchoServer web, Postfix postfix, Path file, Agent server) {
    for (String channel : CHANNELS) {
      Eventually.awaitTrue(channel, () -> !web.requests("/channel/" + channel).isEmpty());
    }
    Eventually.awaitTrue("a mail", () -> !postfix.mails().isEmpty());
    Eventually.awaitTrue("the program's message", () -> Files.size(file) > 0);
    for (String part :
        List.of("pagerduty", "failing", "moved", "heartbeat", "watch", "git", "slash", "v1")) {
      Eventually.awaitTrue("a request to " + part, () -> !web.requests("/" + part).isEmpty());
    }
    Eventually.awaitText("the program fails", server::logged, "cannot run");
  }

  /** The commands of two templates fail, and quote their arguments and the file. */
  private static void declareTemplates(TemplateHelper helper, Path directory) throws IOException {
    List<Object> templates = new ArrayList<>();
    for (String command : List.of("validate_cmd", "reload")) {
      String path = directory.resolve(command).toString();
      String file = command.equals("reload") ? path : "%";
      templates.add(
          Map.of(
              "path",
              path,
              "mode",
              "0600",
              "content",
              "{{token}} " + Canary.MARKER,
              "escape",
              "word",
              "data",
              Map.of("token", Map.of("key", "secret/token")),
              command,
              List.of("sh", "-c", "echo $0; cat $1; exit 3", Canary.MARKER, file)));
    }
    Files.writeString(
        helper.declarations().resolve("templates.json"),
        Mistakes.json(Map.of("templates", templates)));
  }

  private static void awaitFailedTemplates(Agent server) throws IOException {
    String output =
        Eventually.awaitText(
            "both commands have failed",
            () ->
                server
                    .http()
                    .get("/v1/health/checks/" + TEMPLATES)
                    .json()
                    .get(0)
                    .get("Output")
                    .text(),
            "validate_cmd has failed with status 3",
            "reload has failed with status 3");
    String kept =
        Files.readString(Path.of(output.replaceFirst("(?s).*output is in (\\S+).*", "$1")));
    assertContains(kept, "a%3Bb%20" + Canary.MARKER);
  }

  private static void awaitExternalCheck(Agent server) {
    Eventually.awaitText(
        "the answer of the external service",
        () -> server.http().get("/v1/health/checks/" + EXTERNAL).body(),
        "Internal Server Error");
  }

  /** Adds files with mistakes in the keys that a running server reads. */
  private static void misconfigure(Path home, Samples samples, Agent server) throws IOException {
    int count = 0;
    for (String key :
        List.of(
            "consul_mirror",
            "queries",
            "git_sync",
            "watches",
            "notify",
            "external_services",
            "templates")) {
      for (Object wrong : Mistakes.of(Map.of(key, samples.configuration().getOrDefault(key, "")))) {
        Files.writeString(home.resolve("wrong" + count++ + ".json"), Mistakes.json(wrong));
      }
    }
    Files.writeString(home.resolve("z.json"), "{\"service\": {\"name\": \"last\"}}");
    Eventually.awaitTrue(
        "the files are read", () -> server.http().get("/v1/agent/service/last").status() == 200);
  }

  private static String requestAllRoutesAsNobody(int port) throws IOException {
    List<String> names =
        List.of(
            "",
            Samples.SERVICE,
            EXTERNAL,
            TEMPLATES,
            "consul",
            CLIENT,
            "server1",
            "appliance",
            "external",
            "any",
            "file9",
            "service:file9");
    List<String> arguments = new ArrayList<>();
    var routes =
        ROUTE.matcher(Files.readString(PROJECT.resolve("docs/reference/routes.md"))).results();
    for (var route : routes.toList()) {
      String method = route.group(1);
      String path = route.group(2);
      // The log is searched as a file; this route never ends.
      if (!path.equals("/v1/agent/monitor")) {
        arguments.addAll(List.of("--next", "-X", method, "-H", "X-Consul-Token: " + Canary.MARKER));
        boolean named = method.equals("GET") && (path.endsWith("/") || path.contains("*"));
        for (String name : named ? names : List.of("")) {
          String target = path.contains("*") ? path.replace("*", name) : path + name;
          for (String query : List.of("", "?relay&format=prometheus&node=" + CLIENT)) {
            arguments.add("http://127.0.0.1:" + port + target + query);
          }
        }
      }
    }
    String answers = asNobody(arguments.subList(1, arguments.size()));
    assertTrue(answers.contains("\"ServiceID\":\"file9\""), "the routes were not read: " + answers);
    return answers;
  }

  private static String asNobody(List<String> arguments) {
    List<String> line =
        new ArrayList<>(
            List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups", "curl", "-s"));
    line.addAll(arguments);
    return Command.of(line.toArray(String[]::new)).run().out();
  }

  private static String facts(Agent agent) {
    Path facts = PROJECT.resolve("facter-plugin/lib/facter");
    String printed =
        Command.of("facter", "--custom-dir", facts.toString(), "discovery", "discovery_status")
            .with("DISCOVERY_HTTP_ADDR", "127.0.0.1:" + agent.httpPort())
            .run()
            .output();
    assertContains(printed, CLIENT);
    return printed;
  }

  private static String auditLog(Path data) {
    return Eventually.awaitText(
        "the audit log has the denials",
        () -> Files.readString(data.resolve("audit.log")),
        "nobody");
  }

  private void search(String where, String text) {
    assertFalse(text.isBlank(), where + " is empty");
    found.addAll(Canary.find(where, text));
  }
}
