package io.discovery.localstate.parser;

import io.discovery.document.Durations;
import io.discovery.document.Keys;
import io.discovery.document.Value;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Translates the numbers that mean something else in a request than in a file. */
final class RequestValues {
  private RequestValues() {}

  /** The body of a service or a check with the values that a file would have. */
  static Value.Obj translate(Value.Obj body) {
    SequencedMap<String, Value.Member> members = new LinkedHashMap<>();
    body.members()
        .forEach((key, member) ->
            members.put(
                key, new Value.Member(member.keyAt(), translate(Keys.fold(key), member.value()))));
    return new Value.Obj(body.at(), members);
  }

  private static Value translate(String key, Value value) {
    return switch (key) {
      case "check" -> value instanceof Value.Obj check ? translate(check) : value;
      case "checks" ->
          value instanceof Value.Arr list
              ? new Value.Arr(
                  list.at(), list.items().stream().map(each -> translate("check", each)).toList())
              : value;
      // Go writes a time.Duration in nanoseconds. Smaller numbers stay seconds, as in files.
      case "interval", "timeout", "ttl", "deregistercriticalserviceafter" ->
          value instanceof Value.Num number && Durations.parse(number.plain()).isEmpty()
              ? new Value.Text(number.at(), number.plain() + "ns")
              : value;
      // Consul takes 0 for the default, which is failures_before_critical.
      case "failuresbeforewarning" -> value.isZero() ? new Value.Null(value.at()) : value;
      default -> value;
    };
  }
}
