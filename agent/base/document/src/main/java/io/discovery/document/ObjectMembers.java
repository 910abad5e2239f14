package io.discovery.document;

import io.discovery.document.secret.Secret;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The members of one object by folded key, and the keys that were read. Used by one thread. */
final class ObjectMembers {
  /** Maximum number of valid keys listed in a message: one or two lines. */
  private static final int MAX_KEYS_NAMED = 12;

  private final Value.Obj object;
  private final String path;
  private final Problems problems;
  private final boolean unwraps;
  private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
  private final SequencedMap<String, String> known = new LinkedHashMap<>();
  private final Set<String> plain = new HashSet<>();
  private final Set<String> secret = new HashSet<>();

  private record Entry(String name, Value.Member member) {
    int line() {
      return member.keyAt().line();
    }

    boolean absent() {
      return member.value() instanceof Value.Null;
    }

    /** Clients send every spelling that they know, with an empty value for the unused ones. */
    boolean empty() {
      return absent()
          || (member.value() instanceof Value.Text text && text.text().isEmpty())
          || (member.value() instanceof Value.Arr list && list.items().isEmpty());
    }
  }

  /**
   * @param unwraps whether a list with one entry may stand for a single value
   */
  ObjectMembers(Value.Obj object, String path, Problems problems, boolean unwraps) {
    this.object = object;
    this.path = path;
    this.problems = problems;
    this.unwraps = unwraps;
    object
        .members()
        .forEach((name, member) ->
            enter(Keys.fold(name), new Entry(name, member), "is the same key as "));
  }

  /** Refuses a second entry for the key if the two contradict each other. */
  private void enter(String folded, Entry given, String conflict) {
    Entry first = entries.get(folded);
    if (first == null || first.absent() || (first.empty() && !given.empty())) {
      entries.put(folded, given);
    } else if (!given.empty()
        && !ValueJson.canonical(given.member().value())
            .equals(ValueJson.canonical(first.member().value()))) {
      problems.add(
          given.member().keyAt(),
          pathOf(DisplayText.printable(given.name())),
          "",
          conflict + DisplayText.printable(first.name()) + " in line " + first.line(),
          "keep one of the two");
    }
  }

  boolean unwraps() {
    return unwraps;
  }

  String path() {
    return path;
  }

  String pathOf(String key) {
    if (path.isEmpty() || key.isEmpty()) {
      return path + key;
    }
    return path + "." + key;
  }

  void alias(String key, String[] others) {
    String folded = Keys.fold(key);
    for (String other : others) {
      String otherFolded = Keys.fold(other);
      known.put(otherFolded, other);
      Entry given = entries.get(otherFolded);
      if (given != null) {
        enter(folded, given, "means the same as ");
      }
    }
  }

  void known(Collection<String> keys) {
    for (String key : keys) {
      known.putIfAbsent(Keys.fold(key), key);
    }
  }

  @Nullable Value get(String key) {
    return get(key, Keys.fold(key));
  }

  private @Nullable Value get(String key, String folded) {
    known.putIfAbsent(folded, key);
    Entry entry = entries.get(folded);
    return entry == null || entry.absent() ? null : entry.member().value();
  }

  /** Like {@link #get}, for a key that takes no list. From now on it has the unwrapped value. */
  @Nullable Value single(String key) {
    return single(key, Keys.fold(key));
  }

  private @Nullable Value single(String key, String folded) {
    Entry entry = unwraps ? entries.get(folded) : null;
    if (entry != null && entry.member().value() instanceof Value.Arr list) {
      Value.Member unwrapped = new Value.Member(entry.member().keyAt(), single(list));
      entries.put(folded, new Entry(entry.name(), unwrapped));
    }
    return get(key, folded);
  }

  /** The value for a place that takes no list. */
  Value single(Value value) {
    return unwraps && value instanceof Value.Arr list && list.items().size() == 1
        ? single(list.items().getFirst())
        : value;
  }

  /** The entries of a list that takes no further lists. */
  List<Value> singles(Value.Arr list) {
    return unwraps ? list.items().stream().map(this::single).toList() : list.items();
  }

  /** Like {@link #single(String)}; problems may then quote the value, unless the key is secret. */
  @Nullable Value plain(String key) {
    String folded = Keys.fold(key);
    plain.add(folded);
    return single(key, folded);
  }

  void markPlain(String key) {
    plain.add(Keys.fold(key));
  }

  void markSecret(String key) {
    secret.add(Keys.fold(key));
  }

  boolean isSecret(String key) {
    return secret.contains(Keys.fold(key));
  }

  /** Where the key's value begins; for an empty or absent key, where the object does. */
  Position positionOf(String key) {
    Value value = key.isEmpty() ? null : get(key);
    return value == null ? object.at() : value.at();
  }

  /** The key's value as a problem may show it; empty if it may not, or if there is none. */
  String quote(String key) {
    Value value = key.isEmpty() ? null : get(key);
    return value == null ? "" : quote(key, value);
  }

  private String quote(String key, Value value) {
    boolean isPlain = plain.contains(Keys.fold(key)) && !isSecret(key);
    return isPlain ? DisplayText.value(value) : DisplayText.withoutContent(value);
  }

  /**
   * Refuses a value of the wrong type.
   *
   * @param place of the value inside the key's value, such as {@code [0]}; empty for the whole
   */
  void mistyped(String key, String place, Value value, String wanted, String remedy) {
    String reason = "is " + DisplayText.sort(value) + ", not " + wanted;
    problems.add(value.at(), pathOf(key + place), quote(key, value), reason, remedy);
  }

  /** Refuses the keys that were not read, or adds notices for them. */
  void finish(boolean strict) {
    object.members().forEach((name, member) -> unknown(name, member, strict));
  }

  private void unknown(String name, Value.Member member, boolean strict) {
    if (known.containsKey(Keys.fold(name))) {
      return;
    }
    String shown = pathOf(member.suspectKey() ? Secret.HIDDEN : DisplayText.printable(name));
    if (!strict) {
      problems.notice(member.keyAt(), shown, "", "unknown key, ignored", "");
      return;
    }
    String nearest = Keys.nearest(name, known.values());
    String remedy =
        nearest == null
            ? "remove it; the valid keys here are " + abbreviate(known.values())
            : "did you mean " + nearest + "?";
    int dot = name.indexOf('.');
    if (!member.suspectKey() && dot > 0 && known.containsKey(Keys.fold(name.substring(0, dot)))) {
      // The manual and the messages show nested keys with dots.
      remedy =
          "write \"%s\" inside an object \"%s\""
              .formatted(
                  DisplayText.printable(name.substring(dot + 1)),
                  DisplayText.printable(name.substring(0, dot)));
    }
    if (member.suspectKey()) {
      remedy =
          "this may be part of a value: look for a colon without a space after it, or a comma in an"
              + " unquoted value; if it really is a key, "
              + remedy;
    }
    problems.add(member.keyAt(), shown, "", "unknown key", remedy);
  }

  private static String abbreviate(Collection<String> keys) {
    String named = String.join(", ", keys.stream().limit(MAX_KEYS_NAMED).toList());
    return keys.size() > MAX_KEYS_NAMED ? named + " …" : named;
  }
}
