package io.discovery.localstate.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.Owner;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.ServiceReport.Measured;
import io.discovery.localstate.ServiceReport.SyncStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.explanation.ExplanationStep.Finding;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How tokens, addresses, queries and checks appear in the explanation of an instance. */
class InstanceStepsTest {
  private static final Service WEB = Service.of("web", "web", 80, "blue");
  private static final DnsRules.Target IPV4 = new DnsRules.Target(true, false, null, false);
  private static final Check PASSING = ExplanationFixture.check("tcp", CheckStatus.PASSING, "up");
  private static final Check FAILING = PASSING.withResult(CheckStatus.CRITICAL, "down");

  private final ExplanationFixture catalog = new ExplanationFixture();
  private final List<ServiceReport.Declared> declared = new ArrayList<>();
  private ExplanationRequest question = new ExplanationRequest("web", "", "", "");
  private DnsRules dns = new DnsRules(false, (_, _) -> true, false, _ -> IPV4);

  private static Service web(String address, int port, Map<String, String> meta) {
    return new Service(
        "web",
        "web",
        WEB.tags(),
        address,
        port,
        new TreeMap<>(),
        new TreeMap<>(meta),
        Weights.DEFAULT,
        false);
  }

  private void register(String node, Service service, Check... checks) {
    var _ = catalog.registered(node, service, checks);
  }

  private void declare(Service service, String problem, Measured... checks) {
    declared.add(
        new ServiceReport.Declared(
            service,
            new Owner.File(ExplanationFixture.FILE),
            SyncStatus.REGISTERED,
            problem,
            problem.isEmpty() ? null : RefusalCode.NAME_RESERVED,
            List.of(checks)));
  }

  private void query(List<String> tags, Map<String, String> ofNode, Map<String, String> ofService) {
    question =
        question.selecting(
            new QuerySelection(
                "web",
                0,
                List.of(),
                false,
                false,
                List.of(),
                "",
                tags,
                new TreeMap<>(ofNode),
                new TreeMap<>(ofService),
                false,
                new TreeSet<>()),
            "");
  }

  private Explanation explain() {
    return Explainer.explain(
        question,
        new ExplanationInput(
            new ExplanationInput.LocalNode("here", "10.0.0.1", "home", false),
            new ExplanationInput.Catalog(
                "", "", true, true, catalog.instances(), new TreeSet<>(), new TreeMap<>(), false),
            new ServiceReport(declared, List.of()),
            List.of(),
            dns,
            0,
            true));
  }

  /** The steps of the first instance, or those of the service if it has none. */
  private List<ExplanationStep> steps(Link link) {
    Explanation all = explain();
    List<ExplanationStep> steps =
        all.chains().isEmpty() ? all.steps() : all.chains().getFirst().steps();
    return steps.stream().filter(step -> step.link() == link).toList();
  }

  private void assertStep(Link link, Finding finding, String words) {
    assertTrue(
        steps(link).stream()
            .anyMatch(
                step -> step.finding() == finding && (step.text() + step.remedy()).contains(words)),
        () -> explain().toString());
  }

  @ParameterizedTest
  @CsvSource({
    "false, web, DNS token may not read the service, acl.tokens.dns",
    "true, a, prepared query's token may not read the node, another token"
  })
  void theTokenThatHidesAnInstanceIsNamed(
      boolean ofQuery, String hidden, String why, String remedy) {
    dns = new DnsRules(ofQuery, (_, name) -> !name.equals(hidden), true, _ -> IPV4);
    register("a", WEB);
    assertStep(Link.ACCESS, Finding.STOPS, why);
    assertStep(Link.ACCESS, Finding.STOPS, remedy);
    assertEquals(List.of(), explain().steps());
  }

  @ParameterizedTest
  @CsvSource({"false, STOPS, service:read", "true, NOTE, run on a server"})
  void aClientAgentWithoutInstancesPointsToItsToken(
      boolean mayRead, Finding finding, String words) {
    dns = new DnsRules(false, (_, _) -> mayRead, true, _ -> IPV4);
    assertStep(Link.ACCESS, finding, words);
    assertFalse(explain().toString().contains("no node has registered"));
  }

