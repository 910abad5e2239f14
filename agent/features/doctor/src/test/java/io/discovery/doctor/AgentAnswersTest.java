package io.discovery.doctor;

import static io.discovery.doctor.FakeMachine.assertFinding;
import static io.discovery.doctor.Finding.Status.PROBLEM;
import static io.discovery.doctor.Finding.Status.UNKNOWN;
import static io.discovery.doctor.Finding.Status.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import io.discovery.command.AgentProgram;
import io.discovery.command.ApiClient;
import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.Diagnosis;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What answers at the agent's address: Consul, an older agent, or one that refuses the user. */
class AgentAnswersTest {
  private static final String SELF = "/v1/agent/self";
  private static final String OLDER =
      """
      {"Config": {"NodeName": "web"}, "Member": {"Addr": "10.0.0.2"},
       "DebugConfig": {"DNSPort": 8600, "DNSDomain": "discovery."},
       "Stats": {"runtime": {"pid": "77"}, "build": {"version": "0.2.0"}}}
      """;

  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private final List<List<String>> parsed = new ArrayList<>();
  private volatile int otherwise = 404;
  private HttpServer server;
  private FakeMachine host;

  /** Records the arguments, and refuses them. */
  private final class Program implements AgentProgram {
    @Override
    public String version() {
      return "0.3.0";
    }

    @Override
    public ConfigSchema schema() {
      return CoreKeys.with(List.of());
    }

    @Override
    public Optional<AgentOptions> options(List<String> arguments) {
      parsed.add(arguments);
      return Optional.empty();
    }

    @Override
    public List<Diagnosis> warnings(AgentConfig config) {
      return List.of();
    }

    @Override
    public List<Diagnosis> hostFailures(AgentConfig config) {
      return List.of();
    }
  }

