package io.discovery.acceptance;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A JSON value with access by name and position.
 *
 * @param value Map, List, String, Number, Boolean or null
 */
public record Json(@Nullable Object value) {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  /** Parses the first value of a text. */
  public static Json of(String text) {
    try {
      return new Json(MAPPER.readValue(text, Object.class));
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
}
