package io.discovery.acceptance.secrets;

import io.discovery.acceptance.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * The ways in which a value with the marker, or an object or list around it, is written wrongly.
 */
final class Mistakes {
  private static final String MARKER = Canary.MARKER;

  /** A URL with a password and a token, which users also write where no URL belongs. */
  static final String URL = "ftp://user:" + MARKER + "@db.example.test/?token=" + MARKER;

  private static final List<Object> WRONG_VALUES =
      List.of(
          "check -p " + MARKER,
          "check\n-p " + MARKER,
          URL,
          Canary.NUMBER,
          List.of("-p", MARKER),
          Map.of("value", MARKER));

  private Mistakes() {}

  /** Copies of a document, each with one wrong value or one misspelt key. */
  static List<Object> of(Object document) {
    List<Object> copies = new ArrayList<>();
    if (document instanceof Map<?, ?> object) {
      object.forEach((key, value) -> copies.addAll(ofMember(object, key, value)));
    } else if (document instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        for (Object wrong : insteadOf(list.get(i))) {
          List<Object> copy = new ArrayList<>(list);
          copy.set(i, wrong);
          copies.add(copy);
        }
      }
    }
    return copies;
  }

  private static List<Object> ofMember(Map<?, ?> object, Object key, Object value) {
    List<Object> copies = new ArrayList<>();
    for (Object wrong : insteadOf(value)) {
      copies.add(with(object, key, wrong));
    }
    if (!copies.isEmpty()) {
      Map<Object, Object> misspelt = with(object, key + "x", value);
      misspelt.remove(key);
      copies.add(misspelt);
    }
    return copies;
  }

  private static List<Object> insteadOf(Object value) {
    List<Object> wrong = new ArrayList<>();
    if (value.toString().contains(MARKER)) {
      wrong.addAll(WRONG_VALUES);
      wrong.addAll(of(value));
    }
    return wrong;
  }

  /** A copy of an object with this member. */
  static Map<Object, Object> with(Map<?, ?> object, Object key, Object value) {
    Map<Object, Object> copy = new LinkedHashMap<>(object);
    copy.put(key, value);
    return copy;
  }

  /** Files, by name, in which the marker itself is a syntax error. */
  static Map<String, String> syntaxErrors() {
    return Map.of(
        "bare.json", MARKER,
        "string.json", '"' + MARKER + '"',
        "unquoted.json", "{\"check\": {\"body\": " + MARKER + "}}",
        "quote.json", "{\"check\": {\"body\": \"a\"," + MARKER + "\"}}",
        "alias.yaml", "check:\n  body: *" + MARKER,
        "tag.yaml", "check:\n  body: !" + MARKER,
        "handle.yaml", "check:\n  body: !" + MARKER + "!x",
        "bare.yaml", MARKER,
        "unquoted.hcl", "check {\n  body = " + MARKER + "\n}");
  }

  /** A value of {@link Json} as text. */
  static String json(Object value) {
    return switch (value) {
      case Map<?, ?> object ->
          object.entrySet().stream()
              .map(member -> json(member.getKey()) + ": " + json(member.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case List<?> list ->
          list.stream().map(Mistakes::json).collect(Collectors.joining(", ", "[", "]"));
      case String text ->
          '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
      default -> value.toString();
    };
  }
}
