package io.discovery.cli.acl;

import io.discovery.command.ApiClient;
import io.discovery.command.JsonValues;
import io.discovery.document.Position;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Builds the JSON object of an ACL request. */
final class AclBody {
  private final SequencedMap<String, Value.Member> members = new LinkedHashMap<>();

  /** Begins with the members of an object that was read from the agent. */
  static AclBody copyOf(Value existing) {
    AclBody body = new AclBody();
    JsonValues.members(existing).forEach(body::set);
    return body;
  }

  AclBody set(String key, Value value) {
    members.put(key, new Value.Member(Position.START, value));
    return this;
  }

  /** Sets a string; null, the value of an option that is not given, changes nothing. */
  AclBody text(String key, @Nullable String text) {
    return text == null ? this : set(key, new Value.Text(Position.START, text));
  }

  AclBody texts(String key, List<String> texts) {
    return list(
        key, texts.stream().<Value>map(each -> new Value.Text(Position.START, each)).toList());
  }

  /**
   * Sets a list of links or identities.
   *
   * @param merge whether to keep the present entries, except service identities that are given
   *     again
   */
  void links(String key, List<Value> given, boolean merge) {
    List<Value> all =
        new ArrayList<>(merge ? JsonValues.items(JsonValues.member(value(), key)) : List.of());
    for (Value each : given) {
      String service = JsonValues.text(each, "ServiceName");
      all.removeIf(
          old -> !service.isEmpty() && service.equals(JsonValues.text(old, "ServiceName")));
    }
    all.addAll(given);
    list(key, all);
  }

  private AclBody list(String key, List<Value> items) {
    return set(key, new Value.Arr(Position.START, items));
  }

  Value value() {
    return new Value.Obj(Position.START, members);
  }

  /** Sends the object and returns the response. */
  Value put(ApiClient client, String path) {
    return client.put(path, JsonValues.write(value())).json();
  }
}
