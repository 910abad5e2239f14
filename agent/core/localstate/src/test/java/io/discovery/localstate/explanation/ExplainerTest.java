package io.discovery.localstate.explanation;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.localstate.explanation.ExplanationFixture.check;
import static io.discovery.localstate.explanation.ExplanationFixture.ofNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.localstate.Owner;
import io.discovery.localstate.ServiceReport.SyncStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The explanations and their texts. */
class ExplainerTest {
  private static final Service WEB = Service.of("web", "web", 80, "blue");
  private static final ExplanationRequest ASKED = new ExplanationRequest("web", "", "", "");
  private static final Check UNHEALTHY =
      check("tcp", CheckStatus.CRITICAL, "connect: connection refused");
  private static final Check HEALTHY = check("tcp", CheckStatus.PASSING, "connected");
  private static final Check WARNING = check("script", CheckStatus.WARNING, "load 7\nmore");
  private static final Check NODE_FAILED = ofNode(Check.SERF_HEALTH, CheckStatus.CRITICAL);

  private static Problem problem(String reason) {
    return new Problem(
        ExplanationFixture.FILE, new Position(2, 9), "port", "\"x\"", reason, "write a number");
  }

  private static Arguments unanswered(ExplanationFixture fixture, String why, String remedy) {
    return Arguments.of(fixture, why, remedy);
  }

  private static ExplanationFixture fixture() {
    return new ExplanationFixture();
  }

  /**
   * An input without an answered instance, the beginning of the cause, and a part of the remedy.
   */
  static Stream<Arguments> causes() {
    return Stream.of(withInstances(), withoutInstances(), withUntrustedText())
        .flatMap(each -> each);
  }

  private static Stream<Arguments> withUntrustedText() {
    Check broken = check("http", CheckStatus.CRITICAL, "503 Service Unavailable");
    return Stream.of(
        unanswered(
            fixture()
                .withoutSecrets()
                .registered("here", WEB, broken)
                .declared(WEB, SyncStatus.REGISTERED, "", broken),
            "check \"http1\" is critical for 5m: 503 Service Unavailable",
            "send the request to http://a_b yourself (the check is declared in "
                + ExplanationFixture.FILE),
        unanswered(
            fixture().registered("there;echo hi", WEB, UNHEALTHY, NODE_FAILED),
            "there;echo hi is down: its agent cannot be reached",
            "if they are, run \"discovery doctor\" on that node; if the node was removed"
                + " permanently, run: discovery force-leave -prune 'there;echo hi'"));
  }

  private static Stream<Arguments> withInstances() {
    Check maintenance = check(Check.MAINTENANCE, CheckStatus.CRITICAL, "under maintenance by al");
    Check waits = check(Check.ANNOUNCEMENT, CheckStatus.CRITICAL, "waiting for the end of the run");
    Check silent = check("ttl", CheckStatus.CRITICAL, "TTL expired");
    Check broken = check("http", CheckStatus.CRITICAL, "503 Service Unavailable");
    return Stream.of(
        unanswered(
            fixture()
                .registered("here", WEB, UNHEALTHY)
                .declared(WEB, SyncStatus.REGISTERED, "", UNHEALTHY),
            "check \"tcp1\" is critical for 5m: connect: connection refused (last result 3s ago)",
            "nothing listens at localhost:81: start the program, or correct the check in"
                + " /etc/discovery/web.json:7; the service itself is declared with port 80"),
        unanswered(
            fixture()
                .registered("here", WEB, silent)
                .flapping()
                .declared(WEB, SyncStatus.REGISTERED, "", silent),
            "check \"ttl1\" is critical for 5m, and flapping: TTL expired",
            "; its status changes frequently: see discovery history ttl1, on here"),
        unanswered(
            fixture().registered("there", WEB, UNHEALTHY),
            "check \"tcp1\" is critical: connect: connection refused",
            "the agent on there has the details"),
        unanswered(
            fixture()
                .registered("here", WEB, silent)
                .declared(WEB, SyncStatus.REGISTERED, "", silent),
            "check \"ttl1\" is critical for 5m: TTL expired",
            "PUT /v1/agent/check/pass/ttl1"),
        unanswered(
            fixture()
                .registered("here", WEB, broken)
                .declared(WEB, SyncStatus.REGISTERED, "", broken),
            "check \"http1\" is critical for 5m: 503 Service Unavailable",
            "send the request yourself, on here: curl -gi 'http://a_b/?q={1}&r=x|y'"),
        unanswered(
            fixture().onlyPassing().registered("there", WEB, WARNING),
            "check \"script1\" is warning: load 7",
            "only_passing excludes instances with warnings"),
        unanswered(
            fixture().registered("there", WEB, UNHEALTHY, maintenance),
            "it is under maintenance by al",
            "discovery maint -disable -service web, on there"),
        unanswered(
            fixture().registered("there", WEB, waits),
            "it is new, so the agent is waiting for",
            "at_once"),
        unanswered(
            fixture().registered("there", WEB, UNHEALTHY, NODE_FAILED),
            "there is down: its agent cannot be reached",
            "discovery force-leave -prune there"));
  }

