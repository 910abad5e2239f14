package io.discovery.agent.routes;

import static io.discovery.agent.routes.OpenApiSchemas.described;
import static io.discovery.agent.routes.OpenApiSchemas.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.discovery.agent.routes.OpenApiSchemas.Typed;
import io.discovery.api.agent.OpenApiEndpoint;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.catalog.refusal.RefusalCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the OpenAPI description, as agent/api/src/main/openapi/README.md says. */
final class OpenApiDocument {
  private static final String HEAD =
      """
      openapi: 3.1.0
      info:
        title: discovery HTTP API
        version: v1
        description: >-
          Consul's HTTP API and the routes that discovery adds. A client is identified by its local
          user, certificate or address, or by a token. `x-permission` is what it needs for the
          object that a request names; lists contain only what it may read. Members of request
          bodies are matched in any letter case. Later versions may add members to answers.
          Namespaces and partitions other than `default` are refused.
        license: {name: Apache License 2.0, identifier: Apache-2.0}
      servers:
        - {url: 'http://127.0.0.1:8500', description: The agent of this machine.}
      security: [{}, {token: []}, {bearer: []}]
      paths: {}
      components:
        securitySchemes:
          token: {type: apiKey, in: header, name: X-Consul-Token}
          bearer: {type: http, scheme: bearer}
        responses:
          Error:
            description: The request was refused or has failed. The text says why.
            content: {text/plain: {}}
      """;

  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
  private static final Pattern KEY =
      Pattern.compile(
          "summary|description|path|query|(request-)?headers|uses|(optional-)?body|\\d{3}");

  /** Permissions for single objects: answers leave out those that the client may not read. */
  private static final Set<Permission> BY_OBJECT =
      EnumSet.of(
          Permission.EVENT_READ,
          Permission.KEY_READ,
          Permission.NODE_READ,
          Permission.SERVICE_READ,
          Permission.SESSION_READ);

  private final ObjectMapper yaml =
      YAMLMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();
  private final ObjectNode root = (ObjectNode) yaml.readTree(HEAD);
  private final Map<String, JsonNode> groups = new HashMap<>();
  private final Map<Route, Set<String>> parameters = new HashMap<>();
  private final OpenApiSchemas schemas;

  OpenApiDocument(List<Route> rows, ProductSources sources) throws IOException {
    Map<String, JsonNode> operations = new TreeMap<>();
    Map<String, JsonNode> objects = new TreeMap<>();
    Map<String, String> tags = new HashMap<>();
    for (Path file : sources.descriptions()) {
      JsonNode content = yaml.readTree(file.toFile());
      addAll(content.path("operations"), operations);
      addAll(content.path("groups"), groups);
      addAll(content.path("schemas"), objects);
      String tag = file.getFileName().toString().replace(".yaml", "");
      content.path("operations").fieldNames().forEachRemaining(name -> tags.put(name, tag));
    }
    schemas = new OpenApiSchemas(sources, objects);
    addRefusal(root.withObject("/components/responses/Error"));
    Map<String, ObjectNode> paths = new TreeMap<>();
    operations.forEach((name, entry) -> {
      String[] request = name.split(" ", 2);
      ObjectNode operation =
          paths
              .computeIfAbsent(request[1], _ -> object())
              .putObject(request[0].toLowerCase(Locale.ROOT));
      operation.put("operationId", id(name)).putArray("tags").add(tags.get(name));
      describe(operation, name, row(rows, name), entry);
    });
    root.withObject("/paths").setAll(paths);
    root.withObject("/components/schemas").setAll(schemas.named());
  }

  private static void addAll(JsonNode section, Map<String, JsonNode> to) {
    for (var each : section.properties()) {
      assertNull(to.put(each.getKey(), each.getValue()), each.getKey() + " is in two files");
    }
  }

  /** The described rows, with the names of their query parameters. */
  Map<Route, Set<String>> parameters() {
    return parameters;
  }

  static String name(Route row) {
    return (row.method().isEmpty() ? "GET" : row.method()) + " " + row.pattern();
  }

