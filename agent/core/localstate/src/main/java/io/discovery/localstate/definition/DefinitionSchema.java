package io.discovery.localstate.definition;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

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

  private final JsonGenerator json;

  private DefinitionSchema(JsonGenerator json) {
    this.json = json;
  }

  private interface Part {
    void write() throws IOException;
  }

  /** The schema as indented JSON. */
  public static String json() {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
      json.useDefaultPrettyPrinter();
      new DefinitionSchema(json).file();
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return text.append('\n').toString();
  }

  private void object(Part members) throws IOException {
    json.writeStartObject();
    members.write();
    json.writeEndObject();
  }

  private void object(String name, Part members) throws IOException {
    json.writeFieldName(name);
    object(members);
  }

  private void list(String name, Part items) throws IOException {
    json.writeArrayFieldStart(name);
    items.write();
    json.writeEndArray();
  }

  private void file() throws IOException {
    object(
        () -> {
          json.writeStringField("$schema", "https://json-schema.org/draft/2020-12/schema");
          json.writeStringField("title", "Definitions of services and checks");
          json.writeStringField("type", "object");
          object(
              "properties",
              () -> {
                both("service", () -> reference("service"));
                both("services", () -> arrayOf("service"));
                both("check", () -> reference("alone"));
                both("checks", () -> arrayOf("alone"));
              });
          json.writeBooleanField("additionalProperties", false);
          object(
              "$defs",
              () -> {
                object("service", this::service);
                object("alone", this::standaloneCheck);
                object("check", this::check);
              });
        });
  }

  private void reference(String definition) throws IOException {
    json.writeStringField("$ref", "#/$defs/" + definition);
  }

  private void arrayOf(String definition) throws IOException {
    json.writeStringField("type", "array");
    json.writeNumberField("maxItems", Fields.MAX_ENTRIES);
    object("items", () -> reference(definition));
  }

  /** Writes a member under both spellings of its name. */
  private void both(String name, Part schema) throws IOException {
    object(name, schema);
    object(camel(name), schema);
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

  private void service() throws IOException {
    keys(ServiceKeys.ALL);
    anyOf(List.of(ServiceKeys.NAME));
  }

  /**
   * A check outside of a service needs a name or an id, because it cannot be named after the
   * service.
   */
  private void standaloneCheck() throws IOException {
    reference("check");
    anyOf(List.of(CheckKeys.NAME, CheckKeys.ID));
  }

  private void check() throws IOException {
    List<DefinitionKey> keys = new ArrayList<>(CheckKeys.ALL);
    keys.addAll(ResultHandlingKeys.ALL);
    for (CheckKindSchema kind : CheckKindTable.ALL) {
      for (DefinitionKey key : kind.all()) {
        if (!keys.contains(key)) {
          keys.add(key);
        }
      }
    }
    keys(keys);
    list(
        "oneOf",
        () -> {
          for (CheckKindSchema kind : CheckKindTable.ALL) {
            object(() -> kind(kind));
          }
        });
  }

  private void kind(CheckKindSchema kind) throws IOException {
    json.writeStringField("title", "a check of the kind " + kind.name());
    list(
        "allOf",
        () -> {
          object(() -> anyOf(kind.selectorKeys()));
          if (kind.equals(DockerKeys.KIND)) {
            object(() -> anyOf(ScriptKeys.COMMAND));
          }
          if (kind.equals(ScriptKeys.KIND)) {
            object(() -> object("not", () -> anyOf(DockerKeys.KIND.selectorKeys())));
          }
          List<DefinitionKey> interval = List.of(CheckKeys.INTERVAL);
          if (kind.runs()) {
            object(() -> anyOf(interval));
          } else {
            object(() -> object("not", () -> anyOf(interval)));
          }
        });
  }

  /** Requires at least one of these keys, in any spelling. */
  private void anyOf(List<DefinitionKey> keys) throws IOException {
    list(
        "anyOf",
        () -> {
          for (DefinitionKey key : keys) {
            for (String name : names(key)) {
              object(() -> list("required", () -> json.writeString(name)));
            }
          }
        });
  }

  private static List<String> names(DefinitionKey key) {
    List<String> names = new ArrayList<>(List.of(key.name(), camel(key.name())));
    for (String other : key.others()) {
      names.add(other);
      names.add(camel(other));
    }
    return names;
  }

  private void keys(List<DefinitionKey> keys) throws IOException {
    json.writeStringField("type", "object");
    object(
        "properties",
        () -> {
          for (DefinitionKey key : keys) {
            for (String name : names(key)) {
              object(name, () -> key(key));
            }
          }
        });
    json.writeBooleanField("additionalProperties", false);
  }

  private void key(DefinitionKey key) throws IOException {
    json.writeStringField("description", key.description());
    form(key.form());
  }

  private void form(ValueForm form) throws IOException {
    switch (form) {
      case ValueForm.Text text -> {
        text(text.longest());
        if (!text.shape().equals(ValueForm.Shape.ANY)) {
          // An empty text counts as absent.
          json.writeStringField("pattern", text.shape().pattern().pattern() + "|^$");
        }
      }
      case ValueForm.OneOf word ->
          list(
              "enum",
              () -> {
                json.writeString("");
                for (String each : word.words()) {
                  json.writeString(each);
                }
              });
      case ValueForm.Int whole -> {
        types("integer", "string");
        range(whole.min(), whole.max());
        json.writeStringField("pattern", "^[0-9]{1,18}(\\.0*)?$");
      }
      case ValueForm.IntList integers -> {
        json.writeStringField("type", "array");
        object(
            "items",
            () -> {
              json.writeStringField("type", "integer");
              range(integers.min(), integers.max());
            });
      }
      case ValueForm.Time time -> {
        types("number", "string");
        json.writeNumberField(time.positive() ? "exclusiveMinimum" : "minimum", 0);
        json.writeNumberField("maximum", MAX_TIME);
        String some = time.positive() ? "(?=.*[1-9])" : "";
        json.writeStringField("pattern", "^" + some + "(" + DURATION + ")$");
      }
      case ValueForm.Bool _ -> bool();
      case ValueForm.Checks checks -> {
        if (checks.many()) {
          arrayOf("check");
        } else {
          reference("check");
        }
      }
      case ValueForm.Texts _,
          ValueForm.Pairs _,
          ValueForm.Lists _,
          ValueForm.Part _,
          ValueForm.Parts _,
          ValueForm.Named _,
          ValueForm.EmptyObject _ ->
          collection(form);
    }
  }

  /** A boolean, or its spelling as a string. */
  private void bool() throws IOException {
    list(
        "enum",
        () -> {
          for (boolean bool : new boolean[] {false, true}) {
            json.writeBoolean(bool);
            json.writeString(String.valueOf(bool));
          }
        });
  }

  private void collection(ValueForm form) throws IOException {
    switch (form) {
      case ValueForm.Texts texts -> texts(texts);
      case ValueForm.Pairs pairs -> {
        json.writeStringField("type", "object");
        json.writeNumberField("maxProperties", pairs.max());
        String name = "^(?!consul-)" + pairs.name() + "$";
        object("propertyNames", () -> json.writeStringField("pattern", name));
        object("additionalProperties", () -> text(pairs.longest()));
      }
      case ValueForm.Lists _ -> {
        json.writeStringField("type", "object");
        object(
            "additionalProperties",
            () -> texts(new ValueForm.Texts(Fields.MAX_ENTRIES, JsonDocument.MAX_BYTES)));
      }
      case ValueForm.Part part -> keys(part.keys());
      case ValueForm.Parts parts -> {
        json.writeStringField("type", "array");
        object("items", () -> keys(parts.keys()));
      }
      case ValueForm.Named named -> {
        json.writeStringField("type", "object");
        object("additionalProperties", () -> keys(named.keys()));
      }
      default -> {
        json.writeStringField("type", "object");
        json.writeNumberField("maxProperties", 0);
      }
    }
  }

  private void texts(ValueForm.Texts texts) throws IOException {
    json.writeStringField("type", "array");
    json.writeNumberField("maxItems", texts.max());
    object("items", () -> text(texts.longest()));
  }

  private void text(int longest) throws IOException {
    json.writeStringField("type", "string");
    json.writeNumberField("maxLength", longest);
  }

  private void types(String one, String other) throws IOException {
    list(
        "type",
        () -> {
          json.writeString(one);
          json.writeString(other);
        });
  }

  private void range(long least, long most) throws IOException {
    json.writeNumberField("minimum", least);
    json.writeNumberField("maximum", most);
  }
}