  private static Stream<Arguments> withoutInstances() {
    return Stream.of(
        unanswered(
            fixture().file(ExplanationFixture.FILE, problem("the file is refused")),
            "its definition is refused: /etc/discovery/web.json:2:9: port: the file is refused",
            "write a number"),
        unanswered(
            fixture().declared(WEB, SyncStatus.KEPT, "something else removes it"),
            "it is not in the catalog, because something else removes it",
            "a second agent"),
        unanswered(
            fixture().declared(WEB, SyncStatus.SETTLING, "", UNHEALTHY),
            "it is new, and the agent waits briefly",
            "ask"),
        unanswered(
            fixture().withoutLeader().declared(WEB, SyncStatus.IN_PROGRESS, "", UNHEALTHY),
            "it is not registered yet, and the catalog accepts no changes now: the cluster has no"
                + " leader",
            "discovery members"),
        unanswered(
            fixture().withoutServers().declared(WEB, SyncStatus.KEPT, "No known Consul servers"),
            "it is not registered yet, and the catalog accepts no changes now: No known Consul"
                + " servers",
            "discovery members"),
        unanswered(
            fixture().neverJoined().declared(WEB, SyncStatus.KEPT, "No known Consul servers"),
            "it is not registered, because this client agent knows no server",
            "retry_join"),
        unanswered(
            fixture().gone(new Owner.File(ExplanationFixture.FILE), true),
            "it was deregistered over the API 60s ago, although /etc/discovery/web.json declares"
                + " it",
            "discovery reload"),
        unanswered(
            fixture().gone(new Owner.Api(), false),
            "it was deregistered (over the API, or by" + " deregister_critical_service_after)",
            "again"),
        unanswered(
            fixture().gone(new Owner.File(ExplanationFixture.FILE), false),
            "it was removed 60s ago, because /etc/discovery/web.json no longer declared it",
            "restore the file"));
  }

  @Test
  void theIdOfAServiceIsQuotedInARemedy() {
    String id = "a;echo hi";
    Check maintenance =
        new Check(
            "m", "m", CheckStatus.CRITICAL, "", "", id, "web", List.of(), Check.MAINTENANCE, 0);
    Explanation explanation =
        fixture().registered("there", Service.of(id, "web", 80), maintenance).explain(ASKED);
    assertEquals(
        "discovery maint -disable -service 'a;echo hi', on there",
        explanation.chains().getFirst().cause().orElseThrow().remedy());
  }

  @ParameterizedTest
  @MethodSource("causes")
  void theCauseIsNamedWithItsRemedy(ExplanationFixture fixture, String why, String remedy) {
    Explanation explanation = fixture.explain(ASKED);
    assertEquals(1, explanation.chains().size(), explanation::toString);
    ExplanationStep cause = explanation.chains().getFirst().cause().orElseThrow();
    assertTrue(cause.text().startsWith(why), cause::text);
    assertContains(cause.remedy(), remedy);
    assertTrue(!explanation.answered());
  }

