package io.discovery.api.filter;

import io.discovery.api.filter.Comparisons.Operand;
import io.discovery.api.filter.SyntaxErrors.Expected;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses an expression from left to right. {@code not} binds more strongly than {@code and}, which
 * binds more strongly than {@code or}. Used once.
 */
final class FilterParser {
  /** Largest depth of nested parentheses and {@code not}. */
  private static final int MAX_DEPTH = 64;

  private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9_]*");
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?(?![^\\s()\"`])");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|`([^`]*)`");

  /** What follows a name, but neither ends it nor belongs to an operator. */
  private static final Pattern SUFFIX = Pattern.compile("[^\\s()=!<>~&|,][^\\s()=!]*");

  /** The word {@code not} as a value, where it cannot be a negation. */
  private static final Pattern NOT_AS_VALUE =
      Pattern.compile("\\s*not\\s+in\\s++(?!(not\\s+)?in\\s)");

  private final String text;
  private final Comparisons comparisons;
  private int at;
  private int depth;

  FilterParser(String text, Comparisons comparisons) {
    this.text = text;
    this.comparisons = comparisons;
  }

  Condition read() throws FilterException {
    if (QUOTED.matcher(text.strip()).matches() || text.strip().matches("'[^'\\s]*\\s[^']*'")) {
      throw new FilterException(
          "the whole expression is between quotation marks: remove them, and quote only values");
    }
    Condition condition = disjunction();
    blanks();
    if (at < text.length()) {
      throw expected(Expected.CONJUNCTION);
    }
    return condition;
  }

  private Condition disjunction() throws FilterException {
    Condition left = conjunction();
    return word("or") ? new Condition.Or(left, disjunction()) : left;
  }

  private Condition conjunction() throws FilterException {
    Condition left = term();
    return word("and") ? new Condition.And(left, conjunction()) : left;
  }

  private Condition term() throws FilterException {
    depth++;
    if (depth > MAX_DEPTH) {
      throw new FilterException(
          "parentheses and negations are nested more than "
              + MAX_DEPTH
              + " levels deep: simplify the expression");
    }
    Condition term;
    if (!matcher(NOT_AS_VALUE).lookingAt() && word("not")) {
      term = new Condition.Not(term());
    } else if (sign("(")) {
      term = disjunction();
      if (!sign(")")) {
        throw expected(Expected.CONJUNCTION);
      }
    } else {
      term = comparison();
    }
    depth--;
    return term;
  }

  private Condition comparison() throws FilterException {
    Operand left = operand();
    if (sign("==")) {
      return comparisons.of(left, Operator.EQUAL, false, operand());
    }
    if (sign("!=")) {
      return comparisons.of(left, Operator.EQUAL, true, operand());
    }
    if (word("is")) {
      boolean not = word("not");
      if (!word("empty")) {
        throw expected(Expected.EMPTY);
      }
      return comparisons.of(left, Operator.EMPTY, not, Operand.NONE);
    }
    boolean not = word("not");
    if (word("in")) {
      return comparisons.of(operand(), Operator.IN, not, left);
    }
    if (word("contains")) {
      return comparisons.of(left, Operator.IN, not, operand());
    }
    if (word("matches")) {
      return comparisons.of(left, Operator.MATCHES, not, operand());
    }
    if (left.written().equals("NOT") || left.written().equals("Not")) {
      throw SyntaxErrors.of(Expected.OPERATOR, left.written());
    }
    throw expected(not ? Expected.NEGATED_OPERATOR : Expected.OPERATOR);
  }

  private Operand operand() throws FilterException {
    blanks();
    int start = at;
    String quoted = quoted();
    if (quoted != null) {
      return new Operand(text.substring(start, at), quoted, List.of());
    }
    Matcher name = matcher(NAME);
    if (name.lookingAt()) {
      return path(name);
    }
    Matcher number = matcher(NUMBER);
    if (!number.lookingAt()) {
      throw expected(Expected.OPERAND);
    }
    at = number.end();
    return new Operand(number.group(), number.group(), List.of());
  }

  /** {@code Meta.version} or {@code Meta["my-version"]}; also a value of one word. */
  private Operand path(Matcher first) throws FilterException {
    List<String> path = new ArrayList<>(List.of(first.group()));
    at = first.end();
    while (at < text.length()) {
      Matcher name = matcher(NAME);
      if (text.charAt(at) == '.' && name.region(at + 1, text.length()).lookingAt()) {
        path.add(name.group());
        at = name.end();
      } else if (text.charAt(at) == '[') {
        at++;
        path.add(key());
      } else {
        break;
      }
    }
    Matcher suffix = matcher(SUFFIX);
    if (suffix.lookingAt()) {
      throw new FilterException(comparisons.whyNoName(text.substring(first.start(), suffix.end())));
    }
    return new Operand(text.substring(first.start(), at), String.join(".", path), path);
  }

  private String key() throws FilterException {
    blanks();
    String key = quoted();
    if (key == null) {
      throw expected(Expected.KEY);
    }
    if (!sign("]")) {
      throw expected(Expected.BRACKET);
    }
    return key;
  }

  /** The text between quotation marks at this position, or null if there is no quotation mark. */
  private @Nullable String quoted() throws FilterException {
    Matcher quoted = matcher(QUOTED);
    if (!quoted.lookingAt()) {
      if (at < text.length() && "\"`".indexOf(text.charAt(at)) >= 0) {
        throw new FilterException(
            "the value %s has no closing quotation mark: add %c after the value"
                .formatted(text.substring(at), text.charAt(at)));
      }
      return null;
    }
    at = quoted.end();
    String raw = quoted.group(2);
    return raw == null ? Literals.unescaped(quoted.group(1)) : raw.replace("\r", "");
  }

  private Matcher matcher(Pattern pattern) {
    return pattern.matcher(text).region(at, text.length());
  }

  private void blanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  /** Consumes a sign if it comes next. */
  private boolean sign(String sign) {
    blanks();
    boolean next = text.startsWith(sign, at);
    at += next ? sign.length() : 0;
    return next;
  }

  /** Consumes a word if it comes next and is not the beginning of a name. */
  private boolean word(String word) {
    blanks();
    int end = at + word.length();
    boolean next =
        text.startsWith(word, at)
            && (end == text.length() || " \t\r\n()\"`".indexOf(text.charAt(end)) >= 0);
    at = next ? end : at;
    return next;
  }

  private FilterException expected(Expected what) {
    return SyntaxErrors.of(what, text.substring(at));
  }
}
