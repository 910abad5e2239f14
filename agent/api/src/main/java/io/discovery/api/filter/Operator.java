package io.discovery.api.filter;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.discovery.gossip.FilterExpression;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The operators of expressions; each can be negated. */
enum Operator {
  EQUAL("== or !="),
  /** A string contains a part, a list an element, a map a key. */
  IN("in or contains"),
  EMPTY("is empty"),
  MATCHES("matches");

  private final String words;

  Operator(String words) {
    this.words = words;
  }

  /** The operator as expressions write it. */
  String words() {
    return words;
  }

  /**
   * Creates the test for texts, lists and maps.
   *
   * @param operand in the form of {@link Field#operand}
   * @param budget see {@link Filter#of}
   */
  Predicate<Object> test(String operand, Runnable budget) throws FilterException {
    return switch (this) {
      case EQUAL -> operand::equals;
      case IN -> value -> isIn(operand, value);
      case EMPTY ->
          value ->
              value instanceof Map<?, ?> map
                  ? map.isEmpty()
                  : value instanceof List<?> list && list.isEmpty();
      case MATCHES -> {
        Pattern pattern = pattern(operand);
        yield value ->
            value instanceof String text
                && pattern.matcher(new CancellableText(text, budget)).find();
      }
    };
  }

  private static boolean isIn(String operand, Object value) {
    return switch (value) {
      case Map<?, ?> map -> map.containsKey(operand);
      case List<?> list -> list.contains(operand);
      default -> value.toString().contains(operand);
    };
  }

  private static Pattern pattern(String expression) throws FilterException {
    try {
      return FilterExpression.compile(expression);
    } catch (PatternSyntaxException e) {
      throw new FilterException(
          "Failed to compile regular expression \"%s\": %s%s"
              .formatted(expression, e.getDescription(), remedy(e.getDescription())));
    }
  }

  private static String remedy(String problem) {
    if (problem.contains("repetition operator")) {
      return "; write .* for any text, or a backslash before a literal *, + or ?";
    }
    if (problem.contains("Perl") || problem.contains("named capture")) {
      return "; RE2 has no lookaround, so combine \"matches\" and \"not matches\" instead";
    }
    if (problem.contains("missing") || problem.contains("unexpected")) {
      return "; add the matching bracket, or write a backslash before a literal one";
    }
    // The errors about limits have a remedy already.
    return problem.contains(";") ? "" : "; use the syntax of RE2";
  }
}
