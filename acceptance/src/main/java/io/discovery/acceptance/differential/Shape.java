package io.discovery.acceptance.differential;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Generates JSON for one of Consul's Go types. Now and then a member has its zero value, is null,
 * has another JSON type, or is spelled differently.
 *
 * <p>The traits are {@code PATH=VALUE} for each plain or empty value, {@code PATH} for each member,
 * {@code PATH of another type}, {@code PATH spelled NAME} and {@code unknown member}.
 */
public final class Shape {
  /** Rare enough that most bodies have one variation at most, which a row can then name. */
  private static final int VARIATION_PERCENT = 2;

  private static final int ZERO_PERCENT = 10;
  private static final int MAX_ELEMENTS = 3;
  private static final List<String> OTHER_TYPES =
      List.of("\"1\"", "\"true\"", "1", "1.5", "true", "[]", "[\"x\"]", "{}", "[{}]");

  private final String zero;
  private final BiFunction<Case, String, String> values;

  /**
   * A member of a struct.
   *
   * @param percent how many of the objects have it
   * @param aliases other names that Consul's decoder takes
   */
  public record Member(String name, int percent, Shape shape, List<String> aliases) {}

  private Shape(String zero, BiFunction<Case, String, String> values) {
    this.zero = zero;
    this.values = values;
  }

  /** Returns a type with these values, which like its zero value are given as JSON. */
  public static Shape literals(String zero, String... values) {
    return new Shape(zero, (current, path) -> literal(current, path, current.oneOf(values)));
  }

  /** Returns a string with one of these values. A repeated value is more frequent. */
  public static Shape text(String... values) {
    return literals("\"\"", Arrays.stream(values).map(Shape::quoted).toArray(String[]::new));
  }

  /** Returns an integer with one of these values. */
  public static Shape number(long... values) {
    return literals("0", Arrays.stream(values).mapToObj(Long::toString).toArray(String[]::new));
  }

  /** Returns a boolean. */
  public static Shape flag() {
    return literals("false", "true", "false");
  }

  /** Returns a slice. */
  public static Shape list(Shape element) {
    return new Shape(
        "[]",
        (current, path) -> {
          StringJoiner elements = new StringJoiner(",", "[", "]");
          for (int left = current.random().nextInt(MAX_ELEMENTS); left >= 0; left--) {
            elements.add(element.varied(current, path + "[]"));
          }
          return elements.toString();
        });
  }

  /** Returns a map with some of these keys. */
  public static Shape map(Shape value, String... keys) {
    return new Shape(
        "{}",
        (current, path) -> {
          StringJoiner entries = new StringJoiner(",", "{", "}");
          for (String key : Arrays.stream(keys).distinct().toList()) {
            if (current.random().nextInt(keys.length + 1) < 2) {
              entries.add(quoted(key) + ":" + value.varied(current, path + "." + key));
            }
          }
          return entries.toString();
        });
  }

  /** Returns a struct. */
  public static Shape struct(Member... members) {
    return new Shape("{}", (current, path) -> object(current, path, List.of(members)));
  }

  /** Returns a member that this percentage of the objects has. */
  public static Member member(String name, int percent, Shape shape, String... aliases) {
    return new Member(name, percent, shape, List.of(aliases));
  }

  /** Returns a whole document, and notes its traits. */
  public String generate(Case current) {
    return values.apply(current, "");
  }

  /** Returns the text as a JSON string. */
  public static String quoted(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
  }

  private static String object(Case current, String path, List<Member> members) {
    StringJoiner object = new StringJoiner(",", "{", "}");
    for (Member member : members) {
      if (current.chance(member.percent())) {
        String place = path.isEmpty() ? member.name() : path + "." + member.name();
        current.trait(place);
        String name = spelling(current, place, member);
        object.add(quoted(name) + ":" + member.shape().varied(current, place));
      }
    }
    if (current.chance(VARIATION_PERCENT)) {
      current.trait("unknown member");
      object.add("\"Unheard\":1");
    }
    return object.toString();
  }

  private static String spelling(Case current, String path, Member member) {
    if (!current.chance(member.aliases().isEmpty() ? 2 * VARIATION_PERCENT : 25)) {
      return member.name();
    }
    List<String> names = new ArrayList<>(member.aliases());
    names.add(member.name().toLowerCase(Locale.ROOT));
    names.add(member.name().toUpperCase(Locale.ROOT));
    String name = current.oneOf(names);
    current.trait(path + " spelled " + name);
    return name;
  }

  private String varied(Case current, String path) {
    if (current.chance(ZERO_PERCENT)) {
      return literal(current, path, current.chance(25) ? "null" : zero);
    }
    if (current.chance(VARIATION_PERCENT)) {
      String other = current.oneOf(OTHER_TYPES);
      if (!type(other).equals(type(zero))) {
        current.trait(path + " of another type");
        return literal(current, path, other);
      }
    }
    return values.apply(current, path);
  }

  private static String type(String json) {
    return switch (json.charAt(0)) {
      case '"' -> "string";
      case '[' -> "list";
      case '{' -> "object";
      case 't', 'f' -> "boolean";
      default -> json.contains(".") ? "fraction" : "integer";
    };
  }

  private static String literal(Case current, String path, String json) {
    current.trait(path + "=" + json);
    return json;
  }
}