  private static Route row(List<Route> rows, String operation) {
    return Stream.of(
            VARIABLE.matcher(operation).replaceAll("*"), operation.replaceFirst("\\{.*", ""))
        .flatMap(pattern -> rows.stream().filter(row -> name(row).equals(pattern)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(operation + " has no route; remove its entry"));
  }

  /** Such as {@code getKvByKey}. */
  private static String id(String operation) {
    String words =
        operation
            .toLowerCase(Locale.ROOT)
            .replace("/v1/", "")
            .replace("{", "by ")
            .replace("}", "")
            .replaceFirst("/$", "root");
    return Pattern.compile("\\W+(\\w)")
        .matcher(words)
        .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
  }

  private void describe(ObjectNode operation, String name, Route row, JsonNode entry) {
    entry
        .fieldNames()
        .forEachRemaining(
            key -> assertTrue(KEY.matcher(key).matches(), name + " has the unknown key " + key));
    String permission = RoutePageTest.permission(row);
    operation
        .put("summary", entry.path("summary").asText(row.docs()))
        .put(
            "description",
            ("Permission: " + permission + ". " + entry.path("description").asText()).strip())
        .put("x-permission", permission);
    ArrayNode list = operation.putArray("parameters");
    Matcher variable = VARIABLE.matcher(name);
    assertEquals(variable.find(), entry.has("path"), name + " needs the key path");
    if (entry.has("path")) {
      list.add(parameter("path", variable.group(1) + "!", entry.get("path")));
    }
    for (String key : List.of("body", "optional-body")) {
      if (entry.has(key)) {
        operation.set("requestBody", body(entry.get(key), "").put("required", key.equals("body")));
      }
    }
    ObjectNode responses = operation.putObject("responses");
    entry.properties().stream()
        .filter(each -> each.getKey().matches("\\d+"))
        .forEach(each -> responses.set(each.getKey(), body(each.getValue(), "Success.")));
    ObjectNode headers = object();
    add(row, "", entry, list, headers);
    if (row.elements() != null) {
      String text =
          "string; Keeps the elements that match this expression on the members of `%s`."
              .formatted(OpenApiSchemas.name(row.elements()));
      add(row, "", object().set("query", object().put("filter", text)), list, headers);
    }
    for (String group : groupsOf(row, entry, responses.findValue("application/json") != null)) {
      add(
          row,
          group,
          Objects.requireNonNull(groups.get(group), name + " uses the unknown group " + group),
          list,
          headers);
    }
    for (var each : responses.properties()) {
      // Answers that are only text are errors, which may come before any data is read.
      // The 404 of a brief read is the exception: the data says that the service is unknown.
      JsonNode content = each.getValue().path("content");
      if (!headers.isEmpty()
          && (each.getKey().equals("200")
              || content.has("application/json")
              || (each.getKey().equals("404") && entry.path("query").has("brief"))
              || (content.isEmpty() && row.action() instanceof Route.Action.Read))) {
        ((ObjectNode) each.getValue()).set("headers", headers.deepCopy());
      }
      if (each.getKey().matches("[45]..")) {
        addRefusal((ObjectNode) each.getValue());
      }
    }
    responses.putObject("default").put("$ref", "#/components/responses/Error");
  }

  private void addRefusal(ObjectNode response) {
    String name = RefusalCode.HEADER;
    JsonNode text = response.textNode("string; The cause as a code, such as `permission-denied`.");
    response.withObject("/headers").set(name, shared("headers", "error", name, value(name, text)));
  }

  private static Set<String> groupsOf(Route row, JsonNode entry, boolean json) {
    Set<String> names = new LinkedHashSet<>();
    entry.path("uses").forEach(each -> names.add(each.asText()));
    if (row.action() instanceof Route.Action.Read) {
      names.addAll(List.of("blocking", "indexed", "consistency", "leader", "cache"));
    }
    if (BY_OBJECT.contains(row.permission())) {
      names.add("visibility");
    }
    if (row.scope().ofDatacenter()) {
      names.add("datacenter");
    }
    if (json && !(row.action() instanceof Route.Action.Call(OpenApiEndpoint _))) {
      names.add("json");
    }
    return names;
  }

  /** Adds the parameters and headers of a group, or of the entry itself if the name is empty. */
  private void add(Route row, String group, JsonNode from, ArrayNode list, ObjectNode headers) {
    Set<String> names = parameters.computeIfAbsent(row, _ -> new HashSet<>());
    for (var each : from.path("query").properties()) {
      String name = each.getKey().replace("!", "");
      names.add(name);
      list.add(
          shared("parameters", group, name, parameter("query", each.getKey(), each.getValue())));
    }
    for (var each : from.path("request-headers").properties()) {
      list.add(parameter("header", each.getKey(), each.getValue()));
    }
    for (var each : from.path("headers").properties()) {
      String name = each.getKey().replace("!", "");
      headers.set(name, shared("headers", group, name, value(each.getKey(), each.getValue())));
    }
  }

  private ObjectNode shared(String kind, String group, String name, ObjectNode value) {
    if (group.isEmpty()) {
      return value;
    }
    root.withObject("/components/" + kind).set(group + "." + name, value);
    return object().put("$ref", "#/components/" + kind + "/" + group + "." + name);
  }

  private ObjectNode parameter(String in, String key, JsonNode text) {
    return object().put("name", key.replace("!", "")).put("in", in).setAll(value(key, text));
  }

  private ObjectNode value(String key, JsonNode text) {
    Typed typed = Typed.of(text);
    assertFalse(typed.description().isEmpty(), key + " needs a description after its type");
    return described(object(), typed.description())
        .put("required", key.endsWith("!"))
        .set("schema", schemas.of(typed.type()));
  }

  private ObjectNode body(JsonNode text, String byDefault) {
    Typed typed = Typed.of(text);
    ObjectNode body =
        described(object(), typed.description().isEmpty() ? byDefault : typed.description());
    List<String> types =
        Stream.of(typed.type().split(" or ", -1)).filter(each -> !each.equals("empty")).toList();
    List<String> json = types.stream().filter(each -> !each.contains("/")).toList();
    if (!json.isEmpty()) {
      body.withObject("/content")
          .putObject("application/json")
          .set("schema", schemas.of(String.join(" or ", json)));
    }
    types.stream()
        .filter(each -> each.contains("/"))
        .forEach(each -> body.withObject("/content").putObject(each));
    return body;
  }

  /** JSON with a line for each operation and component, so that changes of two routes merge. */
  String text() {
    return lines(root, "") + "\n";
  }

  private static String lines(JsonNode node, String indent) {
    if (!node.isObject() || indent.length() == 3) {
      return node.toString();
    }
    return node.properties().stream()
        .map(each ->
            "%s \"%s\": %s".formatted(indent, each.getKey(), lines(each.getValue(), indent + " ")))
        .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
  }
}
