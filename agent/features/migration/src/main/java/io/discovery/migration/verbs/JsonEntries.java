package io.discovery.migration.verbs;

import io.discovery.command.JsonValues;
import io.discovery.document.Position;
import io.discovery.document.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds and compares entries in the JSON of the API. */
final class JsonEntries {
  static final Value EMPTY = new Value.Obj(Position.START, new LinkedHashMap<>());

  private JsonEntries() {}

  static Value text(String text) {
    return new Value.Text(Position.START, text);
  }

  static Value list(List<Value> items) {
    return new Value.Arr(Position.START, items);
  }

  /** The object with another member; null removes the member. */
  static Value with(Value object, String key, @Nullable Value value) {
    Map<String, Value> members = JsonValues.members(object);
    if (value == null) {
      members.remove(key);
    } else {
      members.put(key, value);
    }
    return object(members);
  }

  /**
   * Only these members of an object. At every depth the members are sorted, and those that are
   * null, empty, false or 0 are left out, because Consul's versions and ours differ in which of
   * them they write. Empty texts stay in the maps of users, where their keys count.
   */
  static Value only(Value object, String... keys) {
    Map<String, Value> members = JsonValues.members(object);
    members.keySet().retainAll(List.of(keys));
    return normal(object(members), "");
  }

  private static Value normal(Value value, String name) {
    if (value instanceof Value.Arr list) {
      return list(list.items().stream().map(each -> normal(each, "")).toList());
    }
    if (!(value instanceof Value.Obj)) {
      return value;
    }
    boolean keepsEmpty = name.endsWith("Meta") || name.equals("Weights");
    SortedMap<String, Value> members = new TreeMap<>();
    JsonValues.members(value).forEach((key, each) -> members.put(key, normal(each, key)));
    members.values().removeIf(each -> !keepsEmpty && isEmpty(each));
    return object(members);
  }

  private static boolean isEmpty(Value value) {
    return switch (value) {
      case Value.Null _ -> true;
      case Value.Bool flag -> !flag.value();
      case Value.Num number -> number.digits().equals("0");
      case Value.Text text -> text.text().isEmpty();
      case Value.Arr list -> list.items().isEmpty();
      case Value.Obj object -> object.members().isEmpty();
    };
  }

  /** Whether two results of {@link #only} are equal. */
  static boolean isSame(Value one, Value other) {
    return JsonValues.write(one).equals(JsonValues.write(other));
  }

  /** The objects of a list by the text of one member. */
  static Map<String, Value> by(String key, List<Value> objects) {
    Map<String, Value> found = new LinkedHashMap<>();
    objects.forEach(each -> found.put(JsonValues.text(each, key), each));
    return found;
  }

  private static Value object(Map<String, Value> members) {
    LinkedHashMap<String, Value.Member> all = new LinkedHashMap<>();
    members.forEach((key, each) -> all.put(key, new Value.Member(Position.START, each)));
    return new Value.Obj(Position.START, all);
  }
}
