package io.discovery.api.filter;

import io.discovery.api.json.Json;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains why the parser cannot go on. Most causes are the syntax of another language. */
final class SyntaxErrors {
  /** Number of characters of the remaining expression that an error repeats. */
  private static final int MAX_SHOWN = 20;

  /**
   * A mistake that is recognized by the text at which the parser has stopped.
   *
   * @param message {@code $0} stands for the matched text, {@code $1} for its first group
   */
  private record Mistake(Pattern pattern, String message) {
    Mistake(String pattern, String message) {
      this(Pattern.compile(pattern), message);
    }
  }

  private static final Mistake UPPER_CASE =
      new Mistake(
          "(?![a-z]+\\b)(?i:and|or|not|in|is|contains|matches|empty)\\b",
          "$0 has capital letters: write operators in lower case");

  private static final String COMPARISON =
      "an operator (==, !=, [not] in, [not] contains, [not] matches, is [not] empty)";

  /** What the grammar allows at a position. */
  enum Expected {
    OPERAND(
        "a selector or a value",
        new Mistake("'([^']*)'?", "$0 has single quotation marks: write \"$1\""),
        new Mistake("[“”„‘’«]([^“”‘’»]*).?", "$0 has typographic quotation marks: write \"$1\""),
        new Mistake("\\\\\"", "there is a backslash before a quotation mark: remove the backslash"),
        new Mistake("=", "there is one \"=\" too many: write \"==\" or \"!=\""),
        new Mistake("!", "\"!\" is not an operator: write \"not\""),
        new Mistake(
            "[\\[({]",
            "lists are not supported (found \"$0\"): write one comparison per value, and join them"
                + " with \"or\""),
        new Mistake("-?0[0-9]+(?![^\\s)])", "$0 has a leading zero: remove it, or write \"$0\""),
        new Mistake("[^\\s()]+", "$0 is neither a name nor a number: write \"$0\"")),
    OPERATOR(
        COMPARISON,
        new Mistake("=~|~=?|(?i:like)\\b", "\"$0\" is not an operator: write \"matches\""),
        new Mistake("!~", "\"$0\" is not an operator: write \"not matches\""),
        new Mistake("<>|(?i:ne)\\b", "\"$0\" is not an operator: write \"!=\""),
        new Mistake("=|(?i:eq|equals)\\b", "\"$0\" is not an operator: write \"==\""),
        new Mistake(
            "[<>]=?",
            "\"$0\" is not an operator: filters have no ranges, so test each value with \"==\" and"
                + " join the tests with \"or\""),
        UPPER_CASE),
    NEGATED_OPERATOR(
        "\"in\", \"contains\" or \"matches\"",
        new Mistake("==?", "\"not $0\" is not an operator: write \"!=\""),
        new Mistake("empty\\b", "\"not empty\" is not an operator: write \"is not empty\""),
        UPPER_CASE),
    EMPTY(
        "\"empty\"",
        UPPER_CASE,
        new Mistake(
            "(?i:nil|null)\\b",
            "filters cannot compare with $0: write `is empty` or `\"KEY\" not in MAP`"),
        new Mistake("[^\\s()]+", "\"is\" cannot be followed by $0: compare with \"==\" or \"!=\"")),
    KEY(
        "a key between quotation marks",
        new Mistake(
            "[0-9]+",
            "an index such as [$0] is not supported: write `\"VALUE\" in LIST`, or `LIST.FIELD =="
                + " \"VALUE\"` for a list of objects"),
        new Mistake("'([^']*)'?", "$0 has single quotation marks: write [\"$1\"]"),
        new Mistake("[^\\s\\]]+", "the key $0 has no quotation marks: write [\"$0\"]")),
    BRACKET("a closing bracket"),
    CONJUNCTION(
        "\"and\" or \"or\"",
        new Mistake("&&?|,", "\"$0\" is not an operator: write \"and\""),
        new Mistake("\\|\\|?", "\"$0\" is not an operator: write \"or\""),
        new Mistake("\\)", "a closing parenthesis has no opening one: remove it"),
        new Mistake("$", "a parenthesis is not closed: add \")\" at the end"),
        UPPER_CASE,
        new Mistake(
            "[^\\s()]+",
            "unexpected `$0` after a complete comparison: write \"and\" or \"or\" before it; if it"
                + " is part of the value, quote the whole value"));

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // The list and its elements are immutable.
    private final List<Mistake> mistakes;

    Expected(String words, Mistake... mistakes) {
      this.words = words;
      this.mistakes = List.of(mistakes);
    }
  }

  private SyntaxErrors() {}

  /**
   * @param rest the expression from the position at which the parser has stopped
   */
  static FilterException of(Expected expected, String rest) {
    for (Mistake mistake : expected.mistakes) {
      Matcher found = mistake.pattern().matcher(rest);
      if (found.lookingAt()) {
        StringBuilder message = new StringBuilder();
        found.appendReplacement(message, mistake.message());
        return new FilterException(message.toString());
      }
    }
    return new FilterException(
        rest.isEmpty()
            ? "the expression ends too early: add " + expected.words
            : "\"%s\" is unexpected: write %s before it"
                .formatted(Json.beginning(rest, MAX_SHOWN), expected.words));
  }
}
