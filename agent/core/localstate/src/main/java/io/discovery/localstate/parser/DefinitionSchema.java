package io.discovery.localstate.parser;

import io.discovery.catalog.registry.MaxUnavailable;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.JsonStreams;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Writes the JSON Schema (draft 2020-12) of definition files from the key tables that the parser
 * uses.
 *
 * <p>The parser ignores case and underscores in keys. The schema contains the two common spellings,
 * {@code service_id} and {@code ServiceID}. Some mistakes, such as two services with the same id,
 * cannot be expressed in a schema; only the parser finds them. No side effects.
 */
public final class DefinitionSchema {
  private static final Set<String> ABBREVIATIONS =
      Set.of("grpc", "h2ping", "http", "id", "os", "tcp", "tls", "ttl", "udp");

  private static final String UNITS = "(ns|us|µs|μs|ms|s|m|h)";
  private static final String DURATION =
      "(([0-9]+(\\.[0-9]*)?|\\.[0-9]+)" + UNITS + ")+|[0-9]+(\\.[0-9]+)?";

  /** Ten years, s; see {@code Durations}. */
  private static final int MAX_TIME = 315_360_000;

  private DefinitionSchema() {}

  /** A JSON object whose members keep their order. Values are nodes, lists of values or scalars. */
  private static final class Node {
    final Map<String, Object> members = new LinkedHashMap<>();

    Node with(String name, Object value) {
      members.put(name, value);
      return this;
    }

    Node with(Node other) {
      members.putAll(other.members);
      return this;
    }
  }

  private static Node node(String name, Object value) {
    return new Node().with(name, value);
  }

