package io.discovery.acceptance.differential;

import io.discovery.acceptance.differential.FilterSchema.FieldKind;
import io.discovery.acceptance.differential.FilterSchema.Selector;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Generates an expression by the grammar of go-bexpr; now and then with a mistake. */
record FilterExpressions(Case current, List<Selector> schema) {
  private static final int MAX_DEPTH = 3;
  private static final String NAME = "[a-zA-Z][a-zA-Z0-9_]*";

  /** What is a value without quotation marks: a selector or a number. */
  private static final String BARE = NAME + "(\\." + NAME + ")*|-?(0|[1-9][0-9]*)(\\.[0-9]+)?";

  private static final List<String> PATTERNS =
      List.of(
          "^w",
          "b$",
          "(?i)^WEB",
          ".",
          "^$",
          "",
          "\\d+",
          "^[a-d]{2,}",
          "a|b",
          "\\.",
          "^\\pL+$",
          "[[:digit:]]\\z",
          "(?s)slow.answer",
          "(?m)^answer",
          "\\bweb\\b",
          "\\Q.\\E",
          "(?P<n>e)+?",
          "[^\\x00-\\x7f]",
          "^.{4}$",
          "*",
          "[",
          "(",
          "a{2,1}",
          "(?=a)",
          "\\1",
          "\\h",
          "a**");

  private static final List<String> MISTAKES =
      List.of(
          "%s = web",
          "%s === web",
          "%s == 'web'",
          "%s > 1",
          "%s =~ web",
          "%s == web-1",
          "%s ==",
          "%s",
          "%s == 10.0.0.1",
          "%s == 080",
          "%s == \"web",
          "%s == `web",
          "%s == a b",
          "%s in [\"a\"]",
          "\"%s\" == web",
          "web == %s",
          "%s in \"web\"",
          "%s is nil",
          "%s IN a",
          "%s == \"\\d\"",
          "%s == \"a\\\"b\"",
          "%s[0] == a",
          "%s.0 == a",
          "%s[a] == a",
          "%s[\"a\" == a",
          "%s. == a",
          "(%s == a",
          "%s == a)",
          "!%s == a",
          "%s == a && a == a",
          "%s == a AND a == a",
          "%s == a and",
          "%s not == a",
          "any %s as x { x == a }",
          "()",
          " ",
          "%s == 1e3",
          "%s == .5",
          "%s == +1",
          "%s == é",
          "%s == \"\\ud800\"",
          "%s == \"\\400\"",
          "%s == \"\\s\"");

  String generate() {
    return optionalSpace() + expression(0) + optionalSpace();
  }

  private String expression(int depth) {
    int choice = depth == MAX_DEPTH ? 0 : current.random().nextInt(depth == 0 ? 8 : 16);
    return switch (choice) {
      case 1 -> expression(depth + 1) + keyword("and") + expression(depth + 1);
      case 2, 3 -> expression(depth + 1) + keyword("or") + expression(depth + 1);
      case 4 -> "not" + space() + expression(depth + 1);
      case 5 -> parentheses(depth);
      default -> comparison();
    };
  }

  private String parentheses(int depth) {
    String group = "(" + optionalSpace() + expression(depth + 1) + optionalSpace() + ")";
    if (current.chance(3)) {
      current.trait("no space after not");
      return "not" + group;
    }
    return group;
  }

  private String comparison() {
    Selector selector = current.oneOf(schema);
    if (!selector.inConsul() && current.chance(80)) {
      selector = current.oneOf(schema);
    }
    if (!selector.inConsul()) {
      current.trait("selector that 1.8.7 lacks");
    }
    if (List.of("Proxy", "Connect").contains(selector.path().getFirst())) {
      current.trait("selector of the service mesh");
    }
    String name = written(selector);
    if (current.chance(4)) {
      String mistake = current.oneOf(MISTAKES);
      current.trait(mistake.replace("%s", "X"));
      return mistake.replace("%s", name);
    }
    FieldKind kind =
        current.chance(4) ? current.oneOf(List.of(FieldKind.values())) : selector.kind();
    return switch (kind) {
      case TEXT ->
          switch (current.random().nextInt(4)) {
            case 0 -> membership(name, value(selector));
            case 1 -> match(name, selector);
            default -> equality(name, value(selector));
          };
      case NUMBER, FLAG, STRUCT -> equality(name, value(selector));
      case TEXTS -> current.chance(75) ? membership(name, value(selector)) : emptiness(name);
      case STRUCTS -> emptiness(name);
    };
  }

