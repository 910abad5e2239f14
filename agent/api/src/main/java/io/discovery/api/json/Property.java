package io.discovery.api.json;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.SerializedString;

/** A component of a record, as a member of a JSON object. Any thread. */
public final class Property {

  /** Words that Go writes in capitals. */
  private static final Map<String, String> INITIALISMS =
      Map.of(
          "Acls", "ACLs", "Cpu", "CPU", "Dns", "DNS", "Http", "HTTP", "Id", "ID", "Ids", "IDs",
          "Kv", "KV", "Pp", "PP", "Ttl", "TTL", "Wan", "WAN");

  private static final ClassValue<List<Property>> OF_CLASS =
      new ClassValue<>() {
        @Override
        protected List<Property> computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents()).map(Property::new).toList();
        }
      };

  private final RecordComponent component;
  private final Method accessor;
  private final SerializedString name;
  private final boolean omitEmpty;
  private final boolean nullIfEmpty;

  private Property(RecordComponent component) {
    this.component = component;
    accessor = component.getAccessor();
    accessor.setAccessible(true);
    boolean exact = Json.ExactNames.class.isAssignableFrom(component.getDeclaringRecord());
    name = new SerializedString(exact ? component.getName() : goName(component.getName()));
    omitEmpty = component.isAnnotationPresent(Json.OmitEmpty.class);
    nullIfEmpty = component.isAnnotationPresent(Json.NullIfEmpty.class);
  }

  /** The properties of a record class, in the order of its components. */
  public static List<Property> of(Class<?> record) {
    return OF_CLASS.get(record);
  }

  private static String goName(String name) {
    StringBuilder go = new StringBuilder();
    int start = 0;
    for (int end = 1; end <= name.length(); end++) {
      if (end == name.length() || Character.isUpperCase(name.charAt(end))) {
        String word = Character.toUpperCase(name.charAt(start)) + name.substring(start + 1, end);
        go.append(INITIALISMS.getOrDefault(word, word));
        start = end;
      }
    }
    return go.toString();
  }

  public String name() {
    return name.getValue();
  }

  SerializedString encodedName() {
    return name;
  }

  public Type type() {
    return component.getGenericType();
  }

  Class<?> rawType() {
    return component.getType();
  }

  /** The value of the component in a record. */
  public @Nullable Object valueIn(Record record) {
    try {
      return accessor.invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot read " + component, e);
    }
  }

  /** The value that is written; an empty {@link Optional} if the member is left out. */
  @Nullable Object get(Record record) {
    Object value = valueIn(record);
    if (value instanceof Optional<?> optional) {
      value = optional.isPresent() ? optional.get() : optional;
    }
    if ((omitEmpty || nullIfEmpty) && isEmpty(value)) {
      return omitEmpty ? Optional.empty() : null;
    }
    return value;
  }

  static boolean isEmpty(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case String text -> text.isEmpty();
      case Map<?, ?> members -> members.isEmpty();
      case Collection<?> items -> items.isEmpty();
      case byte[] bytes -> bytes.length == 0;
      case Boolean flag -> !flag;
      case Number number -> number.doubleValue() == 0;
      default -> false;
    };
  }
}
