package io.discovery.gossip;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.discovery.gossip.message.Limits;
import java.util.regex.Matcher;

/**
 * Compiles the regular expressions that select the receivers of an event or a query by their names
 * or tags. Any member may have sent the expression, so its cost is limited.
 */
public final class FilterExpression {
  /**
   * Limit of the length with all repetitions expanded, characters. {@link Pattern} expands them
   * before it matches anything, so {@code ((a{1000}){1000}){1000}} would take all memory of every
   * member that receives it.
   */
  private static final int MAX_EXPANDED = 1_000;

  /** Matches {@code {5}}, {@code {5,}} or {@code {2,5}}; the group is the last number. */
  private static final java.util.regex.Pattern REPETITION =
      java.util.regex.Pattern.compile("\\{(?:\\d{1,9},)?(\\d{1,9}),?\\}");

  private FilterExpression() {}

  /**
   * Compiles an expression. Matching takes time in proportion to the text. If a repeated part can
   * match the empty string, matching may also end with a {@link StackOverflowError}, because {@link
   * Pattern} recurses for each repetition.
   *
   * @throws PatternSyntaxException if the expression is invalid or exceeds a limit
   */
  public static Pattern compile(String expression) {
    if (expression.length() > Limits.QUERY_BYTES) {
      throw refused("it is longer than the limit of " + Limits.QUERY_BYTES + " bytes", expression);
    }
    if (expandedLength(expression) > MAX_EXPANDED) {
      throw refused("it has too many repetitions", expression);
    }
    return Pattern.compile(expression);
  }

  /**
   * Returns an upper bound of the expanded length: repeated groups are counted as if each were
   * nested in the next.
   */
  private static long expandedLength(String expression) {
    long single = expression.length();
    long groups = 1;
    Matcher repetition = REPETITION.matcher(expression);
    while (repetition.find() && groups <= MAX_EXPANDED) {
      long most = Math.max(1, Long.parseLong(repetition.group(1)));
      if (repetition.start() > 0 && ")}".indexOf(expression.charAt(repetition.start() - 1)) >= 0) {
        groups *= most;
      } else {
        single += most;
      }
    }
    return single * groups;
  }

  private static PatternSyntaxException refused(String why, String expression) {
    return new PatternSyntaxException(why + "; use a shorter expression", expression);
  }
}
