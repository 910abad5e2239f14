package io.discovery.api.filter;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The type of a field in a list element; determines which operators an expression may use. */
public sealed interface Field {
  /** The operators that are defined for this field. */
  List<Operator> operators();

  /** The field below this one under that name; null if there is none. */
  default @Nullable Field child(String name) {
    return null;
  }

  /** Names of the fields below this one; empty if there are none, or if any name is allowed. */
  default List<String> childNames() {
    return List.of();
  }

  /**
   * Converts a value of an expression to the form in which it is compared.
   *
   * @return null if the field can never have that value
   */
  default @Nullable String operand(String text) {
    return text;
  }

  /**
   * Derives the type from a sample element that has all fields. In the sample, a member with an
   * empty name stands for any key of a map, and the first element of a list stands for all
   * elements.
   */
  static Field of(byte[] sample) {
    try (JsonParser parser = Json.parser(sample)) {
      return read(parser, parser.nextToken());
    } catch (IOException e) {
      throw new UncheckedIOException("the sample element is invalid JSON", e);
    }
  }

  private static Field read(JsonParser parser, JsonToken token) throws IOException {
    return switch (token) {
      case START_OBJECT -> {
        Map<String, Field> members = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
          String name = parser.currentName();
          members.put(name, read(parser, parser.nextToken()));
        }
        Field anyKey = members.get("");
        yield anyKey == null ? new Members(members) : new Keys(anyKey);
      }
      case START_ARRAY -> {
        Field each = read(parser, parser.nextToken());
        parser.nextToken();
        yield new Many(each);
      }
      case VALUE_NUMBER_INT -> Simple.NUMBER;
      case VALUE_TRUE, VALUE_FALSE -> Simple.FLAG;
      default -> Simple.TEXT;
    };
  }

  /** A value without fields of its own. */
  enum Simple implements Field {
    TEXT,
    NUMBER,
    FLAG;

    @Override
    public List<Operator> operators() {
      return this == TEXT
          ? List.of(Operator.EQUAL, Operator.IN, Operator.MATCHES)
          : List.of(Operator.EQUAL);
    }

    @Override
    public @Nullable String operand(String text) {
      return switch (this) {
        case TEXT -> text;
        case NUMBER -> number(text);
        case FLAG ->
            switch (text) {
              case "1", "t", "T", "true", "TRUE", "True" -> "true";
              case "0", "f", "F", "false", "FALSE", "False" -> "false";
              default -> null;
            };
      };
    }

    private static @Nullable String number(String text) {
      try {
        return Long.toString(Long.parseLong(text));
      } catch (NumberFormatException e) {
        return null;
      }
    }
  }

  /** An object with fixed members. */
  record Members(Map<String, Field> members) implements Field {
    @Override
    public List<Operator> operators() {
      return List.of();
    }

    @Override
    public @Nullable Field child(String name) {
      return members.get(name);
    }

    @Override
    public List<String> childNames() {
      return List.copyOf(members.keySet());
    }
  }

  /** A map with any keys. */
  record Keys(Field value) implements Field {
    @Override
    public List<Operator> operators() {
      return List.of(Operator.IN, Operator.EMPTY);
    }

    @Override
    public Field child(String name) {
      return value;
    }
  }

  /** A list. */
  record Many(Field each) implements Field {
    @Override
    public List<Operator> operators() {
      return each instanceof Simple
          ? List.of(Operator.IN, Operator.EMPTY)
          : List.of(Operator.EMPTY);
    }

    @Override
    public @Nullable Field child(String name) {
      return each.child(name);
    }

    @Override
    public List<String> childNames() {
      return each.childNames();
    }
  }
}
