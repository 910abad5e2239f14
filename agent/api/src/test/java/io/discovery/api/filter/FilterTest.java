package io.discovery.api.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The results were compared with those of Consul 1.8; only {@code matches} differs. */
class FilterTest {
  private record Element(
      String name,
      int port,
      boolean down,
      List<String> tags,
      Map<String, String> meta,
      @Nullable Map<String, Address> addresses,
      List<Check> checks,
      Weights weights) {}

  private record Address(int port) {}

  private record Check(String status, List<String> tags) {}

  private record Weights(int passing) {}

  private static final Element ELEMENT =
      new Element(
          "web one",
          80,
          false,
          List.of("a", "b"),
          Map.of("os", "linux", "my-key", "4"),
          null,
          List.of(new Check("passing", List.of()), new Check("critical", List.of("c"))),
          new Weights(3));

  private static boolean matches(String expression) throws FilterException {
    return filter(expression).matches(ELEMENT);
  }

  private static Filter filter(String expression) throws FilterException {
    return Filter.of(expression, Element.class, () -> {});
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Name == \"web one\"",
        "Name==`web one`",
        "Name != web",
        "Name contains web",
        "one in Name",
        "Name not contains \"ONE\"",
        "Name matches \"^w.*e$\"",
        "Name matches `\\S+ one`",
        "Name not matches `^one`",
        "Port == 80",
        "Port == \"080\"",
        "Port != -1",
        "Down == F",
        "Down != true",
        "a in Tags",
        "\"c\" not in Tags",
        "Tags contains b",
        "Tags is not empty",
        "os in Meta",
        "Meta.os == linux",
        "Meta[\"my-key\"] == 4",
        "Meta.none != linux",
        "Meta.none not matches `.*`",
        "Addresses is empty",
        "Addresses.lan.Port != 80",
        "Checks.Status == critical",
        "Checks.Status != critical",
        "Checks.Tags is empty",
        "c in Checks.Tags",
        "Checks is not empty",
        "Weights.Passing == 3",
        "not Port == 81",
        "not not Port == 80",
        "not (Port == 81 or Port == 82)",
        "Port == 80 or Port == 81 and Port == 82",
        "(Port == 81 or (Port == 80)) and Down == false",
        " ( Port == 80 ) ",
      })
  void theExpressionMatches(String expression) throws FilterException {
    assertTrue(matches(expression), expression);
    assertEquals(false, matches("not (" + expression + ")"));
  }

  /** The longest expression that fits into a request. */
  @Test
  void aLongExpressionIsEvaluated() throws FilterException {
    assertTrue(matches("Port == 1 or ".repeat(1_250) + "Port == 80"));
  }

  /** A missing value passes only the test for emptiness; in Consul it matches any value. */
  @ParameterizedTest
  @ValueSource(strings = {"Meta.none == linux", "Meta.none matches `.*`", "Meta.none contains x"})
  void aMissingValueMatchesNoComparison(String expression) throws FilterException {
    assertEquals(false, matches(expression));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          Nam == x           | Selector "Nam" is not valid: instead of Nam write one of Name, Port, Down,
          Checks.X == 1      | Selector "Checks.X" is not valid: instead of X write one of Status, Tags
          Name.x == 1        | Selector "Name.x" is not valid: that field has no fields of its own
          Port matches 8     | "Port" does not support matches: write == or !=
          Meta == x          | "Meta" does not support == or !=: write in or contains, is empty
          Weights == x       | "Weights" does not support == or !=: compare one of its fields: Passing
          Port == x          | "Port" cannot be "x": write a whole number
          Down == yes        | "Down" cannot be "yes": write true or false
          "Name" == x        | "Name" is a value, not a field of the elements: swap the two operands
          Name = x           | expected an operator (==, !=, [not] in, [not] contains, [not] matches, is [not] empty), found "= x"
          Name is x          | expected empty, found "x"
          Name not x         | expected in, contains or matches, found "x"
          Name == x y        | expected "and", "or" or the end, found "y"
          Name == x or       | expected a name or a value, found the end
          (Name == x         | expected "and", "or" or a closing parenthesis, found the end
          Name == 10.0.0.1   | 10.0.0.1 is not a number: put it between quotation marks
          Name == web-1      | web is followed by "-1": put the whole value between quotation marks
          Name == "web       | a quotation mark is not closed: "\\"web"
          Name == "\\w"      | "\\w" has an unknown escape: write \\\\ for a backslash, or put it between
          Meta[x] == 1       | expected a key between quotation marks and a closing bracket, found "x] == 1"
          Name matches `[`   | Failed to compile regular expression: error parsing regexp: missing closing ]
          """)
  void anInvalidExpressionIsRefusedWithTheReason(String expression, String why) {
    FilterException refused = assertThrows(FilterException.class, () -> filter(expression));
    assertTrue(
        String.valueOf(refused.getMessage()).startsWith(why.replace("\\\"", "\"")),
        refused.getMessage());
  }

  @Test
  void deepNestingIsRefused() {
    for (String deep : new String[] {"(", "not "}) {
      String expression = deep.repeat(5_000) + "Port == 80";
      FilterException refused = assertThrows(FilterException.class, () -> filter(expression));
      assertTrue(String.valueOf(refused.getMessage()).contains("simplify the expression"));
    }
  }
}
