package io.discovery.localstate.explanation;

import static io.discovery.localstate.explanation.ExplanationFixture.check;
import static io.discovery.localstate.explanation.ExplanationFixture.ofNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.explanation.RemoteAgentReports.Report;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which agents are asked for an explanation, and how their results are merged. */
class RemoteAgentReportsTest {
  private static final Service WEB = Service.of("web", "web", 80);
  private static final ExplanationRequest ASKED = new ExplanationRequest("web", "", "", "");
  private static final Check UNHEALTHY = check("tcp", CheckStatus.CRITICAL, "refused");
  private static final Check HEALTHY = check("tcp", CheckStatus.PASSING, "");
  private static final Check NODE_FAILED = ofNode(Check.SERF_HEALTH, CheckStatus.CRITICAL);

  /** One instance for each case. */
  private static Explanation known() {
    return new ExplanationFixture()
        .registered("dead", WEB, UNHEALTHY, NODE_FAILED)
        .registered("here", WEB, UNHEALTHY)
        .registered("ill", WEB, UNHEALTHY)
        .registered("well", WEB, HEALTHY)
        .explain(ASKED);
  }

  private static InstanceExplanation on(Explanation merged, String node) {
    return merged.chains().stream()
        .filter(each -> each.node().equals(node))
        .findAny()
        .orElseThrow();
  }

  @Test
  void onlyLiveAgentsOfUnansweredInstancesAreAsked() {
    assertEquals(Set.of("ill"), RemoteAgentReports.wanted(known()));
  }

  @Test
  void anAgentsExplanationReplacesThatFromTheCatalog() {
    Explanation there =
        new ExplanationFixture()
            .registered("here", WEB, UNHEALTHY)
            .declared(WEB, ServiceReport.SyncStatus.REGISTERED, "", UNHEALTHY)
            .explain(ASKED);
    InstanceExplanation own =
        new InstanceExplanation(
            "ill", "10.0.0.3", "web", "10.0.0.3:80", true, there.chains().getFirst().steps());
    Explanation merged =
        RemoteAgentReports.with(known(), Map.of("ill", new Report.Explained(List.of(own))));
    assertEquals(own, on(merged, "ill"));
    assertEquals(
        List.of("dead", "here", "ill", "well"),
        merged.chains().stream().map(InstanceExplanation::node).toList());
    assertEquals(on(known(), "dead"), on(merged, "dead"));
    assertEquals(on(known(), "well"), on(merged, "well"));
  }

  /** An older agent knows neither the rules of a query nor the step for the address. */
  @Test
  void anotherAgentDoesNotDecideWhatThisOneAnswers() {
    ExplanationStep fine = ExplanationStep.Link.CHECK.fine("it passes");
    InstanceExplanation other =
        new InstanceExplanation("ill", "10.0.0.3", "web", "10.0.0.3:80", true, List.of(fine));
    Explanation merged =
        RemoteAgentReports.with(known(), Map.of("ill", new Report.Explained(List.of(other))));
    assertEquals(on(known(), "ill"), on(merged, "ill"));

    ExplanationStep fails = ExplanationStep.Link.CHECK.stops("it fails", "");
    InstanceExplanation hidden =
        other.with(List.of(fails, ExplanationStep.Link.ACCESS.stops("its own token", "")));
    merged = RemoteAgentReports.with(known(), Map.of("ill", new Report.Explained(List.of(hidden))));
    assertEquals(List.of(fails), on(merged, "ill").steps());
  }

  @Test
  void withoutAResponseTheExplanationFromTheCatalogIsKeptWithANote() {
    Explanation merged =
        RemoteAgentReports.with(known(), Map.of("ill", new Report.Unavailable("it is slow")));
    List<ExplanationStep> steps = on(merged, "ill").steps();
    assertEquals(ExplanationStep.Finding.NOTE, steps.getFirst().finding());
    assertTrue(steps.getFirst().text().startsWith("it is slow; "), steps::toString);
    assertEquals(on(known(), "ill").steps(), steps.subList(1, steps.size()));
    assertEquals(on(known(), "ill").cause(), on(merged, "ill").cause());
  }

  @Test
  void inALargePoolOnlySomeAgentsAreAsked() {
    ExplanationFixture pool = new ExplanationFixture();
    for (int i = 10; i < 10 + RemoteAgentReports.MAX_AGENTS + 1; i++) {
      pool.registered("web" + i, WEB, UNHEALTHY);
    }
    Explanation known = pool.explain(ASKED);
    Map<String, Report> accounts = new TreeMap<>();
    RemoteAgentReports.wanted(known)
        .forEach(node -> accounts.put(node, new Report.Unavailable("no")));
    assertEquals(RemoteAgentReports.MAX_AGENTS, accounts.size());
    String last =
        RemoteAgentReports.with(known, accounts).chains().getLast().steps().getFirst().text();
    assertTrue(last.endsWith("discovery why web -node web26"), last);
  }
}