  @ParameterizedTest
  @CsvSource({
    "host:80, host:80, false, STOPS, no client can resolve",
    "10.0.0.256, 10.0.0.256, false, STOPS, its address",
    "https://host, , false, STOPS, no record",
    "'', , false, STOPS, address of its node",
    "host:80, host:80, true, NOTE, IPv6 address in tagged_addresses",
    "db.example, db.example, false, NOTE, CNAME"
  })
  void anAddressThatClientsMayNotResolveIsReported(
      String address, @Nullable String alias, boolean ipv6, Finding finding, String words) {
    dns =
        new DnsRules(
            false, dns.readable(), false, _ -> new DnsRules.Target(false, ipv6, alias, false));
    register("a", web(address, 80, Map.of()));
    assertStep(Link.ADDRESS, finding, words);
  }

  @Test
  void onlyAnAnsweredIpv4AddressDisplacesAHostName() {
    DnsRules.Target name = new DnsRules.Target(false, false, "db.example", true);
    dns =
        new DnsRules(
            false,
            (_, node) -> !node.equals("hidden"),
            false,
            each -> each.effectiveAddress().equals("db.example") ? name : IPV4);
    query(List.of("blue"), Map.of(), Map.of());
    register("a", web("db.example", 80, Map.of()));
    register("failing", WEB, FAILING);
    register("hidden", WEB);
    register("untagged", Service.of("web", "web", 80));
    assertEquals(List.of(), steps(Link.ADDRESS));
    register("healthy", WEB);
    assertStep(Link.ADDRESS, Finding.NOTE, "A queries");
  }

  @Test
  void anInstanceWithoutTheAskedTagDoesNotDisplaceAHostName() {
    DnsRules.Target name = new DnsRules.Target(false, false, "db.example", true);
    dns =
        new DnsRules(
            false,
            (_, _) -> true,
            false,
            each -> each.effectiveAddress().equals("db.example") ? name : IPV4);
    question = new ExplanationRequest("web", "Blue", "", "");
    register("a", web("db.example", 80, Map.of()));
    register("untagged", Service.of("web", "web", 80));
    assertEquals(List.of(), steps(Link.ADDRESS));
  }

  @ParameterizedTest
  @CsvSource({"63, true", "64, false"})
  void aServiceNameMustFitInADnsLabel(int length, boolean answered) {
    question = new ExplanationRequest("w".repeat(length), "", "", "");
    register("a", Service.of("web", question.service(), 80));
    assertEquals(answered, explain().answered());
  }

  @ParameterizedTest
  @CsvSource({
    "blue, FINE, has the tag",
    "red, STOPS, add the tag",
    "!blue, STOPS, excludes",
    "!red, FINE, excludes",
    "'', STOPS, remove_empty_tags"
  })
  void theTagsOfAQueryAreApplied(String tag, Finding finding, String words) {
    query(List.of(tag), Map.of(), Map.of());
    register("a", WEB);
    assertStep(Link.TAG, finding, words);
  }

  @Test
  void eachPairOfMetadataOfAQueryIsJudged() {
    query(List.of(), Map.of("rack", "1"), Map.of("env", "prod", "version", "2"));
    register("a", web("", 80, Map.of("env", "prod", "version", "1", "rack", "1")));
    assertStep(Link.META, Finding.STOPS, "node has no metadata rack");
    assertStep(Link.META, Finding.STOPS, "version=\"1\"");
    assertStep(Link.META, Finding.FINE, "env=\"prod\"");
  }

  @Test
  void aFailingCheckThatTheQueryIgnoresIsOnlyNoted() {
    question = question.selecting(QuerySelection.ofHealth("web", true, List.of(FAILING.id())), "");
    register("a", WEB, FAILING);
    assertStep(Link.CHECK, Finding.NOTE, "ignore_check_ids");
  }

  @Test
  void theThresholdSaysWhetherItKeepsUnhealthyInstances() {
    register("a", web("", 80, Map.of("protect_threshold", "50")), FAILING);
    assertStep(Link.THRESHOLD, Finding.NOTE, "0 of 1");
    register("b", WEB);
    assertStep(Link.THRESHOLD, Finding.FINE, "1 of 2");
  }

  @ParameterizedTest
  @CsvSource({"'', 80, 10.0.0.1:80", "::1, 80, [::1]:80", "::1, 0, ::1", "a:b, 80, a:b:80"})
  void theAddressIsShownAsClientsWriteIt(String address, int port, String shown) {
    declare(web(address, port, Map.of()), "");
    assertEquals(shown, explain().chains().getFirst().address());
  }

