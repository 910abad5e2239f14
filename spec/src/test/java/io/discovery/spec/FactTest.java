package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The facts of the agent in each version of Facter, with the Ruby of this machine. */
class FactTest {
  private static final Pattern FACT =
      Pattern.compile("\"discovery\\w*\":\\s*(null|\\{.*\\})\\s*\\}", Pattern.DOTALL);

  /** The line of the fact that sets its time limit. */
  private static final String TIME_LIMIT = "time_limit = 5";

  @TempDir private Path home;
  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  /** The value of DISCOVERY_HTTP_ADDR. */
  private String address = "";

  /** The fact that is requested. */
  private String name = "discovery";

  /** Writes the configuration of the agent to a directory that replaces the root of the host. */
  private void configured(String text) throws IOException {
    Path etc = Files.createDirectories(home.resolve("etc/discovery"));
    Files.writeString(etc.resolve("agent.json"), text);
  }

  /** Writes the file in which an agent says where it listens. */
  private Path published(String url) throws IOException {
    configured("{\"client_addr\": \"{{ GetPrivateIP }}\"}");
    Path run = Files.createDirectories(home.resolve("run/discovery-agent"));
    return Files.writeString(run.resolve("http-address"), url + "\n");
  }

  /** Returns the fact with a longer time limit, because the machine may be busy. */
  private String factOfAnsweringAgent(PuppetVersion version) throws IOException {
    return fact(version, "time_limit = 20");
  }

  private String fact(PuppetVersion version) throws IOException {
    return fact(version, TIME_LIMIT);
  }

  /** Returns the members of the fact in order; the text {@code null} if there is no fact. */
  private String fact(PuppetVersion version, String timeLimit) throws IOException {
    String text =
        SpecPaths.read(SpecPaths.FACTS.resolve("lib/facter/discovery.rb"))
            .replace("'/etc/", "'" + home + "/etc/")
            .replace("'/usr/", "'" + home + "/usr/")
            .replace("'/run/", "'" + home + "/run/")
            .replace("8500", "" + FakeAgent.closedPort())
            .replace(TIME_LIMIT, timeLimit);
    assertFalse(
        text.contains("'/etc/") || text.contains("'/usr/"),
        "the fact must not read files of this host");
    assertTrue(text.contains(timeLimit), "the fact has no " + TIME_LIMIT);
    Path facts = Files.createDirectories(home.resolve("facts"));
    Files.writeString(facts.resolve("discovery.rb"), text);
    SpecPaths.link(home.resolve("puppet_x"), SpecPaths.FACTS.resolve("lib/puppet_x"));
    String output =
        Ruby.command(version, home, "facter", "--custom-dir", facts.toString(), "--json", name)
            .with("DISCOVERY_HTTP_ADDR", address)
            .run()
            .output();
    Matcher found = FACT.matcher(output);
    if (!found.find()) {
      throw new AssertionError(output);
    }
    return found.group(1).replaceAll("\\s", "");
  }

  private static String self(boolean server) {
    return "{\"Config\":{\"Datacenter\":\"home\",\"NodeName\":\"web1\",\"Server\":"
        + server
        + ",\"Version\":\"1.8.7+discovery.0.1.0\"},\"DebugConfig\":{\"Version\":\"0.1.0\"},"
        + "\"Stats\":{\"uptime\":\"4711\"}}";
  }