  private String equality(String selector, String value) {
    return selector + optionalSpace() + current.oneOf("==", "!=") + optionalSpace() + value;
  }

  private String membership(String selector, String value) {
    return current.chance(50)
        ? value + negatable("in") + selector
        : selector + negatable("contains") + value;
  }

  private String match(String name, Selector selector) {
    String operator = negatable("matches");
    if (selector.hasKey() && !operator.contains("not")) {
      current.trait("matches on a key of a map");
    }
    return name
        + operator
        + (current.chance(70) ? quoted(current.oneOf(PATTERNS)) : value(selector));
  }

  private String emptiness(String selector) {
    return selector + keyword("is") + (current.chance(50) ? "not" + space() : "") + "empty";
  }

  private String written(Selector selector) {
    StringBuilder text = new StringBuilder();
    for (String each : selector.path()) {
      boolean key = each.startsWith(FilterSchema.KEY);
      String name = key ? each.substring(1) : each;
      if (!key && current.chance(1)) {
        name = current.oneOf(name.toLowerCase(Locale.ROOT), name + "x", name + ".Unheard");
      }
      if (text.isEmpty()) {
        text.append(name);
      } else if (!name.matches(NAME) || current.chance(key ? 30 : 3)) {
        text.append('[').append(optionalSpace()).append(quoted(name));
        text.append(optionalSpace()).append(']');
      } else {
        text.append('.').append(name);
      }
    }
    return text.toString();
  }

  private String value(Selector selector) {
    String value = current.oneOf((current.chance(4) ? current.oneOf(schema) : selector).values());
    if (selector.kind() == FieldKind.NUMBER && current.chance(15)) {
      value = current.oneOf("0x50", "0X1bb", "010", "0o120", "0b1000", "+80", "8_0", "0_10", "-0");
    } else if (selector.kind() == FieldKind.NUMBER && current.chance(5)) {
      value = current.oneOf("80.0", "_80", "8__0", "0x", " 80", "9223372036854775808", "080");
      current.trait("number " + value);
    }
    return value.matches(BARE) && current.chance(50) ? value : quoted(value);
  }

  private String quoted(String value) {
    if (current.chance(25)) {
      return '`' + value + '`';
    }
    StringBuilder text = new StringBuilder("\"");
    boolean escapesAll = current.chance(5);
    for (int i = 0; i < value.length(); i++) {
      char each = value.charAt(i);
      if (escapesAll || each == '"') {
        text.append(escaped(each));
      } else {
        text.append(each == '\\' ? "\\\\" : each == '\n' ? "\\n" : String.valueOf(each));
      }
    }
    return text.append('"').toString();
  }

  private String escaped(char character) {
    byte[] bytes = String.valueOf(character).getBytes(StandardCharsets.UTF_8);
    return switch (current.random().nextInt(4)) {
      case 0 -> HexFormat.of().withPrefix("\\x").formatHex(bytes);
      case 1 -> "\\U%08X".formatted((int) character);
      case 2 -> bytes.length == 1 ? "\\%03o".formatted(bytes[0]) : String.valueOf(character);
      default -> "\\" + "u%04x".formatted((int) character);
    };
  }

  private String negatable(String operator) {
    return (current.chance(35) ? space() + "not" : "") + keyword(operator);
  }

  private String keyword(String word) {
    return space() + word + space();
  }

  private String space() {
    return current.chance(95) ? " " : current.oneOf("  ", "\t", "\n", "\r\n ");
  }

  private String optionalSpace() {
    return current.chance(50) ? "" : space();
  }
}
