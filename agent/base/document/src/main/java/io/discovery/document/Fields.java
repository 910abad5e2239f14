package io.discovery.document;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the members of one object by type. A value of the wrong type adds a {@link Problem} and
 * counts as absent, so one pass finds all mistakes. {@link #finish} reports the keys that were not
 * read. Case and underscores in keys are ignored. {@code null} counts as absent.
 *
 * <p>A problem quotes a value only if an accessor of this class has read it as a plain value: not
 * what {@link SecretFields} reads, and not a value that nothing has read.
 *
 * <p>Every accessor takes the key in the spelling for messages. Used by one thread.
 */
public final class Fields {
  /**
   * Maximum number of entries in a list or map. It limits the memory that one small file can use.
   */
  public static final int MAX_ENTRIES = 1024;

  private static final int HIGHEST_PORT = 65_535;

  private static final String DURATION_REMEDY =
      "write 10s, 1m30s, 500ms or a bare number of seconds, at most ten years";

  private static final String OBJECT_REMEDY = "write an object, with its keys between { and }";
  private static final String QUOTE_REMEDY = "write it in double quotes";

  private final Value.Obj object;
  private final ObjectMembers members;
  private final Problems problems;
  private final List<Fields> children = new ArrayList<>();

  private Fields(Value.Obj object, String path, Problems problems, boolean unwraps) {
    this.object = object;
    this.members = new ObjectMembers(object, path, problems, unwraps);
    this.problems = problems;
  }

  /** Reads the top level of a document. */
  public static Fields of(Value.Obj object, Problems problems) {
    return of(object, "", problems);
  }

  /**
   * Reads the top level of a configuration or definition file. As in Consul, a list with one entry
   * may stand for a single value or object there: converters from HCL write blocks so.
   */
  public static Fields ofFile(Value.Obj object, Problems problems) {
    return new Fields(object, "", problems, /* unwraps= */ true);
  }

  /** Reads an object at {@code path} of its document. */
  public static Fields of(Value.Obj object, String path, Problems problems) {
    return new Fields(object, path, problems, /* unwraps= */ false);
  }

  /** Where the object begins. */
  public Position at() {
    return object.at();
  }

  /** The key's path from the top of the document, such as {@code service.checks[0].interval}. */
  public String pathOf(String key) {
    return members.pathOf(key);
  }

  /** Path of the object itself; empty at the top. */
  public String path() {
    return members.path();
  }

  public Problems problems() {
    return problems;
  }

  /** Accepts {@code others} as aliases of {@code key}; they must not contradict it. */
  public Fields alias(String key, String... others) {
    members.alias(key, others);
    return this;
  }

  /** Accepts these keys without reading them. */
  public Fields known(Collection<String> keys) {
    members.known(keys);
    return this;
  }

  /** Whether the key is present and not {@code null}. */
  public boolean has(String key) {
    return raw(key) != null;
  }

  /** Whether the key is present, even if it is {@code null}. */
  public boolean mentions(String key) {
    return object.members().keySet().stream().map(Keys::fold).anyMatch(Keys.fold(key)::equals);
  }

  /** The value of the key, or null. */
  public @Nullable Value raw(String key) {
    return members.get(key);
  }

  /**
   * Adds a problem with the key's value, or with the object if the key is absent. An empty key
   * means the object itself.
   */
  public void refuse(String key, String reason, String remedy) {
    refuse(Problem.Kind.OTHER, key, reason, remedy);
  }

  /** The same for a problem that a caller tells from others. */
  public void refuse(Problem.Kind kind, String key, String reason, String remedy) {
    problems.add(
        new Problem(
            problems.source(),
            members.positionOf(key),
            pathOf(key),
            members.quote(key),
            reason,
            remedy,
            kind));
  }

  /** Adds a notice about the key's value, which does not refuse the document. */
  public void notice(String key, String reason, String remedy) {
    problems.notice(members.positionOf(key), pathOf(key), members.quote(key), reason, remedy);
  }

  /** Adds a notice that the key's value is ignored, which does no harm. */
  public void noticeHarmless(String key, String reason) {
    notice(key, reason, "no change is needed");
  }

  /** Keeps the key's value, and the values inside it, out of all problems. */
  Fields secret(String key) {
    members.markSecret(key);
    return this;
  }

  private void mistyped(String key, Value value, String wanted, String remedy) {
    members.mistyped(key, "", value, wanted, remedy);
  }

  /** A string, or the fallback if it is absent or refused. */
  public String text(String key, String fallback) {
    return switch (members.plain(key)) {
      case null -> fallback;
      case Value.Text text -> text.text();
      case Value other -> {
        mistyped(key, other, "a string", QUOTE_REMEDY);
        yield fallback;
      }
    };
  }

  /**
   * A whole number between the bounds, as a number or in a string. Its fraction may be zero, as
   * some programs write it: {@code 8080.0}.
   */
  public long integer(String key, long fallback, long least, long most) {
    Value value = members.plain(key);
    if (value == null) {
      return fallback;
    }
    String range = "write a whole number from " + least + " to " + most;
    String digits = Numbers.digits(value);
    if (digits == null) {
      mistyped(key, value, "a whole number", range);
      return fallback;
    }
    Long number = Numbers.whole(digits);
    if (number == null) {
      refuse(key, "is not a whole number", range);
      return fallback;
    }
    if (number < least || number > most) {
      refuse(key, "is not between " + least + " and " + most, range);
      return fallback;
    }
    return number;
  }

  /** A port from 0 to 65535, as a number or in a string. */
  public int port(String key, int fallback) {
    return Math.toIntExact(integer(key, fallback, 0, HIGHEST_PORT));
  }

  /** A duration ({@link Durations}), or the fallback if it is absent or refused. */
  public Duration duration(String key, Duration fallback) {
    return duration(key).orElse(fallback);
  }

  /** A duration ({@link Durations}); empty if it is absent or refused. */
  public Optional<Duration> duration(String key) {
    Value value = members.plain(key);
    if (value == null) {
      return Optional.empty();
    }
    String text = Numbers.digits(value);
    if (text == null) {
      mistyped(key, value, "a duration", DURATION_REMEDY);
      return Optional.empty();
    }
    Optional<Duration> duration = Durations.parse(text);
    if (duration.isEmpty() && text.startsWith("-")) {
      refuse(key, "is negative", DURATION_REMEDY);
    } else if (duration.isEmpty()) {
      refuse(Problem.Kind.INVALID_DURATION, key, "invalid duration", DURATION_REMEDY);
    }
    return duration;
  }

  /** {@code true} or {@code false}, also as strings and in upper case. */
  public boolean bool(String key, boolean fallback) {
    return switch (members.plain(key)) {
      case null -> fallback;
      case Value.Bool bool -> bool.value();
      case Value.Text text when text.text().equalsIgnoreCase("true") -> true;
      case Value.Text text when text.text().equalsIgnoreCase("false") -> false;
      case Value other -> {
        mistyped(key, other, "a boolean", "write true or false");
        yield fallback;
      }
    };
  }

  /** A list of strings; empty if absent. As in Go, a {@code null} in it is an empty string. */
  public List<String> textList(String key) {
    List<String> texts = new ArrayList<>();
    List<Value> items = items(key);
    members.markPlain(key);
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i) instanceof Value.Text text) {
        texts.add(text.text());
      } else if (items.get(i) instanceof Value.Null) {
        texts.add("");
      } else {
        members.mistyped(key, "[" + i + "]", items.get(i), "a string", QUOTE_REMEDY);
      }
    }
    return texts;
  }

  /** A list of whole numbers between the bounds; empty if absent. */
  public List<Integer> integers(String key, int least, int most) {
    List<Integer> numbers = new ArrayList<>();
    for (Value item : items(key)) {
      String digits = Numbers.digits(item);
      Long number = digits == null ? null : Numbers.whole(digits);
      if (number == null || number < least || number > most) {
        String range = least + " to " + most;
        refuse(
            key, "has an entry that is not a whole number from " + range, "write [" + least + "]");
        return List.of();
      }
      numbers.add(number.intValue());
    }
    return numbers;
  }

  /** An object of strings in document order, with its keys unchanged; empty if absent. */
  public SequencedMap<String, String> textMap(String key) {
    SequencedMap<String, String> texts = new LinkedHashMap<>();
    Value.Obj map = objectAt(key);
    if (map == null) {
      return texts;
    }
    members.markPlain(key);
    map.members()
        .forEach((name, member) -> {
          switch (members.single(member.value())) {
            case Value.Text text -> texts.put(name, text.text());
            case Value.Null none -> {}
            case Value other ->
                members.mistyped(
                    key, "." + DisplayText.printable(name), other, "a string", QUOTE_REMEDY);
          }
        });
    return texts;
  }

  /** An object of durations in document order, with its keys unchanged; empty if absent. */
  public SequencedMap<String, Duration> durations(String key) {
    SequencedMap<String, Duration> read = new LinkedHashMap<>();
    Value.Obj map = objectAt(key);
    if (map != null) {
      Fields inner = child(map, key, "");
      for (String name : map.members().keySet()) {
        inner.duration(name).ifPresent(each -> read.put(name, each));
      }
    }
    return read;
  }

  /** A reader for the object under the key, or null if it is absent or refused. */
  public @Nullable Fields child(String key) {
    Value.Obj child = objectAt(key);
    return child == null ? null : child(child, key, "");
  }

  /** Like {@link #child}, with an empty object in place of null: its keys have their defaults. */
  public Fields childOrEmpty(String key) {
    Value.Obj child = objectAt(key);
    return child(child == null ? new Value.Obj(at(), new LinkedHashMap<>()) : child, key, "");
  }

  /** Readers for the objects in the list under the key; empty if absent. */
  public List<Fields> children(String key) {
    List<Fields> found = new ArrayList<>();
    List<Value> items = items(key);
    for (int i = 0; i < items.size(); i++) {
      String place = "[" + i + "]";
      if (items.get(i) instanceof Value.Obj child) {
        found.add(child(child, key, place));
      } else {
        members.mistyped(key, place, items.get(i), "an object", OBJECT_REMEDY);
      }
    }
    return found;
  }

  /**
   * Readers for the members of the object under the key, by name. Each member must be an object.
   * Empty if absent.
   */
  public SequencedMap<String, Fields> childrenByName(String key) {
    SequencedMap<String, Fields> found = new LinkedHashMap<>();
    Value.Obj map = objectAt(key);
    if (map == null) {
      return found;
    }
    map.members()
        .forEach((name, member) -> {
          String place = "." + DisplayText.printable(name);
          if (members.single(member.value()) instanceof Value.Obj child) {
            found.put(name, child(child, key, place));
          } else if (!(member.value() instanceof Value.Null)) {
            members.mistyped(key, place, member.value(), "an object", OBJECT_REMEDY);
          }
        });
    return found;
  }

  private Fields child(Value.Obj child, String key, String place) {
    Fields fields = new Fields(child, pathOf(key + place), problems, members.unwraps());
    if (members.isSecret(key)) {
      child.members().keySet().forEach(fields::secret);
    }
    children.add(fields);
    return fields;
  }

  /** Refuses every key that was not read, in this object and in the objects read from it. */
  public void finish() {
    finish(true);
  }

  /**
   * Adds a notice for every key that was not read, in this object and in the objects read from it.
   * This is for requests, whose clients may be newer than this agent.
   */
  public void finishLeniently() {
    finish(false);
  }

  private void finish(boolean strict) {
    for (Fields child : children) {
      child.finish(strict);
    }
    members.finish(strict);
  }

  private List<Value> items(String key) {
    return switch (raw(key)) {
      case null -> List.of();
      case Value.Arr list when list.items().size() <= MAX_ENTRIES -> members.singles(list);
      case Value.Arr list -> {
        refuse(key, "has " + list.items().size() + " entries", "write at most " + MAX_ENTRIES);
        yield List.of();
      }
      case Value other -> {
        mistyped(key, other, "a list", "write it between [ and ]");
        yield List.of();
      }
    };
  }

  private Value.@Nullable Obj objectAt(String key) {
    return switch (members.single(key)) {
      case null -> null;
      case Value.Obj child when child.members().size() <= MAX_ENTRIES -> child;
      case Value.Obj child -> {
        refuse(key, "has " + child.members().size() + " entries", "write at most " + MAX_ENTRIES);
        yield null;
      }
      case Value other -> {
        mistyped(key, other, "an object", OBJECT_REMEDY);
        yield null;
      }
    };
  }
}
