package io.discovery.migration.verbs;

import io.discovery.api.json.Json;
import io.discovery.document.DocumentException;
import io.discovery.document.Durations;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * JSON that is copied with all its members, in a form that can be compared. At every depth the
 * members are sorted, and those that are null, empty, false or 0 are left out, because Consul's
 * versions and ours differ in which of them they write.
 */
final class Normalized {
  private Normalized() {}

  /**
   * Returns null if no member remains.
   *
   * @param durations members that the API writes as text, and a snapshot in nanoseconds
   */
  static Json.@Nullable Raw of(Json.@Nullable Raw json, String... durations) {
    if (json == null) {
      return null;
    }
    try {
      byte[] text = json.text().getBytes(StandardCharsets.UTF_8);
      Value value =
          pruned(JsonDocument.read("response", text, text.length), "", List.of(durations));
      return isEmpty(value) ? null : new Json.Raw(ValueJson.canonical(value));
    } catch (DocumentException e) {
      // The agent refuses it with the reason.
      return json;
    }
  }

  private static Value pruned(Value value, String name, List<String> durations) {
    if (value instanceof Value.Arr list) {
      return new Value.Arr(
          list.at(), list.items().stream().map(each -> pruned(each, "", List.of())).toList());
    }
    if (!(value instanceof Value.Obj object)) {
      return value;
    }
    SequencedMap<String, Value.Member> members = new LinkedHashMap<>();
    for (var each : object.members().entrySet()) {
      String key = each.getKey();
      Value member = pruned(each.getValue().value(), key, List.of());
      member = durations.contains(key) && member instanceof Value.Text text ? nanos(text) : member;
      // Empty texts stay in the maps of users, where their keys count.
      if (name.endsWith("Meta") || !isEmpty(member)) {
        members.put(key, new Value.Member(object.at(), member));
      }
    }
    return new Value.Obj(object.at(), members);
  }

  /** What is no duration stays, so that the agent refuses it with the reason. */
  private static Value nanos(Value.Text text) {
    return Durations.parse(text.text())
        .<Value>map(time -> new Value.Num(text.at(), Long.toString(time.toNanos())))
        .orElse(text);
  }

  private static boolean isEmpty(Value value) {
    return List.of("null", "false", "0", "\"\"", "[]", "{}").contains(ValueJson.canonical(value));
  }
}
