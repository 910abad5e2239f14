package io.discovery.config;

import io.discovery.document.Value;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The values of the configuration files, by key, for a comparison with later values. They may be
 * secret: they are compared and never shown.
 */
public final class ConfigFileValues {
  private final SortedMap<String, String> byKey = new TreeMap<>();

  ConfigFileValues() {}

  /** Adds the value of a key in one file. Values of several files are combined. */
  void add(String key, Value value) {
    byKey.merge(key, shape(value), String::concat);
  }

  /** The value as text, independent of its position and of the order of its keys. */
  private static String shape(Value value) {
    return switch (value) {
      case Value.Null _ -> "null";
      case Value.Bool b -> Boolean.toString(b.value());
      case Value.Num n -> n.digits();
      case Value.Text t -> "\"" + t.text().replace("\"", "\\\"") + "\"";
      case Value.Arr list ->
          list.items().stream()
              .map(ConfigFileValues::shape)
              .collect(Collectors.joining(",", "[", "]"));
      case Value.Obj object ->
          object.members().entrySet().stream()
              .sorted(Map.Entry.comparingByKey())
              .map(each -> each.getKey() + ":" + shape(each.getValue().value()))
              .collect(Collectors.joining(",", "{", "}"));
    };
  }

  /** Keys whose values differ, and keys that only one of the two has. */
  public SortedSet<String> differingFrom(ConfigFileValues other) {
    SortedSet<String> differing = new TreeSet<>(byKey.keySet());
    differing.addAll(other.byKey.keySet());
    differing.removeIf(key -> Objects.equals(byKey.get(key), other.byKey.get(key)));
    return differing;
  }
}
