package io.discovery.templates;

import io.discovery.document.DataDocuments;
import io.discovery.document.DocumentException;
import io.discovery.document.Value;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Turns keys into texts, or into the maps and lists of their documents. */
final class KeyValues {
  /** What a value that is kept in memory counts as, so that a rendering has few enough of them. */
  static final int VALUE_STEPS = 40;

  private static final int MAX_DEPTH = 32;

  private KeyValues() {}

  /**
   * The value of one key.
   *
   * @param key with its name for messages
   * @param steps counts the work
   * @throws Rendering.Stuck if it is not valid in the syntax
   */
  static Object of(Source.Key key, Source.Syntax syntax, LongConsumer steps) {
    KeyText text = new KeyText(key);
    if (syntax == Source.Syntax.TEXT) {
      return text;
    }
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    steps.accept(bytes.length);
    try {
      return plain(
          syntax == Source.Syntax.JSON
              ? DataDocuments.json("", bytes)
              : DataDocuments.yaml("", bytes),
          steps);
    } catch (DocumentException e) {
      // The parser's message quotes the value, and every reader of the catalog gets this one.
      throw new Rendering.Stuck(
          "the value of the key %s is not valid %s in line %d; correct the value"
              .formatted(key.key(), syntax, e.problem().at().line()));
    }
  }

  private static Object plain(Value value, LongConsumer steps) {
    steps.accept(VALUE_STEPS);
    return switch (value) {
      case Value.Null _ -> "";
      case Value.Bool it -> it.value();
      case Value.Num it -> it.digits();
      case Value.Text it -> it.text();
      case Value.Arr it -> it.items().stream().map(item -> plain(item, steps)).toList();
      case Value.Obj it -> {
        Map<String, Object> members = new LinkedHashMap<>();
        it.members().forEach((name, member) -> members.put(name, plain(member.value(), steps)));
        yield members;
      }
    };
  }

  /** Nests values by the slashes in their keys. A folder hides a key with the same name. */
  static Map<String, Object> tree(Map<String, Object> values, int depth) {
    Map<String, Object> tree = new TreeMap<>();
    Map<String, Map<String, Object>> folders = new TreeMap<>();
    values.forEach((key, value) -> {
      String[] parts = key.split("/", 2);
      if (parts.length == 2 && depth < MAX_DEPTH) {
        folders.computeIfAbsent(parts[0], _ -> new TreeMap<>()).put(parts[1], value);
      } else if (!key.isEmpty()) {
        tree.put(key, value);
      }
    });
    folders.forEach((name, inner) -> tree.put(name, tree(inner, depth + 1)));
    return tree;
  }
}
