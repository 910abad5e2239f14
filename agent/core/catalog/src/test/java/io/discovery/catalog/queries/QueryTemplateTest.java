package io.discovery.catalog.queries;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryTemplateTest {
  private static final QueryTemplate.Variables GEO =
      new QueryTemplate(true, "^geo-(.+?)(-([^-]+))?$", false).variables("geo-", "geo-db-primary");

  @ParameterizedTest
  @CsvSource({
    "${name.full}, geo-db-primary",
    "${name.suffix}/${name.prefix}, db-primary/geo-",
    "${match(0)}, geo-db-primary",
    "${match(1)}, db",
    "${ match( 3 ) }, primary",
    "${match(4)}, ''",
    "${match(999999999)}, ''",
    "${agent.segment}, ''",
    "$${name.full}, ${name.full}"
  })
  void variablesAreReplaced(String text, String expected) {
    assertEquals(expected, GEO.interpolate(text));
  }

  @ParameterizedTest
  @CsvSource({
    "${name.full, missing",
    "${}, missing",
    "${name}, unknown variable",
    "${match(1}, unknown variable",
    "${lower(1)}, unknown function",
    "${match(x)}, number",
    "${match()}, number",
    "${match(9999999999)}, number"
  })
  void otherExpressionsAreRefused(String text, String words) {
    String why = assertThrows(QueryTemplate.Invalid.class, () -> GEO.interpolate(text)).toString();
    assertContains(why, words);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(a{1,99}){0,99}",
        "(a{99,}){99,}",
        "(?:a{99}){99}",
        "(a{99})(?i){99}",
        "(a{99}[])]){99}",
        "(a{99}[^])]){99}",
        "(a{99}[\\])]){99}",
        "(a{99}[[:alpha:])]){99}",
        "(a{99}\\)){99}",
        "[a](a{99}){99}",
        "(\\Qdatabase\\E){999}"
      })
  void rangesFlagsAndClassesDoNotHideNestedRepetitions(String regexp) {
    QueryTemplate template = new QueryTemplate(true, regexp, false);
    String why =
        assertThrows(QueryTemplate.Invalid.class, () -> template.variables("", "")).toString();
    assertContains(why, "repetitions");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(?i", "[a", "(a", "a)", "a\\"})
  void anIncompleteRegexpIsASyntaxError(String regexp) {
    QueryTemplate template = new QueryTemplate(true, regexp, false);
    assertTrue(
        assertThrows(QueryTemplate.Invalid.class, () -> template.variables("", "")).isSyntax());
  }

  @Test
  void theDigitsOfACodePointAreNoRepetition() {
    QueryTemplate template = new QueryTemplate(true, "(\\x{5000}|db)", false);
    assertEquals("db", template.variables("", "db").interpolate("${match(1)}"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void emptyTagsAreRemovedOnlyOnRequest(boolean remove) {
    QuerySelection selection =
        QuerySelection.ofHealth("db", false, List.of())
            .withTags(List.of("${match(1)}", "${match(2)}"));
    PreparedQuery query =
        new PreparedQuery(
            "id", "", "", "", new QueryTemplate(true, "(a)(b)?", remove), selection, "", 0, "");
    assertEquals(remove ? List.of("a") : List.of("a", ""), query.rendered("a").selection().tags());
  }
}
