package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.spec.HieraSpec.endpoint;
import static io.discovery.spec.HieraSpec.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The function {@code discovery::endpoints} on a Puppet server. */
class EndpointsTest {
  /** Far above every timeout in these tests, far below the wait without a timeout. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

  /** For tests with an answering agent, however busy the machine is. */
  private static final String LONG_TIMEOUT = "timeout => 20";

  /** For failures that are retried until the timeout: enough for one attempt on a busy machine. */
  private static final String RETRY_TIMEOUT = "timeout => 2";

  private static final String THREE =
      """
      [{"Node":{"Node":"web2","Address":"192.0.2.2","Datacenter":"home"},
        "Service":{"ID":"db","Service":"db","Tags":["b","a"],"Address":"","Port":5432}},
       {"Node":{"Node":"web1","Address":"192.0.2.1","Datacenter":"home"},
        "Service":{"ID":"db-2","Service":"db","Tags":null,"Address":"198.51.100.7","Port":5433}},
       {"Node":{"Node":"web1","Address":"192.0.2.1","Datacenter":"home"},
        "Service":{"ID":"db-1","Service":"db","Tags":[],"Address":"2001:db8::1","Port":0}}]
      """;

  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  private static Outcome.Compiled compileNotify(Puppet puppet, String call) {
    return puppet.compile("notify { 'n': message => " + call + " }");
  }

  @OnEachPuppet
  void endpointsAreSortedAndHaveTheAddressOfTheInstanceOrItsNode(PuppetVersion version) {
    agent.with("/v1/health/service/db?passing&in-dns&brief", THREE);
    Outcome.Compiled compiled =
        compileNotify(
            Puppet.server(version),
            "discovery::endpoints('db', { 'port' => %d, %s })"
                .formatted(agent.port(), LONG_TIMEOUT));
    assertEquals(
        List.of(
            endpoint("web1", "2001:db8::1", 0, "db-1"),
            endpoint("web1", "198.51.100.7", 5433, "db-2"),
            endpoint("web2", "192.0.2.2", 5432, "db", "b", "a")),
        value(compiled));
    assertEquals(List.of(), compiled.warnings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'db' | '' | /v1/health/service/db?passing&in-dns&brief",
        "'db' | 'passing => false' | /v1/health/service/db?brief",
        "'db' | 'passing => true' | /v1/health/service/db?passing&brief",
        "'db' | 'include_absent => true' | /v1/health/service/db?include-absent&brief",
        "'db' | 'tag => \"a b\"' | /v1/health/service/db?tag=a%20b&passing&in-dns&brief",
        "'db' | 'datacenter => away, passing => false' |"
            + " /v1/health/service/db?dc=away&brief&cached",
        "'db' | 'dc => away' | /v1/health/service/db?dc=away&passing&in-dns&brief&cached",
        "'a/b?c ü' | '' | /v1/health/service/a%2Fb%3Fc%20%C3%BC?passing&in-dns&brief",
      })
  void optionsBecomeParametersOfTheRequest(String name, String options, String path) {
    agent.with(path, "[]");
    assertEquals(
        List.of(),
        value(
            compileNotify(
                Puppet.server(),
                "discovery::endpoints('%s', { port => %d, %s, %s })"
                    .formatted(name, agent.port(), LONG_TIMEOUT, options))));
    assertEquals(List.of(path), agent.requests());
  }