  @Test
  void aRefusedChangeIsTheCauseIfItWouldBeAnswered() {
    register("here", WEB);
    declare(Service.of("web", "web", 80, "green"), "ACL not found");
    question = new ExplanationRequest("web", "green", "", "");
    assertStep(Link.REGISTRATION, Finding.STOPS, "ACL not found");
    assertEquals(
        1, explain().chains().getFirst().steps().stream().filter(it -> it.stops()).count());
    question = new ExplanationRequest("web", "red", "", "");
    assertStep(Link.REGISTRATION, Finding.NOTE, "ACL not found");
  }

  @ParameterizedTest
  @CsvSource({"FAILED, STOPS", "UNKNOWN, NOTE", "ALIVE, NOTE"})
  void theRefusalOfAnotherMachineIsNamed(SerfHealth state, Finding finding) {
    register("a", WEB, state.check("the certificate of a is revoked"));
    assertStep(Link.NODE, finding, "is revoked");
  }

  @Test
  void aChangeThatAReservationRefusesIsNotedAtItsOwnInstance() {
    register("here", WEB);
    declare(Service.of("web2", "web", 81), "");
    declare(WEB, "the catalog refused it");
    assertStep(Link.DEFINITION, Finding.FINE, ExplanationFixture.FILE);
    assertStep(Link.REGISTRATION, Finding.NOTE, "earlier definition");
  }

  @Test
  void aQuestionAboutANodeLeavesOutTheOthers() {
    question = new ExplanationRequest("web", "", "B", "");
    register("a", WEB);
    register("b", WEB);
    declare(WEB, "");
    assertEquals(List.of("b"), explain().chains().stream().map(InstanceExplanation::node).toList());
  }

  @Test
  void aMirroredInstanceShowsItsOriginAndTheFindingOfItsMarkersOnce() {
    register(
        "a",
        WEB,
        Mirrored.marker("", true, CheckStatus.CRITICAL, "lost"),
        Mirrored.marker("web", true, CheckStatus.CRITICAL, "lost"));
    assertStep(Link.DEFINITION, Finding.NOTE, "consul_mirror");
    assertStep(Link.CHECK, Finding.STOPS, Mirrored.markerId("web"));
    assertEquals(1, steps(Link.CHECK).size());
  }

  @Test
  void aNodeWithoutAnAgentPointsToExternalChecks() {
    catalog
        .instances()
        .add(
            new Instance(
                new Versioned<>(Node.ofAgent("nas", "", "10.0.0.5"), 1, 1),
                new Versioned<>(WEB, 1, 1),
                List.of(new Versioned<>(FAILING, 1, 1))));
    assertStep(Link.CHECK, Finding.STOPS, "discovery external");
  }

  @ParameterizedTest
  @CsvSource({"true, /v1/agent/check/pass/", "false, first result"})
  void aCheckWithoutAResultSaysWhereThatComesFrom(boolean ttl, String remedy) {
    CheckKind kind = ttl ? new CheckKind.Ttl(Duration.ofSeconds(30)) : new CheckKind.Tcp("db", 80);
    declare(
        WEB,
        "",
        new Measured(
            FAILING.withoutTexts(), kind, "", 0, false, ServiceReport.UNKNOWN, false, true));
    assertStep(Link.CHECK, Finding.STOPS, "no result yet");
    assertStep(Link.CHECK, Finding.STOPS, remedy);
  }

  @Test
  void flappingIsNotedEvenWhileTheCheckPasses() {
    declare(
        WEB, "", new Measured(PASSING, new CheckKind.Tcp("db", 80), "", 0, false, 0, true, false));
    assertStep(Link.CHECK, Finding.NOTE, "discovery history");
  }

  @ParameterizedTest
  @CsvSource({"bob, drain -disable", Check.TURN_AUTHOR + ", rolling status"})
  void theRemedyForADrainDependsOnItsAuthor(String author, String remedy) {
    String output = "drained by " + author + " until it is ended";
    register(
        "a",
        WEB.withWeights(new Weights(0, 0)),
        new Check(
            "w",
            "w",
            CheckStatus.PASSING,
            "new disk",
            output,
            "web",
            "web",
            List.of(),
            Check.WEIGHT,
            0));
    assertStep(Link.INTERVENTION, Finding.STOPS, remedy);
    assertStep(Link.INTERVENTION, Finding.STOPS, "new disk");
  }
}