  /** The schema as indented JSON. */
  public static String json() {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JsonStreams.generator(text, new DefaultPrettyPrinter())) {
      write(json, file());
    }
    return text.append('\n').toString();
  }

  private static void write(JsonGenerator json, Object value) {
    switch (value) {
      case Node node -> {
        json.writeStartObject();
        for (Map.Entry<String, Object> member : node.members.entrySet()) {
          json.writeName(member.getKey());
          write(json, member.getValue());
        }
        json.writeEndObject();
      }
      case List<?> items -> {
        json.writeStartArray();
        for (Object item : items) {
          write(json, item);
        }
        json.writeEndArray();
      }
      case String text -> json.writeString(text);
      case Boolean flag -> json.writeBoolean(flag);
      case Number number -> json.writeNumber(number.toString());
      default -> throw new IllegalArgumentException("no JSON for " + value.getClass());
    }
  }

  private static Node file() {
    Node properties = new Node();
    both(properties, "service", reference("service"));
    both(properties, "services", arrayOf("service"));
    both(properties, "check", reference("alone"));
    both(properties, "checks", arrayOf("alone"));
    // A check outside of a service cannot be named after it, so it needs a name or an id.
    Node definitions =
        node("service", keys(ServiceKeys.ALL).with(anyOf(List.of(ServiceKeys.NAME))))
            .with("alone", reference("check").with(anyOf(List.of(CheckKeys.NAME, CheckKeys.ID))))
            .with("check", check())
            .with("zero", zero());
    return node("$schema", "https://json-schema.org/draft/2020-12/schema")
        .with("title", "Definitions of services and checks")
        .with(closedObject(properties))
        .with("$defs", definitions);
  }

  private static Node zero() {
    return node(
        "anyOf",
        List.of(
            node("type", "null"),
            node("enum", List.of(false, 0, "", List.of())),
            byName(reference("zero"))));
  }

  private static Node closedObject(Node properties) {
    return node("type", "object")
        .with("properties", properties)
        .with("additionalProperties", false);
  }

  private static Node reference(String definition) {
    return node("$ref", "#/$defs/" + definition);
  }

  private static Node arrayOf(String definition) {
    return array(Fields.MAX_ENTRIES, reference(definition));
  }

  private static Node array(int most, Node items) {
    return node("type", "array").with("maxItems", most).with("items", items);
  }

  /** Adds a member under both spellings of its name. */
  private static void both(Node properties, String name, Node schema) {
    properties.with(name, schema).with(camel(name), schema);
  }

  /** The spelling of Consul's HTTP API: {@code TLSSkipVerify} for {@code tls_skip_verify}. */
  static String camel(String name) {
    StringBuilder camel = new StringBuilder();
    for (String word : name.split("_", -1)) {
      camel.append(
          ABBREVIATIONS.contains(word)
              ? word.toUpperCase(Locale.ROOT)
              : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1));
    }
    return camel.toString();
  }

  private static Node check() {
    Set<DefinitionKey> keys = new LinkedHashSet<>(CheckKeys.ALL);
    keys.addAll(ResultHandlingKeys.ALL);
    CheckKindTable.ALL.forEach(kind -> keys.addAll(kind.all()));
    return keys(keys)
        .with("oneOf", CheckKindTable.ALL.stream().map(DefinitionSchema::kind).toList());
  }

  private static Node kind(CheckKindSchema kind) {
    List<Node> conditions = new ArrayList<>(List.of(anyOf(kind.selectorKeys())));
    if (kind.equals(DockerKeys.KIND)) {
      conditions.add(anyOf(ScriptKeys.COMMAND));
    }
    if (kind.equals(ScriptKeys.KIND)) {
      conditions.add(node("not", anyOf(DockerKeys.KIND.selectorKeys())));
    }
    Node interval = anyOf(List.of(CheckKeys.INTERVAL));
    conditions.add(kind.runs() ? interval : node("not", interval));
    return node("title", "a check of the kind " + kind.name()).with("allOf", conditions);
  }

  /** Requires at least one of these keys, in any spelling. */
  private static Node anyOf(List<DefinitionKey> keys) {
    return node(
        "anyOf",
        keys.stream()
            .flatMap(DefinitionSchema::names)
            .map(name -> node("required", List.of(name)))
            .toList());
  }

  private static Stream<String> names(DefinitionKey key) {
    return Stream.concat(Stream.of(key.name()), key.others().stream())
        .flatMap(name -> Stream.of(name, camel(name)));
  }

  private static Node keys(Collection<DefinitionKey> keys) {
    Node properties = new Node();
    for (DefinitionKey key : keys) {
      Node schema = node("description", key.description()).with(form(key.form()));
      names(key).forEach(name -> properties.with(name, schema));
    }
    return closedObject(properties);
  }

  private static Node form(ValueForm form) {
    return switch (form) {
      case ValueForm.Text text when text.shape().equals(ValueForm.Shape.ANY) ->
          text(text.longest());
      // An empty text counts as absent.
      case ValueForm.Text text ->
          text(text.longest()).with("pattern", text.shape().pattern().pattern() + "|^$");
      case ValueForm.OneOf word ->
          node("enum", Stream.concat(Stream.of(""), word.words().stream()).toList());
      case ValueForm.Int whole ->
          range(List.of("integer", "string"), whole.min(), whole.max())
              .with("pattern", "^[0-9]{1,18}(\\.0*)?$");
      case ValueForm.Count count ->
          range(List.of("integer", "string"), 1, MaxUnavailable.MAX_LIMIT)
              .with("pattern", count.shape().pattern().pattern());
      case ValueForm.IntList list ->
          node("type", "array").with("items", range("integer", list.min(), list.max()));
      case ValueForm.Time time ->
          node("type", List.of("number", "string"))
              .with(time.positive() ? "exclusiveMinimum" : "minimum", 0)
              .with("maximum", MAX_TIME)
              .with(
                  "pattern", "^" + (time.positive() ? "(?=.*[1-9])" : "") + "(" + DURATION + ")$");
      case ValueForm.Bool _ -> node("enum", List.of(false, "false", true, "true"));
      case ValueForm.Checks checks -> checks.many() ? arrayOf("check") : reference("check");
      case ValueForm.Texts texts -> array(texts.max(), text(texts.longest()));
      case ValueForm.Pairs pairs ->
          node("type", "object")
              .with("maxProperties", pairs.max())
              .with("propertyNames", node("pattern", "^(?!consul-)" + pairs.name() + "$"))
              .with("additionalProperties", text(pairs.longest()));
      case ValueForm.Lists _ -> byName(array(Fields.MAX_ENTRIES, text(JsonDocument.MAX_BYTES)));
      case ValueForm.Part part -> keys(part.keys());
      case ValueForm.Parts parts -> node("type", "array").with("items", keys(parts.keys()));
      case ValueForm.Named named -> byName(keys(named.keys()));
      case ValueForm.EmptyObject _ -> byName(reference("zero"));
    };
  }

  private static Node byName(Node values) {
    return node("type", "object").with("additionalProperties", values);
  }

  private static Node text(int longest) {
    return node("type", "string").with("maxLength", longest);
  }

  private static Node range(Object type, long least, long most) {
    return node("type", type).with("minimum", least).with("maximum", most);
  }
}
