package io.discovery.acceptance.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.discovery.acceptance.Http;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks requests and answers against an OpenAPI description, and records what they have covered.
 * Unlike a client, it refuses members, parameters and Consul's headers that are not described.
 */
final class Description {
  static final JsonMapper JSON = JsonMapper.shared();
  private static final String JSON_TYPE = "application/json";

  private final JsonNode root;
  private final SchemaRegistry registry =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
  private final Map<JsonNode, Schema> compiled = new HashMap<>();
  private final Set<String> operationsLeft = new TreeSet<>();
  private final Set<String> schemasLeft = new TreeSet<>();

  Description(String text) {
    root = JSON.readTree(text);
    for (var path : root.get("paths").properties()) {
      path.getValue()
          .propertyNames()
          .forEach(method -> operationsLeft.add(method + " " + path.getKey()));
    }
    for (var each : root.at("/components/schemas").properties()) {
      if (each.getValue().has("properties")) {
        ((ObjectNode) each.getValue()).put("additionalProperties", false);
        schemasLeft.add(each.getKey());
      }
    }
  }

  /** The operations that have not succeeded yet. */
  Set<String> operationsLeft() {
    return operationsLeft;
  }

  /** The schemas of which no body has had an object yet; an empty list proves nothing. */
  Set<String> schemasLeft() {
    return schemasLeft;
  }

  void check(String method, URI target, String sent, Http.Reply reply) {
    String path = template(target.getRawPath());
    String verb = method.toLowerCase(Locale.ROOT);
    JsonNode operation = root.get("paths").get(path).required(verb);
    String where = method + " " + target + " " + reply.status() + ": ";
    checkQuery(where, operation, Objects.requireNonNullElse(target.getQuery(), ""));
    JsonNode body = operation.path("requestBody");
    if (sent.isEmpty()) {
      assertFalse(body.path("required").asBoolean(false), where + "a body is required");
    } else if (body.required("content").has(JSON_TYPE)) {
      checkValue(where, body.get("content").get(JSON_TYPE).get("schema"), JSON.readTree(sent));
    }
    JsonNode responses = operation.get("responses");
    String status = Integer.toString(reply.status());
    JsonNode response =
        resolved(
            responses.required(responses.has(status) || reply.status() < 400 ? status : "default"));
    checkHeaders(where, response.path("headers"), reply);
    String type = reply.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
    JsonNode content = response.path("content");
    assertTrue(
        type.isEmpty() ? !content.has(JSON_TYPE) : content.has(type),
        where + "the content type \"" + type + "\" is not described");
    if (type.equals(JSON_TYPE)) {
      checkValue(where, content.get(type).get("schema"), JSON.readTree(reply.body()));
    }
    if (reply.status() < 300) {
      operationsLeft.remove(verb + " " + path);
    }
  }

  /** As the specification says, a path without a parameter is preferred. */
  private String template(String path) {
    return root.get("paths").has(path)
        ? path
        : root.get("paths").propertyNames().stream()
            .filter(each -> path.matches(each.replaceAll("\\{\\w+}", "[^/]+")))
            .findFirst()
            .orElseThrow(() -> new AssertionError(path + " is not described"));
  }

  private void checkQuery(String where, JsonNode operation, String query) {
    Map<String, String> given = new HashMap<>();
    for (String pair : query.isEmpty() ? new String[0] : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      given.put(parts[0], parts.length == 2 ? parts[1] : "true");
    }
    for (JsonNode each : operation.get("parameters")) {
      JsonNode parameter = resolved(each);
      if (parameter.get("in").asString().equals("query")) {
        String name = parameter.get("name").asString();
        checkText(where + name, parameter, given.remove(name));
      }
    }
    assertEquals(Map.of(), given, where + "parameters are not described");
  }

  private void checkHeaders(String where, JsonNode headers, Http.Reply reply) {
    Set<String> others = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    others.addAll(reply.headers().map().keySet());
    for (var each : headers.properties()) {
      others.remove(each.getKey());
      checkText(
          where + each.getKey(),
          resolved(each.getValue()),
          reply.headers().firstValue(each.getKey()).orElse(null));
    }
    others.removeIf(name -> !name.matches("(?i)x-(consul|discovery|cache).*"));
    assertEquals(Set.of(), others, where + "headers are not described");
  }

  private void checkText(String where, JsonNode parameter, @Nullable String text) {
    if (text == null) {
      assertFalse(parameter.get("required").asBoolean(), where + " is required");
      return;
    }
    JsonNode schema = parameter.get("schema");
    JsonNode value =
        switch (schema.get("type").asString()) {
          case "string" -> JSON.valueToTree(text);
          case "array" -> JSON.createArrayNode().add(text);
          default -> JSON.readTree(text);
        };
    checkValue(where + "=", schema, value);
  }

  private void checkValue(String where, JsonNode schema, JsonNode value) {
    assertEquals(List.of(), compile(schema).validate(value), () -> where + value);
    cover(schema, value);
  }

  private Schema compile(JsonNode schema) {
    return compiled.computeIfAbsent(
        schema,
        _ ->
            registry.getSchema(
                ((ObjectNode) schema).deepCopy().set("components", root.get("components"))));
  }

  private void cover(JsonNode reference, JsonNode value) {
    schemasLeft.remove(reference.path("$ref").asString("").replaceFirst(".*/", ""));
    JsonNode schema = resolved(reference);
    for (JsonNode each : schema.path("anyOf")) {
      if (compile(each).validate(value).isEmpty()) {
        cover(each, value);
      }
    }
    if (schema.has("items")) {
      value.forEach(each -> cover(schema.get("items"), each));
    }
    for (var each : value.properties()) {
      JsonNode member = schema.path("properties").path(each.getKey());
      cover(member.isObject() ? member : schema.path("additionalProperties"), each.getValue());
    }
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? root.requiredAt(node.get("$ref").asString().substring(1)) : node;
  }
}