  /** A request when only the services web and db exist, and the problem with the request. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wbe | | | no node has registered a service \"wbe\" | did you mean web?",
        "x | | | no node has registered a service \"x\" | discovery why x -node NODE",
        "web | | work | this agent answers for the datacenter \"home\", not for \"work\" |"
            + " leave the datacenter",
        "db | thera | | there is no node \"thera\" | did you mean there?"
      })
  void aRequestWithAWrongNameGetsASuggestion(
      String service, String node, String datacenter, String why, String remedy) {
    ExplanationRequest question =
        new ExplanationRequest(
            service, "", node == null ? "" : node, datacenter == null ? "" : datacenter);
    Explanation explanation = fixture().services("web", "db").node("there").explain(question);
    ExplanationStep step = explanation.steps().getFirst();
    assertEquals(why, step.text());
    assertContains(step.remedy(), remedy);
    assertEquals(List.of(), explanation.chains());
  }

  @Test
  void withoutServersTheExplanationSaysThatItMayBeOutOfDate() {
    List<ExplanationStep> steps = fixture().withoutServers().explain(ASKED).steps();
    assertTrue(steps.getFirst().text().startsWith("this agent cannot get current data"));
    assertEquals("this agent has no information about a service \"web\"", steps.getLast().text());
  }

  @Test
  void forANodeWithoutTheServiceItsOwnAgentMustBeAsked() {
    ExplanationRequest question = new ExplanationRequest("web", "", "THERE", "");
    InstanceExplanation chain = fixture().node("there").explain(question).chains().getFirst();
    assertEquals("10.0.0.9", chain.nodeAddress());
    assertTrue(!chain.whole());
    assertEquals("there has registered no service \"web\"", chain.cause().orElseThrow().text());
  }

  @Test
  void aSecondFileWithTheSameIdIsListedWithTheFirst() {
    ExplanationFixture fixture =
        fixture()
            .registered("here", WEB, HEALTHY)
            .declared(WEB, SyncStatus.REGISTERED, "", HEALTHY)
            .file(
                "/etc/discovery/z.json",
                problem("the service id is already used by " + ExplanationFixture.FILE));
    Explanation explanation = fixture.explain(ASKED);
    assertTrue(explanation.answered());
    InstanceExplanation second = explanation.chains().getFirst();
    assertEquals("/etc/discovery/z.json", second.id());
    assertTrue(second.cause().orElseThrow().text().contains("is already used by"));
  }

  @ParameterizedTest
  @CsvSource({
    "-1, is critical for 5m:, -300000",
    "0, is critical since before its agent started:, 0",
    "180, is critical for over 3m:, 0"
  })
  void theAgeOfAStatusIsExactOnlyIfTheAgentSawItBegin(long restarted, String text, long since) {
    Check failing = ExplanationFixture.check("tcp", CheckStatus.CRITICAL, "refused");
    ExplanationFixture fixture =
        fixture()
            .restarted(restarted)
            .registered("here", WEB, failing)
            .declared(WEB, SyncStatus.REGISTERED, "", failing);
    ExplanationStep cause = fixture.explain(ASKED).chains().getFirst().cause().orElseThrow();
    assertContains(cause.text(), text);
    assertEquals(since, cause.since());
  }

  @Test
  void forAMissingTagTheExistingTagsAreListed() {
    ExplanationRequest green = new ExplanationRequest("web", "green", "", "");
    InstanceExplanation chain =
        fixture().registered("there", WEB, HEALTHY).explain(green).chains().getFirst();
    assertEquals(
        "it does not have the tag \"green\"; its tags: blue", chain.cause().orElseThrow().text());
    ExplanationRequest blue = new ExplanationRequest("web", "BLUE", "", "");
    assertTrue(fixture().registered("there", WEB, HEALTHY).explain(blue).answered());
  }

  /** For all combinations of checks, thresholds and weights, the explanation must match DNS. */
  @Test
  void anInstanceIsAnsweredExactlyWhenNothingStopsIt() {
    int answered = 0;
    int cases = 0;
    for (String type : List.of("tcp", Check.MAINTENANCE, Check.ANNOUNCEMENT, Check.WEIGHT)) {
      for (CheckStatus status : CheckStatus.values()) {
        for (int weight : new int[] {0, 1}) {
          for (int threshold : new int[] {0, 60}) {
            for (boolean onlyPassing : new boolean[] {false, true}) {
              Service service = service(weight, threshold);
              ExplanationFixture fixture =
                  fixture()
                      .registered("a", service, check(type, status, ""))
                      .registered("b", WEB, UNHEALTHY)
                      .registered("c", WEB, WARNING, ofNode(Check.SERF_HEALTH, status));
              Explanation explanation =
                  (onlyPassing ? fixture.onlyPassing() : fixture).explain(ASKED);
              InstanceSelection selection = InstanceSelection.of(fixture.instances(), onlyPassing);
              for (int i = 0; i < 3; i++) {
                Instance instance = fixture.instances().get(i);
                InstanceExplanation chain = explanation.chains().get(i);
                assertEquals(selection.selects(instance), chain.answered(), chain::toString);
                answered += chain.answered() ? 1 : 0;
                cases++;
              }
            }
          }
        }
      }
    }
    assertTrue(answered > cases / 5 && answered < cases * 4 / 5, answered + " of " + cases);
  }

  private static Service service(int weight, int threshold) {
    return Samples.protectedAt(threshold, Samples.service("web"))
        .withWeights(new Weights(weight, weight));
  }

  @ParameterizedTest
  @CsvSource({
    "DB.query.consul., db, ''",
    "a.service.b.query.work.discovery, a.service.b, work",
    "_db._tcp.query.consul, _db._tcp, ''"
  })
  void theNameOfAPreparedQueryIsRecognized(String text, String query, String datacenter) {
    assertEquals(
        new ExplanationRequest("", "", "", datacenter, query, null),
        ExplanationRequest.of(text, "", List.of("discovery.", "consul.")));
  }

  @ParameterizedTest
  @CsvSource({
    "web, web, '', ''",
    "web.service.consul, web, '', ''",
    "web.service.consul., web, '', ''",
    "Blue.Web.Service.home.Consul, Web, Blue, home",
    "v1.2.web.service.consul, web, v1.2, ''",
    "_web._tcp.service.work.discovery, web, '', work",
    "_web._blue.service.consul, web, blue, ''",
    "web.service.example.org, web, '', example.org",
    "query.service.consul, query, '', ''",
    "a.service.web.service.consul, web, a.service, ''",
    "a.query.web.service.consul, web, a.query, ''",
    "web.prod, web.prod, '', ''"
  })
  void aFullDnsNameIsAccepted(String text, String service, String tag, String datacenter) {
    assertEquals(
        new ExplanationRequest(service, tag, "", datacenter),
        ExplanationRequest.of(text, "", List.of("discovery.", "consul.")));
  }
}
