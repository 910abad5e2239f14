package io.discovery.document;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
  }

  ObjectMembers(Value.Obj object, String path, Problems problems) {
    this.object = object;
    this.path = path;
    this.problems = problems;
    object.members().forEach(this::enter);
  }

  private void enter(String name, Value.Member member) {
    Entry first = entries.putIfAbsent(Keys.fold(name), new Entry(name, member));
    if (first != null) {
      refuseSecond(name, member, "the same key as ", first);
    }
  }

  private void refuseSecond(String name, Value.Member member, String what, Entry first) {
    problems.add(
        member.keyAt(),
        pathOf(DisplayText.printable(name)),
        "",
        what + DisplayText.printable(first.name()) + " in line " + first.line(),
        "keep one of the two");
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
      if (given == null || given.absent()) {
        continue;
      }
      Entry first = entries.get(folded);
      if (first == null || first.absent()) {
        entries.put(folded, given);
      } else {
        refuseSecond(given.name(), given.member(), "means the same as ", first);
      }
    }
  }

  void known(Collection<String> keys) {
    for (String key : keys) {
      known.putIfAbsent(Keys.fold(key), key);
    }
  }

  @Nullable Value get(String key) {
    String folded = Keys.fold(key);
    known.putIfAbsent(folded, key);
    Entry entry = entries.get(folded);
    return entry == null || entry.absent() ? null : entry.member().value();
  }

  /** Like {@link #get}; problems may then quote the value, unless the key is secret. */
  @Nullable Value plain(String key) {
    Value value = get(key);
    if (value != null) {
      plain.add(Keys.fold(key));
    }
    return value;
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
    String shown = pathOf(DisplayText.printable(name));
    if (!strict) {
      problems.notice(member.keyAt(), shown, "", "unknown key, ignored", "");
      return;
    }
    String nearest = Keys.nearest(name, known.values());
    String remedy =
        nearest == null
            ? "remove it; the valid keys here are " + abbreviate(known.values())
            : "did you mean " + nearest + "?";
    problems.add(member.keyAt(), shown, "", "unknown key", remedy);
  }

  private static String abbreviate(Collection<String> keys) {
    StringBuilder text = new StringBuilder();
    int named = 0;
    for (String key : keys) {
      if (named == MAX_KEYS_NAMED) {
        return text.append(" …").toString();
      }
      text.append(named++ == 0 ? "" : ", ").append(key);
    }
    return text.toString();
  }
}