  @BeforeEach
  void start(@TempDir Path root) throws IOException {
    host = new FakeMachine(root);
    server =
        Exchanges.serve(
            "/",
            exchange -> {
              String answer = answers.get(exchange.getRequestURI().getPath());
              Exchanges.respond(exchange, answer == null ? otherwise : 200, String.valueOf(answer));
            });
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private LocalInstallation find() {
    ApiClient client =
        new ApiClient("127.0.0.1:" + server.getAddress().getPort(), "", "", false, null);
    return LocalInstallation.find(
        host.machine(), new Program(), List.of(), client, /* named= */ true);
  }

  private List<Finding> agent() throws NotExamined {
    return AgentProbe.examine(host.machine(), find(), "0.3.0");
  }

  private static List<Finding> notExamined(Executable probe) {
    return List.of(assertThrows(NotExamined.class, probe).finding());
  }

  @Test
  void consulIsNotTakenForTheAgent() throws IOException {
    answers.put(SELF, OLDER.replace("\"pid\"", "\"goroutines\""));
    assertFinding(agent(), PROBLEM, "does not seem to be a running discovery agent", "Consul");
  }

  @Test
  void aRefusalIsNotTakenForAStoppedAgent() {
    otherwise = 403;
    assertFinding(notExamined(this::agent), UNKNOWN, "denies access to the user", "-token-file");
  }

  @Test
  void anAgentThatCannotCheckTheTokenIsAskedWithItsOwn() throws IOException {
    server.createContext(
        SELF,
        exchange -> {
          boolean own = "local".equals(exchange.getRequestHeaders().getFirst("X-Consul-Token"));
          exchange.getResponseHeaders().add("X-Discovery-Refusal", "token-unchecked");
          Exchanges.respond(exchange, own ? 200 : 500, OLDER.replace("0.2.0", "0.3.0"));
        });
    assertFinding(agent(), PROBLEM, "gets no answer from any server", "majority");
  }

  @Test
  void anOlderAgentIsNamedAndItsPortsAreNotPassed() throws IOException {
    answers.put(SELF, OLDER);
    answers.put("/v1/status/leader", "\"10.0.0.1:8300\"");
    assertFinding(agent(), WARNING, "runs version 0.2.0, but 0.3.0 is installed", "restart");
    assertFinding(
        notExamined(() -> ServerReports.ask(find())), UNKNOWN, "older version", "upgrade");
  }

  @Test
  void theRefusalOfAServerIsNamedWithItsRemedy() throws IOException {
    String stats = "0.3.0\"}, \"consul\": {\"refusal\": \"a refuses this agent: old; upgrade\"}";
    answers.put(SELF, OLDER.replace("0.2.0\"}", stats));
    assertFinding(agent(), PROBLEM, "runs, but a refuses this agent: old", "upgrade");
  }

  @Test
  void aRefusedUpdateIsAProblem() throws IOException {
    String stats = "0.3.0\"}, \"consul\": {\"update_refusal\": \"ACL not found\"}";
    answers.put(SELF, OLDER.replace("0.2.0\"}", stats));
    answers.put("/v1/status/leader", "\"10.0.0.1:8300\"");
    assertFinding(agent(), PROBLEM, "ACL not found", "keeps retrying");
  }

  @Test
  void theRisksOfThisAgentAndOfOthersAreWarnings() throws IOException {
    String check = "{\"Node\": \"%s\", \"CheckID\": \"discovery-risks:%s\", \"Output\": \"Why.\"}";
    answers.put(SELF, OLDER.replace("0.2.0", "0.3.0"));
    answers.put("/v1/status/leader", "\"10.0.0.1:8300\"");
    String own = check.formatted("web", "lag");
    answers.put("/v1/agent/checks", "{\"own\": " + own + "}");
    assertFinding(
        agent().subList(1, 2), WARNING, "web reports that a server does not keep up", "Why.");

    answers.put(
        "/v1/health/checks/discovery-risks",
        "[" + own.replace("Why", "Older") + "," + check.formatted("a", "gossip") + "]");
    assertEquals(3, agent().size());
    assertFinding(agent().subList(1, 2), WARNING, "a reports that gossip is blocked", "faults.md");
  }

  @Test
  void withoutASelfTestTheForwardingIsOptional() {
    assertFinding(
        List.of(ResolverProbe.undeclared("the resolver does not forward the domain; configure it")),
        WARNING,
        "does not forward",
        "if programs on this machine must resolve service names, include discovery::forwarder");
  }

  @Test
  void aDeclaredSelfTestOfTheResolverDecides() throws IOException {
    answers.put(SELF, OLDER);
    answers.put(
        "/v1/agent/checks",
        """
        {"a": {"Type": "script", "Status": "critical", "Output": "s3cr3t"},
         "b": {"Type": "resolver", "Status": "critical", "Output": "x.conf is missing; restore it"}}
        """);
    assertFinding(
        ResolverProbe.examine(host.machine(), find()), PROBLEM, "x.conf is missing", "restore it");
  }

  @Test
  void theArgumentsAreThoseOfTheUnitAndThenThoseOfTheProcess() throws IOException {
    answers.put(SELF, OLDER);
    host.write("run/systemd/system/.keep", "");
    host.write("etc/default/discovery", "# DISCOVERY_OPTS=-dev\nDISCOVERY_OPTS=\"-hcl 'a = 1'\"\n");
    host.prints(
        "systemctl",
        "ExecStart={ path=/usr/bin/discovery ; argv[]=/usr/bin/discovery agent -config-dir /srv"
            + " $DISCOVERY_OPTS ; ignore_errors=no ; start_time=[n/a] ; pid=0 }\n");
    host.write(
        "proc/77/cmdline",
        String.join("\0", "java", "discovery/io.discovery.cli.Main", "agent", "-dev", ""));
    var _ = find();
    assertEquals(List.of(List.of("-config-dir", "/srv", "-hcl", "a = 1"), List.of("-dev")), parsed);
  }
}
