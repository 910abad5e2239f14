package io.discovery.api.json;

import io.discovery.document.JsonStreams;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;

/** Reads JSON into the types that {@link Json} writes. Its messages quote no value. Used once. */
final class JsonReader {
  /** The values of members that are missing or null. */
  private static final Map<Class<?>, Object> EMPTY =
      Map.of(
          String.class,
          "",
          int.class,
          0,
          long.class,
          0L,
          double.class,
          0.0,
          boolean.class,
          false,
          BigInteger.class,
          BigInteger.ZERO,
          byte[].class,
          new byte[0],
          List.class,
          List.of(),
          Map.class,
          Map.of(),
          Optional.class,
          Optional.empty());

  private final JsonParser parser;

  /** Reads the value at the parser's current token. */
  interface Root<T> {
    T read(JsonReader reader);
  }

  private JsonReader(JsonParser parser) {

    this.parser = parser;
  }

  static <T> T read(byte[] json, Root<T> root) {
    try (JsonParser parser = JsonStreams.parser(json)) {
      JsonReader reader = new JsonReader(parser);
      reader.expect(parser.nextToken() != null, "JSON");
      T value = root.read(reader);
      reader.expect(parser.nextToken() == null, "the end");
      return value;
    } catch (JacksonException e) {
      throw invalid(e);
    }
  }

  static <T> void readEach(InputStream json, Class<T> type, Consumer<T> each) throws IOException {
    try (JsonParser parser = JsonStreams.parser(json)) {
      JsonReader reader = new JsonReader(parser);
      if (parser.nextToken() != JsonToken.VALUE_NULL) {
        reader.expect(parser.hasToken(JsonToken.START_ARRAY), "a list");
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          each.accept(type.cast(reader.required(type)));
        }
      }
      reader.expect(parser.nextToken() == null, "the end");
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw invalid(e);
    }
  }

  /** Without Jackson's message, which may quote a secret. */
  private static IllegalArgumentException invalid(JacksonException e) {
    TokenStreamLocation at = e.getLocation();
    return new IllegalArgumentException(
        "invalid JSON" + (at == null ? "" : " at " + at.offsetDescription()));
  }

  Object required(Type type) {
    Object value = value(type);
    expect(value != null, "a value");
    return Objects.requireNonNull(value);
  }

  private @Nullable Object value(Type type) {
    Class<?> raw =
        (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    JsonToken token = parser.currentToken();
    if (token == JsonToken.VALUE_NULL) {
      return EMPTY.get(raw);
    }
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      Type each = arguments[arguments.length - 1];
      return raw == Optional.class
          ? Optional.ofNullable(value(each))
          : raw == Map.class ? map(each) : list(each);
    }
    if (raw == Json.Raw.class || raw == Object.class) {
      return raw();
    }
    return raw.isRecord() ? record(raw) : scalar(raw, token);
  }

  private Object scalar(Class<?> type, JsonToken token) {
    if (type == String.class || type == byte[].class) {
      expect(token.isScalarValue(), "a text");
      return type == String.class ? parser.getString() : parser.getBinaryValue();
    }
    if (type.isEnum()) {
      for (Object each : type.getEnumConstants()) {
        if (((Enum<?>) each).name().equalsIgnoreCase(parser.getString())) {
          return each;
        }
      }
      expect(false, "a known word");
    }
    if (type == boolean.class || type == Boolean.class) {
      expect(token.isBoolean(), "true or false");
      return parser.getBooleanValue();
    }
    expect(token.isNumeric(), "a number");
    if (type == int.class || type == Integer.class) {
      return parser.getIntValue();
    }
    if (type == long.class || type == Long.class) {
      return parser.getLongValue();
    }
    return type == BigInteger.class ? parser.getBigIntegerValue() : parser.getDoubleValue();
  }

  List<Object> list(Type element) {
    List<Object> items = new ArrayList<>();
    if (!parser.hasToken(JsonToken.VALUE_NULL)) {
      expect(parser.hasToken(JsonToken.START_ARRAY), "a list");
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(required(element));
      }
    }
    return items;
  }

  private Map<String, Object> map(Type element) {
    expect(parser.hasToken(JsonToken.START_OBJECT), "an object");
    Map<String, Object> members = new LinkedHashMap<>();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      parser.nextToken();
      Object value = value(element);
      if (value != null) {
        members.put(name, value);
      }
    }
    return members;
  }

  private Object record(Class<?> type) {
    expect(parser.hasToken(JsonToken.START_OBJECT), "an object");
    List<Property> properties = Property.of(type);
    List<String> names = properties.stream().map(Property::name).toList();
    Class<?>[] types = properties.stream().map(Property::rawType).toArray(Class<?>[]::new);
    @Nullable Object[] values = Arrays.stream(types).map(EMPTY::get).toArray();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      parser.nextToken();
      int at = names.indexOf(name);
      if (at < 0) {
        parser.skipChildren();
      } else {
        values[at] = value(properties.get(at).type());
      }
    }
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot create " + type, e);
    }
  }

  private Json.Raw raw() {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JsonStreams.generator(text, null)) {
      out.setCharacterEscapes(HtmlSafe.ESCAPES).copyCurrentStructureExact(parser);
    }
    return new Json.Raw(text.toString());
  }

  private void expect(boolean found, String what) {
    if (!found) {
      throw new IllegalArgumentException(
          "expected "
              + what
              + " at /"
              + parser.streamReadContext().pathAsPointer().toString().replaceFirst("^/", ""));
    }
  }
}