  @OnEachPuppet
  void theFactDescribesARunningAgent(PuppetVersion version) throws IOException {
    agent
        .with("/v1/agent/self", self(true))
        .with(
            "/v1/agent/definitions",
            "{\"InForce\":3,\"Quarantined\":[{\"File\":\"b.json\",\"Problems\":[\"x\"]},"
                + "{\"File\":\"a.json\",\"Problems\":[]}]}");
    published("http://127.0.0.1:" + agent.port());
    assertEquals(
        "{\"datacenter\":\"home\",\"node\":\"web1\",\"quarantined\":[\"a.json\",\"b.json\"],"
            + "\"role\":\"server\",\"running\":true,\"version\":\"0.1.0\"}",
        factOfAnsweringAgent(version));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:%d/", "HTTP://u:p@127.0.0.1:%d?x#y", "my_agent:%d"})
  void theAddressOfTheAgentMayBeAnyUrlThatCurlAccepts(String url) throws IOException {
    agent.with("/v1/agent/self", self(true));
    address = url.formatted(agent.port());
    assertContains(factOfAnsweringAgent(PuppetVersion.oldest()), "\"running\":true");
  }

  @Test
  void anAgentMayListenOnlyOnAUnixSocket() throws IOException {
    Path path = home.resolve("http");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(path));
      Thread.ofVirtual().start(() -> answerOnce(server, self(false)));
      published("unix://" + path);
      assertContains(factOfAnsweringAgent(PuppetVersion.oldest()), "\"node\":\"web1\"");
    }
  }

  private static void answerOnce(ServerSocketChannel server, String body) {
    try (server;
        SocketChannel client = server.accept()) {
      client.read(ByteBuffer.allocate(4096));
      client.write(StandardCharsets.UTF_8.encode("HTTP/1.0 200 OK\r\n\r\n" + body));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void anAgentWithoutAnApiIsRunningWhileItsProcessExists() throws IOException {
    published("file:///proc/" + ProcessHandle.current().pid());
    assertEquals("{\"running\":true}", fact(PuppetVersion.oldest()));
    published("file:///proc/0");
    assertEquals("{\"running\":false}", fact(PuppetVersion.oldest()));
  }

  @Test
  void anAgentThatServesOnlyHttpsIsRunningWhileItsPortIsOpen() throws IOException {
    published("https://127.0.0.1:" + agent.port());
    assertEquals("{\"running\":true}", fact(PuppetVersion.oldest()));
    assertEquals(List.of(), agent.tokens());
    published("https://127.0.0.1:" + FakeAgent.closedPort());
    assertEquals("{\"running\":false}", fact(PuppetVersion.oldest()));
  }

  @Test
  void aLinkInPlaceOfThePublishedAddressIsNotFollowed() throws IOException {
    agent.with("/v1/agent/self", self(false));
    Path file = published("http://127.0.0.1:" + agent.port());
    Files.createSymbolicLink(file, Files.move(file, home.resolve("elsewhere")));
    assertEquals("{\"running\":false}", fact(PuppetVersion.oldest()));
  }

  @OnEachPuppet
  void theFactIsAbsentIfNoAgentIsInstalled(PuppetVersion version) throws IOException {
    assertEquals("null", fact(version));
  }

  @OnEachPuppet
  void anInstalledAgentThatDoesNotAnswerIsNotRunning(PuppetVersion version) throws IOException {
    configured("{\"ports\": {\"http\": " + FakeAgent.closedPort() + "}}");
    assertEquals("{\"running\":false}", fact(version));
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "SLOW_HEADERS", "SLOW_BODY"})
  @Tag(OnEachPuppet.TAG)
  void aSlowAgentIsRunning(FakeAgent.Behavior behavior) throws IOException {
    try (FakeAgent other = FakeAgent.of(behavior)) {
      configured("{\"ports\": {\"http\": " + other.port() + "}}");
      assertEquals(
          "{\"running\":true,\"timed_out\":true}", fact(PuppetVersion.oldest(), "time_limit = 2"));
    }
  }

  @OnEachPuppet
  void anAgentThatIsAboutToJoinIsAskedAgain_andOnlyAFileTurnsOnTheStatus(PuppetVersion version)
      throws IOException {
    String cluster =
        """
        {"Joined": true, "Starting": false, "Servers": ["a", "b"], "Leader": "b",
         "Datacenters": ["home", "paris"], "Services": {"web": "critical", "db": "passing"},
         "Members": {"Alive": 7, "Failed": 1}}
        """;
    agent
        .first(200, self(false))
        .first(404, "")
        .first(200, "{\"Joined\": false, \"Starting\": true}")
        .with("/v1/agent/cluster", cluster);
    address = "127.0.0.1:" + agent.port();
    assertEquals(
        "{\"datacenter\":\"home\",\"datacenters\":[\"home\",\"paris\"],\"joined\":true,"
            + "\"node\":\"web1\",\"role\":\"client\",\"running\":true,\"servers\":[\"a\",\"b\"],"
            + "\"services\":[\"db\",\"web\"],\"version\":\"0.1.0\"}",
        factOfAnsweringAgent(version));
    name = "discovery_status";
    assertEquals("null", factOfAnsweringAgent(version));
    Files.createFile(Files.createDirectories(home.resolve("etc/discovery")).resolve("status-fact"));
    assertEquals(
        "{\"leader\":\"b\",\"members\":{\"alive\":7,\"failed\":1},"
            + "\"services\":{\"db\":\"passing\",\"web\":\"critical\"}}",
        factOfAnsweringAgent(version));
  }

  @ParameterizedTest
  @EnumSource(names = {"TOO_LONG", "NOT_HTTP", "INCOMPLETE"})
  void anAgentWithAnInvalidResponseIsNotRunning(FakeAgent.Behavior behavior) throws IOException {
    try (FakeAgent other = FakeAgent.of(behavior)) {
      configured("{\"ports\": {\"http\": " + other.port() + "}}");
      assertEquals("{\"running\":false}", factOfAnsweringAgent(PuppetVersion.oldest()));
    }
  }

  @Test
  @Tag(OnEachPuppet.TAG)
  void anAgentThatDeniesAccessIsRunning() throws IOException {
    agent.with("/v1/agent/self", 403, "Permission denied");
    address = "127.0.0.1:" + agent.port();
    assertEquals(
        "{\"denied\":true,\"running\":true}", factOfAnsweringAgent(PuppetVersion.oldest()));
    assertEquals(List.of("local"), agent.tokens());
  }

  @Test
  void theFactHasOnlyValuesThatPuppetCanSend() throws IOException {
    String deep = "[".repeat(97) + "]".repeat(97);
    String self = "{\"Config\":{\"Datacenter\":1e999,\"NodeName\":" + deep + "}}";
    agent.with("/v1/agent/self", self);
    address = "127.0.0.1:" + agent.port();
    String fact = factOfAnsweringAgent(PuppetVersion.oldest());
    assertTrue(fact.startsWith("{\"datacenter\":null,\"node\":[[null]],"), fact);
  }

  @Test
  void theFactHasNoDefinitionsIfTheAgentDoesNotReportThem() throws IOException {
    agent.with("/v1/agent/self", self(false));
    configured(
        "{\"addresses\": {\"http\": \"127.0.0.1\"}, \"ports\": {\"http\": \"%d\"}}"
            .formatted(agent.port()));
    assertEquals(
        "{\"datacenter\":\"home\",\"node\":\"web1\",\"role\":\"client\",\"running\":true,"
            + "\"version\":\"0.1.0\"}",
        factOfAnsweringAgent(PuppetVersion.oldest()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'{'",
        "'[]'",
        "'{\"ports\": 7, \"client_addr\": [1]}'",
        "'{\"ports\": {\"http\": 99999999}, \"addresses\": {\"http\": \"unix:///run/x\"}}'",
        "'{\"ports\": {\"http\": -1}, \"client_addr\": \"{{ GetPrivateIP }}\"}'",
      })
  void anInvalidConfigurationOfTheAgentCausesNoError(String text) throws IOException {
    configured(text);
    String fact = fact(PuppetVersion.oldest());
    assertFalse(fact.equals("null"), fact);
  }
}
