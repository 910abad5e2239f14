package io.discovery.api.http;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parameters of a request, decoded, in the order given. */
public final class Query {
  private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

  public static final Query NONE = new Query(List.of());

  private record Parameter(String name, String value) {}

  private final List<Parameter> parameters;

  private Query(List<Parameter> parameters) {
    this.parameters = parameters;
  }

  /** Parses the part of a URI after the question mark. */
  public static Query parse(@Nullable String raw) {
    if (raw == null || raw.isEmpty()) {
      return NONE;
    }
    List<Parameter> found = new ArrayList<>();
    int from = 0;
    while (from <= raw.length()) {
      int end = raw.indexOf('&', from);
      end = end < 0 ? raw.length() : end;
      if (end > from) {
        found.add(parameter(raw.substring(from, end)));
      }
      if (found.size() > HttpLimits.MAX_PARAMETERS) {
        throw HttpProblem.bad("more than " + HttpLimits.MAX_PARAMETERS + " parameters: send fewer");
      }
      from = end + 1;
    }
    return new Query(found);
  }

  private static Parameter parameter(String pair) {
    int equals = pair.indexOf('=');
    String name = equals < 0 ? pair : pair.substring(0, equals);
    String value = equals < 0 ? "" : pair.substring(equals + 1);
    return new Parameter(PercentEncoding.decodeQuery(name), PercentEncoding.decodeQuery(value));
  }

  /** Whether the parameter is present, with or without a value. */
  public boolean has(String name) {
    return first(name) != null;
  }

  /** The first value of the parameter, or null when it is absent. */
  @Nullable String first(String name) {
    // Each request asks for dozens of names, and most have none.
    if (parameters.isEmpty()) {
      return null;
    }
    for (Parameter parameter : parameters) {
      if (parameter.name.equals(name)) {
        return parameter.value;
      }
    }
    return null;
  }

  /** The first value of the parameter, or else of its alias; empty when both are absent. */
  public String text(String name) {
    String value = first(name);
    if (value != null && !value.isEmpty()) {
      return value;
    }
    // Later versions of Consul have a second name for these.
    return switch (name) {
      case "dc" -> text("datacenter");
      case "ns" -> text("namespace");
      case "partition" -> text("ap");
      case "sameness-group" -> text("sg");
      default -> "";
    };
  }

  /** Like {@link #text}; refuses control characters, and more than {@code longest} characters. */
  public String line(String name, int longest) {
    String text = text(name);
    if (text.length() > longest || text.chars().anyMatch(Character::isISOControl)) {
      throw HttpProblem.bad(
          "Invalid " + name + ": write one line of at most " + longest + " characters");
    }
    return text;
  }

  /** All values of the parameter, in the order given. */
  public List<String> all(String name) {
    List<String> values = new ArrayList<>();
    for (Parameter parameter : parameters) {
      if (parameter.name.equals(name)) {
        values.add(parameter.value);
      }
    }
    return values;
  }

  /** An unsigned 64-bit number; null when the parameter is absent or empty. */
  public @Nullable Long unsigned(String name) {
    String value = text(name);
    return value.isEmpty() ? null : number(name, value);
  }

  /**
   * Like {@link #unsigned}, for writes: refuses an empty value. An unset variable in a shell script
   * would otherwise turn a conditional write into an unconditional one.
   */
  public OptionalLong unsignedOfWrite(String name) {
    String value = first(name);
    return value == null ? OptionalLong.empty() : OptionalLong.of(number(name, value));
  }

  private static long number(String name, String value) {
    try {
      if (!value.startsWith("+")) {
        return Long.parseUnsignedLong(value);
      }
    } catch (NumberFormatException e) {
      // refused below
    }
    throw HttpProblem.bad(
        "Invalid " + name + ": \"" + value + "\" is not a whole number from 0 to 2^64-1");
  }

  /** Like {@link #flag}, for a switch that released versions accept with any value. */
  public boolean hasUnlessFalse(String name) {
    String value = first(name);
    return value != null && !FALSE.contains(value);
  }

  /**
   * Whether a switch is on: present without a value, or with one of the values for true ({@code 1},
   * {@code t}, {@code true}).
   */
  public boolean flag(String name) {
    String value = first(name);
    if (value == null || FALSE.contains(value)) {
      return false;
    }
    return switch (value) {
      case "", "1", "t", "T", "true", "TRUE", "True" -> true;

      default ->
          throw HttpProblem.bad(
              (name.equals("enable") ? "Invalid value for " : "Invalid value for ?")
                  + name
                  + ": write true or false");
    };
  }
}
