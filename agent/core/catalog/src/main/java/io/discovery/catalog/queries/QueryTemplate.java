package io.discovery.catalog.queries;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * Makes one query answer all names with a prefix. The texts of its {@link QuerySelection} may
 * contain {@code ${name.full}}, {@code ${name.prefix}}, {@code ${name.suffix}}, {@code
 * ${agent.segment}} and {@code ${match(N)}}; a second dollar sign escapes them.
 *
 * @param enabled false for a query that is no template; the other components have no effect then
 * @param regexp in the syntax of RE2; its groups in the requested name are {@code match(N)}
 * @param removeEmptyTags whether tags that are empty after interpolation are left out
 */
public record QueryTemplate(boolean enabled, String regexp, boolean removeEmptyTags) {
  /** That of a query that is no template. */
  public static final QueryTemplate NONE = new QueryTemplate(false, "", false);

  /** Consul's name of the only type of template. */
  public static final String TYPE = "name_prefix_match";

  /** Most characters of an expression with its counted repetitions written out, as RE2 does. */
  private static final int MAX_EXPANDED = 4096;

  private static final String MATCH = "match";

  /** More digits are no number of a group or of repetitions, and might not fit into an int. */
  private static final int MAX_DIGITS = 9;

  /** A text that cannot be interpolated, or an invalid expression. */
  public static final class Invalid extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final boolean syntax;

    Invalid(boolean syntax, String why) {
      super(why);
      this.syntax = syntax;
    }

