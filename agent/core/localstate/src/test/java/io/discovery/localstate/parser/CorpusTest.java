package io.discovery.localstate.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.discovery.document.Keys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Tests the parser and the schema with the same valid and invalid definitions. The specs of the
 * Puppet module use them, too.
 */
class CorpusTest {
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(DefinitionSchema.json());

  private static JsonNode corpus(String name) throws IOException {
    try (InputStream in = CorpusTest.class.getResourceAsStream("/definitions/" + name)) {
      return new ObjectMapper().readTree(Objects.requireNonNull(in));
    }
  }

  private static List<String> parserProblems(String definition) {
    byte[] bytes = definition.getBytes(StandardCharsets.UTF_8);
    List<String> problems = new ArrayList<>();
    if (DefinitionParser.file("f", bytes, List.of()) instanceof ParseResult.Refused<?> refused) {
      refused.problems().forEach(problem -> problems.add(problem.toString()));
    }
    return problems;
  }

  private static List<String> schemaProblems(String definition) {
    return SCHEMA.validate(definition, InputFormat.JSON).stream().map(Error::toString).toList();
  }

  @TestFactory
  List<DynamicTest> parserAndSchemaAcceptValidDefinitions() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Map.Entry<String, JsonNode> each : corpus("valid.json").properties()) {
      String definition = each.getValue().toString();
      tests.add(
          DynamicTest.dynamicTest(
              each.getKey(),
              () -> {
                assertEquals(List.of(), parserProblems(definition));
                assertEquals(List.of(), schemaProblems(definition));
              }));
    }
    return tests;
  }

  @TestFactory
  List<DynamicTest> parserAndSchemaRefuseInvalidDefinitions() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Map.Entry<String, JsonNode> each : corpus("invalid.json").properties()) {
      String definition = each.getValue().toString();
      tests.add(
          DynamicTest.dynamicTest(
              each.getKey(),
              () -> {
                assertEquals(false, parserProblems(definition).isEmpty(), "the parser accepts it");
                assertEquals(false, schemaProblems(definition).isEmpty(), "the schema accepts it");
              }));
    }
    return tests;
  }

  @Test
  void parserAndSchemaAcceptBothSpellingsOfAKey() {
    String definition =
        """
        {"Service": {"Name": "web", "EnableTagOverride": true, "Checks": [
          {"CheckID": "c", "HTTP": "https://localhost/", "TLSSkipVerify": true, "Interval": "10s",
           "DeregisterCriticalServiceAfter": "90m"},
          {"DockerContainerID": "db", "ScriptArgs": ["x"], "Interval": "10s"},
          {"GRPC": "localhost:1", "GRPCUseTLS": true, "Interval": "10s"},
          {"OSService": "nginx", "Interval": "10s"}]}}
        """;
    assertEquals(List.of(), parserProblems(definition));
    assertEquals(List.of(), schemaProblems(definition));
    for (DefinitionKey key : keys()) {
      assertEquals(Keys.fold(key.name()), Keys.fold(DefinitionSchema.camel(key.name())));
    }
  }

  private static List<DefinitionKey> keys() {
    List<DefinitionKey> keys = new ArrayList<>(ServiceKeys.ALL);
    keys.addAll(CheckKeys.ALL);
    keys.addAll(ResultHandlingKeys.ALL);
    CheckKindTable.ALL.forEach(kind -> keys.addAll(kind.all()));
    return keys;
  }

  /** Without an example, parser and schema could treat a key differently. */
  @Test
  void everyKeyHasAValidExample() throws IOException {
    Set<String> used = new TreeSet<>();
    collect(corpus("valid.json"), used);
    Set<String> missing = new TreeSet<>();
    for (DefinitionKey key : keys()) {
      if (!used.contains(key.name())) {
        missing.add(key.name());
      }
    }
    assertEquals(Set.of("ai", "connect", "kind", "proxy", "shell", "token"), missing);
  }

  private static void collect(JsonNode node, Set<String> names) {
    for (Map.Entry<String, JsonNode> each : node.properties()) {
      names.add(each.getKey());
      collect(each.getValue(), names);
    }
    if (node.isArray()) {
      node.forEach(each -> collect(each, names));
    }
  }
}