  /** The results that docs/operate/puppet.md gives for an outage. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        // agent | options | value, or - for a catalog that fails | warnings
        "ANSWERS | '' | [] | 0",
        "ANSWERS | 'default => [x]' | [] | 0",
        "ANSWERS | 'default => [x], on_error => fail' | [] | 0",
        "SILENT | '' | - | 0",
        "SILENT | 'default => [x]' | [x] | 1",
        "SILENT | 'on_error => default' | [] | 1",
        "SILENT | 'default => [x], on_error => default' | [x] | 1",
        "SILENT | 'default => [x], on_error => fail' | - | 0",
        "DOWN | '' | - | 0",
        "DOWN | 'default => [x]' | [x] | 1",
        "DOWN | 'on_error => default' | [] | 1",
        "DOWN | 'default => [x], on_error => default' | [x] | 1",
        "DOWN | 'default => [x], on_error => fail' | - | 0",
      })
  void failuresOfTheAgentAreHandledAsDocumented(
      String behavior, String options, @Nullable String value, int warnings) {
    boolean down = behavior.equals("DOWN");
    try (FakeAgent other =
        FakeAgent.of(down ? FakeAgent.Behavior.ANSWERS : FakeAgent.Behavior.valueOf(behavior))
            .with("/v1/health/service/db?passing&in-dns&brief", "[]")) {
      int port = down ? FakeAgent.closedPort() : other.port();
      String call =
          "discovery::endpoints('db', { port => %d, %s, %s })"
              .formatted(
                  port,
                  behavior.equals("SILENT")
                      ? "timeout => 0.3"
                      : down ? RETRY_TIMEOUT : LONG_TIMEOUT,
                  options);
      if (value == null) {
        String message = Puppet.server().refuse("notice(" + call + ")");
        assertContains(
            message,
            "discovery::endpoints('db'): the agent at 127.0.0.1:"
                + port
                + " did not answer "
                + (down ? "(Connection refused)" : "within 0.3 s")
                + ", so the endpoints are unknown: run 'discovery info'");
      } else {
        Outcome.Compiled compiled = compileNotify(Puppet.server(), call);
        assertEquals(value, value(compiled).toString());
        assertEquals(warnings, compiled.warnings().size());
      }
    }
  }

  @OnEachPuppet
  void noAgentDelaysACatalogLongerThanTheTimeout(PuppetVersion version) {
    for (FakeAgent.Behavior behavior :
        List.of(
            FakeAgent.Behavior.SILENT,
            FakeAgent.Behavior.SLOW_HEADERS,
            FakeAgent.Behavior.SLOW_BODY)) {
      try (FakeAgent other = FakeAgent.of(behavior)) {
        Puppet.server(version).version();
        long begun = System.nanoTime();
        String message =
            Puppet.server(version)
                .refuse(
                    "notice(discovery::endpoints('db', { timeout => 0.4, port => %d }))"
                        .formatted(other.port()));
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        assertContains(message, "did not answer within 0.4 s");
        assertTrue(took.compareTo(TIME_LIMIT) < 0, behavior + " delayed the catalog by " + took);
        assertEquals(1, other.requests().size(), "a retry would double the timeout");
      }
    }
  }

  @Test
  void aCatalogWithManyCallsWaitsForAStalledAgentOnce() {
    try (FakeAgent other = FakeAgent.of(FakeAgent.Behavior.SILENT)) {
      String manifest =
          "Integer[1, 30].each |$i| { notice(discovery::endpoints(\"s${i}\", { timeout => 0.4,"
              + " default => [], port => %d })) }".formatted(other.port());
      assertEquals(30, Puppet.server().compile(manifest).warnings().size());
      assertEquals(1, other.requests().size());
      // The next catalog sends a new request.
      Puppet.server().compile(manifest);
      assertEquals(2, other.requests().size());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NOT_HTTP | did not answer (wrong status line",
        "INCOMPLETE | did not answer (the response is incomplete)",
      })
  void aBrokenResponseIsAnOutage(FakeAgent.Behavior behavior, String part) {
    try (FakeAgent other = FakeAgent.of(behavior)) {
      String timeout = behavior == FakeAgent.Behavior.INCOMPLETE ? RETRY_TIMEOUT : LONG_TIMEOUT;
      String call = "notice(discovery::endpoints('db', { " + timeout + ", port => " + other.port();
      assertContains(Puppet.server().refuse(call + " }))"), part);
      assertEquals(1, Puppet.server().compile(call + ", default => [] }))").warnings().size());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'db', { passing => true, include_absent => true } | an absent instance is never passing",
        "'db', { tagg => 'a' } | unknown option 'tagg': use one of passing, tag,",
        "'db', { timeout => 0 } | the option 'timeout' is 0, which is invalid: use a number"
            + " of seconds, more than 0 and at most 30",
        "'db', { timeout => '1' } | the option 'timeout' is \"1\"",
        "'db', { timeout => 31 } | the option 'timeout' is 31",
        "'db', { passing => 'yes' } | the option 'passing' is \"yes\", which is invalid: use true"
            + " or false",
        "'db', { on_error => stale } | the option 'on_error' is \"stale\"",
        "'db', { address => 'localhost' } | the option 'address' is \"localhost\", which is"
            + " invalid: use an IP address, because host names are not resolved",
        "'db', { address => '127.0.0.1/8' } | the option 'address' is",
        "'db', { address => 'u:secret@h' } | the option 'address' is <hidden>, which",
        "'db', { token_file => 'secret' } | the option 'token_file' is <hidden>, which",
        "'db', { port => 70000 } | the option 'port' is 70000",
        "'db', { tag => '' } | the option 'tag' is",
        "'', {} | parameter 'name' expects",
        "' db', {} | parameter 'name' expects",
      })
  void anInvalidOptionIsRefused(String arguments, String part) {
    String message = Puppet.server().refuse("notice(discovery::endpoints(" + arguments + "))");
    assertContains(message, part);
  }
}
