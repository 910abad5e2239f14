package io.discovery.agent.routes;

import static org.junit.jupiter.api.Assertions.assertNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.discovery.api.json.Json;
import io.discovery.api.json.Property;
import io.discovery.localstate.parser.DefinitionSchema;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the types of {@code src/main/openapi} and records to JSON Schema. */
final class OpenApiSchemas {
  private static final String PATH = "#/components/schemas/";
  private static final Pattern GENERIC = Pattern.compile("(list|map|enum)<(.*)>");

  /** The parts of the schema of definition files, with their names here. */
  private static final Map<String, String> DEFINITIONS =
      Map.of("service", "ServiceDefinition", "check", "CheckDefinition", "zero", "EmptyValue");

  private final ProductSources sources;
  private final Map<String, ObjectNode> named = new TreeMap<>();
  private final Set<Class<?>> records = new HashSet<>();
  private final Set<String> declared = new HashSet<>(DEFINITIONS.values());

  /** A value of the form {@code TYPE; description}. */
  record Typed(String type, String description) {
    static Typed of(JsonNode value) {
      String[] parts = value.asText().split("; ", 2);
      return new Typed(parts[0], parts.length == 2 ? parts[1] : "");
    }
  }

  OpenApiSchemas(ProductSources sources, Map<String, JsonNode> objects) throws IOException {
    this.sources = sources;
    declared.addAll(objects.keySet());
    String text = DefinitionSchema.json();
    for (var each : DEFINITIONS.entrySet()) {
      text = text.replace("#/$defs/" + each.getKey(), PATH + each.getValue());
    }
    JsonNode definitions = new ObjectMapper().readTree(text).get("$defs");
    keepApiSpelling(definitions);
    DEFINITIONS.forEach((key, name) -> define(name).setAll((ObjectNode) definitions.get(key)));
    objects.forEach(this::declare);
  }

  /** A generated client cannot have both {@code service_id} and {@code ServiceID}. */
  private static void keepApiSpelling(JsonNode schema) {
    if (schema.get("properties") instanceof ObjectNode members) {
      members.properties().removeIf(each -> Character.isLowerCase(each.getKey().charAt(0)));
    }
    for (Iterator<JsonNode> all = schema.path("anyOf").elements(); all.hasNext(); ) {
      if (all.next().at("/required/0").asText().matches("[a-z].*")) {
        all.remove();
      }
    }
    schema.forEach(OpenApiSchemas::keepApiSpelling);
  }

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  static ObjectNode described(ObjectNode node, String description) {
    return description.isEmpty() ? node : node.put("description", description);
  }

  /** The schemas that have been referred to so far. */
  Map<String, ObjectNode> named() {
    return named;
  }

  ObjectNode of(String expression) {
    if (expression.contains(" or ")) {
      return anyOf(Stream.of(expression.split(" or ", -1)).map(this::of).toList());
    }
    Matcher generic = GENERIC.matcher(expression);
    if (generic.matches()) {
      return switch (generic.group(1)) {
        case "list" -> list(of(generic.group(2)));
        case "map" -> map(of(generic.group(2)));
        default -> words(Stream.of(generic.group(2).split(" ", -1)));
      };
    }
    return switch (expression) {
      case "string", "number", "boolean", "object", "null" -> type(expression);
      case "integer" -> type("integer").put("format", "int64");
      case "unsigned" -> type("integer").put("format", "uint64").put("minimum", 0);
      case "duration" -> type("string").set("examples", object().arrayNode().add("30s"));
      case "base64" -> type("string").put("contentEncoding", "base64");
      case "present" -> type("boolean").put("const", true);
      default ->
          declared.contains(expression)
              ? reference(expression)
              : record(sources.record(expression));
    };
  }

  private void declare(String name, JsonNode members) {
    ObjectNode schema = define(name);
    for (var each : members.properties()) {
      Typed value = Typed.of(each.getValue());
      member(
          schema,
          each.getKey().replace("!", ""),
          described(of(value.type()), value.description()),
          each.getKey().endsWith("!"));
    }
  }

  private ObjectNode define(String name) {
    ObjectNode schema = DEFINITIONS.containsValue(name) ? object() : type("object");
    assertNull(named.put(name, schema), "two schemas are named " + name + "; rename one");
    return schema;
  }

  /** The name of a record's schema: {@code CatalogNode} for {@code CatalogJson.NodeJson}. */
  static String name(Class<?> record) {
    String own = record.getSimpleName().replaceFirst("(Json|Endpoints?|Reads)$", "");
    String outer = record.getEnclosingClass() == null ? "" : name(record.getEnclosingClass());
    return outer.endsWith(own) ? outer : outer + own;
  }

  private ObjectNode record(Class<?> record) {
    if (records.add(record)) {
      Map<String, String> javadoc = sources.javadoc(record);
      ObjectNode schema = described(define(name(record)), javadoc.getOrDefault("", ""));
      Iterator<Property> properties = Property.of(record).iterator();
      for (RecordComponent each : record.getRecordComponents()) {
        boolean omitted = each.isAnnotationPresent(Json.OmitEmpty.class);
        ObjectNode value = ofJava(each.getGenericType());
        if (!omitted
            && (each.isAnnotationPresent(Json.NullIfEmpty.class)
                || each.getAnnotatedType().isAnnotationPresent(Nullable.class))) {
          value = anyOf(List.of(value, type("null")));
        }
        member(
            schema,
            properties.next().name(),
            described(value, javadoc.getOrDefault(each.getName(), "")),
            !omitted && each.getType() != Optional.class);
      }
    }
    return reference(name(record));
  }

  /** The form in which {@link Json} writes values of the type. */
  private ObjectNode ofJava(Type type) {
    if (type instanceof ParameterizedType generic) {
      Class<?> raw = (Class<?>) generic.getRawType();
      ObjectNode element = ofJava(List.of(generic.getActualTypeArguments()).getLast());
      if (raw == Optional.class) {
        return element;
      }
      return Map.class.isAssignableFrom(raw) ? map(element) : list(element);
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isEnum()) {
      return words(
          Stream.of(plain.getEnumConstants()).map(each -> Json.text(each).replace("\"", "")));
    }
    return switch (plain.getSimpleName()) {
      case "String" -> of("string");
      case "boolean", "Boolean" -> of("boolean");
      case "int", "Integer" -> type("integer").put("format", "int32");
      case "long", "Long" -> of("integer");
      case "double", "Double" -> of("number").put("format", "double");
      case "BigInteger" -> of("unsigned");
      case "byte[]" -> of("base64");
      case "Object", "Raw" -> object();
      default -> record(plain.asSubclass(Record.class));
    };
  }

  private static void member(ObjectNode schema, String name, ObjectNode value, boolean required) {
    schema.withObjectProperty("properties").set(name, value);
    if (required) {
      schema.withArrayProperty("required").add(name);
    }
  }

  private static ObjectNode type(String name) {
    return object().put("type", name);
  }

  private static ObjectNode reference(String name) {
    return object().put("$ref", PATH + name);
  }

  private static ObjectNode list(ObjectNode element) {
    return type("array").set("items", element);
  }

  private static ObjectNode map(ObjectNode value) {
    return type("object").set("additionalProperties", value);
  }

  private static ObjectNode anyOf(List<ObjectNode> schemas) {
    return object().set("anyOf", object().arrayNode().addAll(schemas));
  }

  private static ObjectNode words(Stream<String> words) {
    ObjectNode schema = type("string");
    words.forEach(schema.putArray("enum")::add);
    return schema;
  }
}
