package io.discovery.api.filter;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parses an expression from left to right. {@code not} binds more strongly than {@code and}, which
 * binds more strongly than {@code or}. Used once.
 */
final class FilterParser {
  /** Largest depth of nested parentheses and {@code not}. */
  private static final int MAX_DEPTH = 64;

  private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9_]*");
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?");
  private static final Pattern WORD = Pattern.compile("[^\\s()\"`]+");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|`([^`]*)`");
  private static final int MAX_SHOWN = 20;

  private final String text;
  private final Field elements;
  private final Runnable budget;
  private int at;
  private int depth;

  /**
   * One side of a comparison.
   *
   * @param path the names in it; null if it can only be a value
   */
  private record Operand(String text, @Nullable List<String> path) {}

  FilterParser(String text, Field elements, Runnable budget) {
    this.text = text;
    this.elements = elements;
    this.budget = budget;
  }

  Condition read() throws FilterException {
    Condition condition = disjunction();
    blanks();
    if (at < text.length()) {
      throw expected("\"and\", \"or\" or the end");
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
    if (word("not")) {
      term = new Condition.Not(term());
    } else if (sign("(")) {
      term = disjunction();
      if (!sign(")")) {
        throw expected("\"and\", \"or\" or a closing parenthesis");
      }
    } else {
      term = match();
    }
    depth--;
    return term;
  }

  private Condition match() throws FilterException {
    Operand left = operand();
    if (sign("==")) {
      return match(left, Operator.EQUAL, false, operand().text);
    }
    if (sign("!=")) {
      return match(left, Operator.EQUAL, true, operand().text);
    }
    if (word("is")) {
      boolean not = word("not");
      if (!word("empty")) {
        throw expected("empty");
      }
      return match(left, Operator.EMPTY, not, "");
    }
    boolean not = word("not");
    if (word("in")) {
      return match(operand(), Operator.IN, not, left.text);
    }
    if (word("contains")) {
      return match(left, Operator.IN, not, operand().text);
    }
    if (word("matches")) {
      return match(left, Operator.MATCHES, not, operand().text);
    }
    throw expected(
        not
            ? "in, contains or matches"
            : "an operator (==, !=, [not] in, [not] contains, [not] matches, is [not] empty)");
  }

  private Condition match(Operand selector, Operator operator, boolean negated, String operand)
      throws FilterException {
    List<String> path = selector.path;
    if (path == null) {
      throw new FilterException(
          "\""
              + selector.text
              + "\" is a value, not a field of the elements: swap the two operands");
    }
    Field field = elements;
    for (String name : path) {
      Field child = field.child(name);
      if (child == null) {
        throw new FilterException(
            "Selector \"%s\" is not valid: %s"
                .formatted(
                    selector.text,
                    field.childNames().isEmpty()
                        ? "that field has no fields of its own"
                        : "instead of "
                            + name
                            + " write one of "
                            + String.join(", ", field.childNames())));
      }
      field = child;
    }
    if (!field.operators().contains(operator)) {
      throw new FilterException(
          "\"%s\" does not support %s: %s"
              .formatted(selector.text, operator.words(), supported(field)));
    }
    String value = field.operand(operand);
    if (value == null) {
      throw new FilterException(
          "\"%s\" cannot be \"%s\": write %s"
              .formatted(
                  selector.text,
                  operand,
                  field == Field.Simple.FLAG ? "true or false" : "a whole number"));
    }
    return new Condition.Match(path, operator.test(value, budget), negated);
  }

  private static String supported(Field field) {
    return field.operators().isEmpty()
        ? "compare one of its fields: " + String.join(", ", field.childNames())
        : "write "
            + field.operators().stream().map(Operator::words).collect(Collectors.joining(", "));
  }

  private Operand operand() throws FilterException {
    blanks();
    String quoted = quoted();
    if (quoted != null) {
      return new Operand(quoted, null);
    }
    Matcher name = matcher(NAME);
    if (name.lookingAt()) {
      return path(name);
    }
    Matcher word = matcher(WORD);
    if (!word.lookingAt()) {
      throw expected("a name or a value");
    }
    if (!NUMBER.matcher(word.group()).matches()) {
      throw new FilterException(
          "%s is not a number: put it between quotation marks".formatted(word.group()));
    }
    at = word.end();
    return new Operand(word.group(), null);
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
        blanks();
        String key = quoted();
        if (key == null || !sign("]")) {
          throw expected("a key between quotation marks and a closing bracket");
        }
        path.add(key);
      } else {
        break;
      }
    }
    if (at < text.length() && " \t\r\n()=!".indexOf(text.charAt(at)) < 0) {
      throw new FilterException(
          "%s is followed by %s: put the whole value between quotation marks"
              .formatted(text.substring(first.start(), at), rest()));
    }
    return new Operand(String.join(".", path), path);
  }

  /** The text between quotation marks at this position, or null if there is no quotation mark. */
  private @Nullable String quoted() throws FilterException {
    Matcher quoted = matcher(QUOTED);
    if (!quoted.lookingAt()) {
      if (at < text.length() && "\"`".indexOf(text.charAt(at)) >= 0) {
        throw new FilterException("a quotation mark is not closed: %s".formatted(rest()));
      }
      return null;
    }
    at = quoted.end();
    String plain = quoted.group(2);
    return plain == null ? unescaped(quoted.group(1)) : plain;
  }

  private static String unescaped(String escaped) throws FilterException {
    try {
      return escaped.translateEscapes();
    } catch (IllegalArgumentException e) {
      throw new FilterException(
          "\"%s\" has an unknown escape: write \\\\ for a backslash, or put it between backticks"
              .formatted(escaped));
    }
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

  private FilterException expected(String what) {
    return new FilterException("expected " + what + ", found " + rest());
  }

  private String rest() {
    if (at >= text.length()) {
      return "the end";
    }
    int end = Math.min(text.length(), at + MAX_SHOWN);
    return "\"" + text.substring(at, end) + (end < text.length() ? "…\"" : "\"");
  }
}
