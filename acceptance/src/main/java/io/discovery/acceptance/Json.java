package io.discovery.acceptance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON value with access by name and position.
 *
 * @param value Map, List, String, Number, Boolean or null
 */
public record Json(@Nullable Object value) {
  private static final JsonFactory FACTORY = new JsonFactory();

  /** Parses a whole document. */
  public static Json of(String text) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
      parser.nextToken();
      return new Json(read(parser));
    } catch (JacksonException e) {
      throw new RetryableAssertionError("not JSON: " + text + "; " + e.getMessage());
    }
  }

  /** Returns the member with this name, or a JSON null if it is absent. */
  public Json get(String name) {
    return new Json(value instanceof Map<?, ?> object ? object.get(name) : null);
  }

  /** Returns the element at this position. */
  public Json get(int position) {
    return elements().get(position);
  }

  /** Returns the elements of an array; empty for any other value. */
  public List<Json> elements() {
    return value instanceof List<?> list
        ? list.stream().map(element -> new Json(element)).toList()
        : List.of();
  }

  /** Returns the names of an object's members in their order. */
  public List<String> names() {
    return value instanceof Map<?, ?> object
        ? object.keySet().stream().map(String::valueOf).toList()
        : List.of();
  }

  /** Returns an array of the elements whose member has this value. */
  public Json select(String name, String is) {
    return new Json(
        elements().stream()
            .filter(each -> each.get(name).text().equals(is))
            .map(Json::value)
            .toList());
  }

  /** Returns the first such element, or a JSON null. */
  public Json where(String name, String is) {
    return select(name, is).elements().stream().findFirst().orElse(new Json(null));
  }

  /** Returns the text of this member of each element. */
  public List<String> texts(String name) {
    return elements().stream().map(each -> each.get(name).text()).toList();
  }

  /** Returns the string, or the text of another value. */
  public String text() {
    return String.valueOf(value);
  }

  /** Returns the number. */
  public long number() {
    if (value instanceof Number number) {
      return number.longValue();
    }
    throw new AssertionError("not a number: " + value);
  }

  private static @Nullable Object read(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> array(parser);
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case null, default -> throw new StreamReadException(parser, "no value");
    };
  }

  private static Map<String, @Nullable Object> object(JsonParser parser) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      object.put(name, read(parser));
    }
    return object;
  }

  private static List<@Nullable Object> array(JsonParser parser) {
    List<@Nullable Object> array = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      array.add(read(parser));
    }
    return array;
  }
}
