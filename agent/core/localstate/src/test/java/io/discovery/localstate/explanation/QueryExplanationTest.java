package io.discovery.localstate.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.explanation.ExplanationStep.Finding;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryExplanationTest {
  private static final ExplanationRequest ASKED =
      new ExplanationRequest("", "", "", "", "site", null);
  private static final ExplanationRequest WEB = new ExplanationRequest("web", "", "", "");
  private final Explanation empty = new ExplanationFixture().explain(WEB);
  private final Explanation healthy =
      new ExplanationFixture().registered("there", Service.of("web", "web", 80)).explain(WEB);

  private static QueryExplanation of(String service, boolean merge, boolean connect) {
    QuerySelection selection =
        new QuerySelection(
            service,
            0,
            List.of("Paris"),
            merge,
            false,
            List.of(),
            "",
            List.of(),
            new TreeMap<>(),
            new TreeMap<>(),
            connect,
            new TreeSet<>());
    return new QueryExplanation(
        ASKED,
        new PreparedQuery(
            "id", "site", "", "", new QueryTemplate(false, "", false), selection, "", 0, "q.yaml"));
  }

  private static void assertSays(Explanation explanation, Finding finding, String words) {
    assertTrue(
        explanation.steps().stream()
            .anyMatch(
                step -> step.finding() == finding && (step.text() + step.remedy()).contains(words)),
        explanation.toString());
  }

  @ParameterizedTest
  @CsvSource({"false, false, true", "false, true, false", "true, true, true"})
  void onlyMergeGoesOnAfterADatacenterWithInstances(boolean merge, boolean found, boolean goesOn) {
    QueryExplanation query = of("web", merge, false);
    query.add("home", true, found ? healthy : empty, found);
    assertEquals(goesOn, query.continues());
  }

  @ParameterizedTest
  @CsvSource({"web, true, service mesh", "'', false, no service name"})
  void aQueryThatCannotSelectTriesNoDatacenter(String service, boolean connect, String words) {
    QueryExplanation query = of(service, true, connect);
    assertFalse(query.continues());
    assertSays(query.result(List.of()), Finding.STOPS, words);
  }

  @Test
  void aLocalAnswerNamesTheQueryAndItsFileButNoFailover() {
    QueryExplanation query = of("web", false, false);
    query.add("home", true, healthy, true);
    Explanation result = query.result(List.of("home", "paris"));
    assertEquals(List.of(Link.QUERY), result.steps().stream().map(ExplanationStep::link).toList());
    assertSays(result, Finding.FINE, "query \"site\" of q.yaml");
    assertEquals(healthy.chains(), result.chains());
  }

  @ParameterizedTest
  @CsvSource({"true, NOTE, instances in paris", "false, STOPS, no instance"})
  void aMissingServiceIsTheCauseOnlyIfFailoverFindsNone(
      boolean found, Finding finding, String words) {
    QueryExplanation query = of("web", false, false);
    query.add("home", true, empty, false);
    query.add("paris", false, found ? healthy : empty, found);
    Explanation result = query.result(List.of("home", "paris"));
    assertEquals(found, result.answered());
    assertSays(result, finding, "no node has registered");
    assertSays(result, Finding.FINE, words);
  }

  @Test
  void skippedDatacentersAreNamed() {
    QueryExplanation query = of("web", false, false);
    query.skip("rome");
    Explanation result = query.result(List.of("home", "rome"));
    assertSays(result, Finding.NOTE, "rome is skipped");
    assertSays(result, Finding.NOTE, "\"Paris\" is skipped");
  }

  @Test
  void aQueryThatIsNotFoundGetsAFittingRemedy() {
    assertSays(QueryExplanation.missing(ASKED, List.of("sites")), Finding.STOPS, "did you mean");
    assertSays(QueryExplanation.unavailable(ASKED, "down"), Finding.STOPS, "discovery members");
    assertSays(
        QueryExplanation.unavailable(ASKED.with("", "paris"), "down"),
        Finding.STOPS,
        "operator datacenters");
  }
}
