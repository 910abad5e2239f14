package io.discovery.api.filter;

import io.discovery.api.json.Json;
import io.discovery.api.json.Property;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The type of a field in a list element; determines which operators an expression may use. */
sealed interface Field {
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

  /** The value of a field that an element does not have. */
  default Object zero() {
    return Map.of();
  }

  /** The field that holds values of a type that {@link Json} writes. */
  static Field of(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      Field each = of(arguments[arguments.length - 1]);
      return generic.getRawType() == Map.class ? new Keys(each) : new Many(each);
    }
    if (type instanceof Class<?> record && record.isRecord()) {
      return Members.OF_RECORD.get(record);
    }
    return type == String.class ? Simple.TEXT : type == boolean.class ? Simple.FLAG : Simple.NUMBER;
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
        case NUMBER -> Literals.integer(text);
        case FLAG -> Literals.flag(text);
      };
    }

    @Override
    public Object zero() {
      return switch (this) {
        case TEXT -> "";
        case NUMBER -> "0";
        case FLAG -> "false";
      };
    }
  }

  /** An object with fixed members. */
  record Members(Map<String, Field> members) implements Field {
    static final Members NONE = new Members(Map.of());

    private static final ClassValue<Members> OF_RECORD =
        new ClassValue<>() {
          @Override
          protected Members computeValue(Class<?> record) {
            Members shown = NONE;
            for (Property each : Property.of(record)) {
              shown = shown.with(Field.of(each.type()), each.name());
            }
            return ConsulFields.added(record, shown);
          }
        };

    /** Adds members of one type; they replace those with the same names. */
    Members with(Field type, String... names) {
      Map<String, Field> all = new LinkedHashMap<>(members);
      for (String name : names) {
        all.put(name, type);
      }
      return new Members(all);
    }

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

    @Override
    public Object zero() {
      return List.of();
    }
  }
}
