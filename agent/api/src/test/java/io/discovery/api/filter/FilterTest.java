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
          Map.of("os", "linux", "my-key", "4", "place", "café"),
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
        "Port == \"0x50\"",
        "Port == \"0120\"",
        "Port == \"8_0\"",
        "Name == \"\\x77\\145\\u0062\\U00000020one\"",
        "Name not contains \"\\a\\v\\t\"",
        "Meta.place == \"caf\\xc3\\xa9\"",
        "not not in Tags",
        "not in in Tags",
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
      quoteCharacter = '%',
      textBlock =
          """
          Nam == x           | Selector "Nam" is not valid: replace "Nam" with one of Name, Port, Down,
          Checks.X == 1      | Selector "Checks.X" is not valid: replace "X" with one of Status, Tags
          Name.x == 1        | Selector "Name.x" is not valid: Name has no subfields; the field is a string
          name == x          | Selector "name" is not valid: on this endpoint it is spelled Name
          WeightsPassing == 1 | Selector "WeightsPassing" is not valid: on this endpoint it is spelled Weights.Passing
          meta.os == x       | Selector "meta.os" is not valid: on this endpoint it is spelled Meta["os"]
          Tags.0 == a        | Selector "Tags.0" is not valid: the field is a list; write `"VALUE" in Tags`
          Port matches 8     | "Port" does not support this operator (matches): the field is a number; write Port == NUMBER
          Meta == x          | "Meta" does not support this operator (== or !=): the field is a map; write `"KEY" in Meta`, or compare Meta["KEY"]
          Tags == a          | "Tags" does not support this operator (== or !=): the field is a list; write `"VALUE" in Tags`
          Name is empty      | "Name" does not support this operator (is empty): the field is a string; write Name == "" or Name != ""
          Weights == x       | "Weights" does not support this operator (== or !=): compare one of its fields: Passing
          Port == x          | "Port" cannot be "x": write a whole number
          Down == yes        | "Down" cannot be "yes": write true or false
          "Name" == x        | "Name" is quoted, so it is read as a value: write the selector without quotation marks
          "x" == Name        | the operands are in the wrong order: swap "x" and Name
          Tags in a          | the operands are in the wrong order: swap a and Tags
          1 == 1             | 1 is a value, but a selector is expected there: write one of Name, Port
          """)
  void aWrongSelectorOrValueIsRefusedWithItsRemedy(String expression, String why) {
    assertRefused(expression, why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '%',
      textBlock =
          """
          "Name == x"        | the whole expression is between quotation marks: remove them
          'Name == x'        | the whole expression is between quotation marks: remove them
          Name == 'web'      | 'web' has single quotation marks: write "web"
          'a b' in Tags      | 'a b' has single quotation marks: write "a b"
          Meta['os'] == x    | 'os' has single quotation marks: write ["os"]
          Name == “web”      | “web” has typographic quotation marks: write "web"
          Name == \\"web\\"  | there is a backslash before a quotation mark: remove the backslash
          Name = x           | "=" is not an operator: write "=="
          Name === x         | there is one "=" too many: write "==" or "!="
          Name<>x            | "<>" is not an operator: write "!="
          Name =~ x          | "=~" is not an operator: write "matches"
          Port >= 80         | ">=" is not an operator: filters have no ranges, so test each value with "==" and join the tests with "or"
          Down == t && a     | "&&" is not an operator: write "and"
          Down == t AND a    | AND has capital letters: write operators in lower case
          NOT Down == t      | NOT has capital letters: write operators in lower case
          !Down == t         | "!" is not an operator: write "not"
          Name in ["a", "b"] | lists are not supported (found "["): write one comparison per value, and join them with "or"
          Name is x          | "is" cannot be followed by x: compare with "==" or "!="
          Meta is nil        | filters cannot compare with nil: write `is empty` or `"KEY" not in MAP`
          Name not == x      | "not ==" is not an operator: write "!="
          Name not x         | "x" is unexpected: write "in", "contains" or "matches" before it
          Name == x y        | unexpected `y` after a complete comparison: write "and" or "or" before it; if it is part of the value, quote
          Name == x or       | the expression ends too early: add a selector or a value
          Down               | the expression ends too early: add an operator (==, !=,
          (Name == x         | a parenthesis is not closed: add ")" at the end
          Name == x)         | a closing parenthesis has no opening one: remove it
          Name == 10.0.0.1   | 10.0.0.1 is neither a name nor a number: write "10.0.0.1"
          Name == $web       | $web is neither a name nor a number: write "$web"
          Port == 080        | 080 has a leading zero: remove it
          Name == web-1      | web-1 needs quotation marks: write "web-1"
          Meta.my-key == 4   | the key in Meta.my-key has special characters: write Meta["my-key"]
          Meta[x] == 1       | the key x has no quotation marks: write ["x"]
          Tags[0] == a       | an index such as [0] is not supported: write `"VALUE" in LIST`
          Meta["x" == 1      | "== 1" is unexpected: write a closing bracket before it
          Name == "web       | the value "web has no closing quotation mark: add " after the value
          Name == "a\\"b"    | a backslash cannot escape a quotation mark: put the value between backticks
          Name == "\\w"      | "\\w" has the unknown escape \\w: write \\\\ for a backslash, or put the value
          Name matches `[`   | Failed to compile regular expression "[": missing closing ]; add the matching bracket
          Name matches `*a`  | Failed to compile regular expression "*a": missing argument to repetition operator; write .*
          Name matches `(?=a)` | Failed to compile regular expression "(?=a)": invalid or unsupported Perl syntax; RE2 has no lookaround
          """)
  void wrongSyntaxIsRefusedWithItsRemedy(String expression, String why) {
    assertRefused(expression, why);
  }

  private static void assertRefused(String expression, String why) {
    FilterException refused = assertThrows(FilterException.class, () -> filter(expression));
    assertTrue(String.valueOf(refused.getMessage()).startsWith(why), refused.getMessage());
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