    /** Whether the text cannot be parsed, as opposed to naming something unknown. */
    public boolean isSyntax() {
      return syntax;
    }
  }

  /** The values for one requested name. */
  public record Variables(String prefix, String asked, List<String> groups) {
    /**
     * Replaces the variables in a text.
     *
     * @throws Invalid for every name or for none
     */
    public String interpolate(String text) {
      StringBuilder out = new StringBuilder();
      int at = 0;
      while (at < text.length()) {
        if (text.startsWith("$${", at)) {
          out.append("${");
          at += "$${".length();
        } else if (text.startsWith("${", at)) {
          int end = text.indexOf('}', at);
          if (end < 0) {
            throw new Invalid(true, "parse error: } is missing");
          }
          out.append(value(text.substring(at + 2, end).strip()));
          at = end + 1;
        } else {
          out.append(text.charAt(at++));
        }
      }
      return out.toString();
    }

    private String value(String expression) {
      return switch (expression) {
        case "" -> throw new Invalid(true, "parse error: a variable is missing");
        case "name.full" -> asked;
        case "name.prefix" -> prefix;
        case "name.suffix" -> asked.substring(Math.min(prefix.length(), asked.length()));
        // Network segments exist only in Consul Enterprise.
        case "agent.segment" -> "";
        default -> call(expression);
      };
    }

    private String call(String expression) {
      int open = expression.indexOf('(');
      if (open < 0 || !expression.endsWith(")")) {
        throw new Invalid(false, "unknown variable accessed: " + expression);
      }
      String function = expression.substring(0, open).strip();
      if (!function.equals(MATCH)) {
        throw new Invalid(false, "unknown function called: " + function);
      }
      int group = number(expression.substring(open + 1, expression.length() - 1).strip());
      if (group < 0) {
        throw new Invalid(false, "match() needs the number of a capture group, as in match(1)");
      }
      return group < groups.size() ? groups.get(group) : "";
    }
  }

  /**
   * The variables for a name that begins with the prefix.
   *
   * @throws Invalid if the regular expression is
   */
  public Variables variables(String prefix, String asked) {
    List<String> groups = new ArrayList<>();
    if (!regexp.isEmpty()) {
      Matcher matcher = compiled().matcher(asked);
      if (matcher.find()) {
        for (int i = 0; i <= matcher.groupCount(); i++) {
          groups.add(Objects.requireNonNullElse(matcher.group(i), ""));
        }
      }
    }
    return new Variables(prefix, asked, groups);
  }

  private Pattern compiled() {
    if (expandsTooFar()) {
      throw new Invalid(
          true,
          "the regular expression exceeds "
              + MAX_EXPANDED
              + " characters once repetitions are expanded");
    }
    try {
      return Pattern.compile(regexp);
    } catch (PatternSyntaxException e) {
      throw new Invalid(true, String.valueOf(e.getMessage()));
    }
  }

  /** Nested repetitions multiply: {@code ((a{999}){999}){999}} would take all memory. */
  private boolean expandsTooFar() {
    Deque<Long> groupStarts = new ArrayDeque<>();
    long size = 0;
    long last = 0;
    int at = 0;
    while (at < regexp.length() && size <= MAX_EXPANDED) {
      char c = regexp.charAt(at);
      int times = c == '{' ? repetitions(at) : -1;
      if (times >= 0) {
        size += last * times;
        last += last * times;
        at = regexp.indexOf('}', at) + 1;
        continue;
      }
      int flags = endOfFlags(at);
      if (flags > at) {
        at = flags;
        continue;
      }
      int end = endOfToken(at);
      size += regexp.startsWith("\\Q", at) ? Math.max(1, end - at - "\\Q\\E".length()) : 1;
      if (c == '(') {
        groupStarts.push(size);
      }
      if (c == ')' && !groupStarts.isEmpty()) {
        last = size - groupStarts.pop() + 1;
      } else if ("*+?".indexOf(c) < 0 && !regexp.startsWith("\\Q\\E", at)) {
        last = 1;
      }
      at = end;
    }
    return size > MAX_EXPANDED;
  }

  /** The end of flags such as {@code (?i)}, after which the previous operand can be repeated. */
  private int endOfFlags(int from) {
    if (!regexp.startsWith("(?", from)) {
      return from;
    }
    int at = from + 2;
    while (at < regexp.length() && "imsU-".indexOf(regexp.charAt(at)) >= 0) {
      at++;
    }
    return regexp.startsWith(")", at) ? at + 1 : from;
  }

  /** Skips escapes, quotations and classes, whose parentheses are no groups. */
  private int endOfToken(int from) {
    if (regexp.startsWith("\\Q", from)) {
      int end = regexp.indexOf("\\E", from);
      return end < 0 ? regexp.length() : end + 2;
    }
    if (regexp.startsWith("\\x{", from)) {
      int end = regexp.indexOf('}', from);
      return end < 0 ? regexp.length() : end + 1;
    }
    if (regexp.charAt(from) != '[') {
      return from + (regexp.charAt(from) == '\\' ? 2 : 1);
    }
    int at = from + (regexp.startsWith("[^", from) ? 2 : 1);
    int first = at;
    while (at < regexp.length() && (at == first || regexp.charAt(at) != ']')) {
      int named = regexp.startsWith("[:", at) ? regexp.indexOf(":]", at) : -1;
      at = named >= 0 ? named + 2 : at + (regexp.charAt(at) == '\\' ? 2 : 1);
    }
    return at + 1;
  }

  /** The higher bound of the counted repetition at this position; -1 if there is none. */
  private int repetitions(int open) {
    int close = regexp.indexOf('}', open);
    String bounds = close < 0 ? "" : regexp.substring(open + 1, close);
    int comma = bounds.indexOf(',');
    int least = number(comma < 0 ? bounds : bounds.substring(0, comma));
    String rest = comma < 0 ? "" : bounds.substring(comma + 1);
    return least < 0 || rest.isEmpty() ? least : number(rest);
  }

  /** -1 if the text is no small whole number. */
  private static int number(String text) {
    boolean digits = text.chars().allMatch(c -> c >= '0' && c <= '9');
    return digits && !text.isEmpty() && text.length() <= MAX_DIGITS ? Integer.parseInt(text) : -1;
  }
}
