package io.discovery.acceptance.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Json;
import io.discovery.agent.AgentSchema;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigFindings;
import io.discovery.config.ConfigReader;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.document.Keys;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.DefinitionSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Neither a refusal nor a parsed value prints a secret. This runs the agent's readers in this
 * process, because there are more than a thousand cases; {@link CanaryTest} runs agents.
 */
class RefusalCanaryTest {
  /** Keys of definitions whose free text is published. Every other one needs a sample. */
  private static final Set<String> PUBLIC =
      Set.of(
          "address",
          "aliasnode",
          "aliasservice",
          "check",
          "checkid",
          "checks",
          "contact",
          "expectbody",
          "id",
          "meta",
          "name",
          "notes",
          "serviceid",
          "shell",
          "socketpath",
          "tags");

  private final Samples samples = new Samples("127.0.0.1:1");
  private final Json schema = Json.of(DefinitionSchema.json()).get("$defs");
  private final List<String> found = new ArrayList<>();

  @TempDir Path directory;

  @Test
  void everyKeyOfADefinitionWithFreeTextIsPublicOrHasASample() {
    Set<String> unclassified = new TreeSet<>();
    for (String kind : List.of("check", "service")) {
      Json keys = schema.get(kind).get("properties");
      keys.names().stream()
          .filter(key -> isFreeText(keys.get(key)))
          .forEach(key -> unclassified.add(Keys.fold(key)));
    }
    unclassified.removeAll(PUBLIC);
    for (Map<?, ?> check : samples.checks()) {
      check.forEach(
          (key, value) -> {
            if (value.toString().contains(Canary.MARKER)) {
              unclassified.remove(Keys.fold(key.toString()));
            }
          });
    }
    assertEquals(Set.of(), unclassified, "add a check to secrets/checks.json, or a key to PUBLIC");
  }

  private static boolean isFreeText(Json form) {
    return switch (form.get("type").text()) {
      case "string" -> form.get("pattern").value() == null;
      case "array" -> isFreeText(form.get("items"));
      case "object" -> isFreeText(form.get("additionalProperties"));
      default -> false;
    };
  }

  @Test
  void aDefinitionPrintsNoSecret() {
    for (Map<?, ?> check : samples.checks()) {
      Object valid = Map.of("service", Samples.service("a", check));
      String result = parse("a.json", Mistakes.json(valid));
      assertTrue(result.startsWith("Accepted") && !result.contains("Refused"), result);
      Mistakes.of(valid).forEach(wrong -> parse("a.json", Mistakes.json(wrong)));
    }
    Mistakes.syntaxErrors().forEach(this::parse);
    assertEquals("", String.join("\n", found));
  }

  @Test
  void credentialsUnderAnyOtherKeyOfADefinitionAreNotPrinted() {
    for (Map<?, ?> check : samples.checks()) {
      for (String key : keysThatAreNotPublic("check")) {
        Object service = Samples.service("a", Mistakes.with(check, key, Mistakes.URL));
        parse("a.json", Mistakes.json(Map.of("service", service)));
      }
    }
    for (String key : keysThatAreNotPublic("service")) {
      parse("a.json", Mistakes.json(Map.of("service", Map.of("name", "a", key, Mistakes.URL))));
    }
    assertEquals("", String.join("\n", found));
  }

  private List<String> keysThatAreNotPublic(String kind) {
    return schema.get(kind).get("properties").names().stream()
        .filter(key -> !PUBLIC.contains(Keys.fold(key)))
        .toList();
  }

  @Test
  void aConfigurationPrintsNoSecret() throws IOException {
    assertEquals("[]", validate(samples.configuration()));
    for (Map.Entry<Object, Object> key : samples.configuration().entrySet()) {
      for (Object wrong : Mistakes.of(Map.of(key.getKey(), key.getValue()))) {
        validate(wrong);
      }
    }
    assertEquals("", String.join("\n", found));
  }

  @Test
  void credentialsUnderAnyKeyOfTheConfigurationAreNotPrintedInARefusal() throws IOException {
    for (String key : AgentSchema.ALL.names()) {
      validate(Map.of(key, Mistakes.URL));
      validate(Map.of(key, List.of(Mistakes.URL)));
    }
    validate(Map.of("retry_join", List.of("provider=aws secret_access_key=" + Canary.MARKER)));
    assertEquals("", String.join("\n", found));
  }

  @Test
  void aParsedConfigurationPrintsNoSecret() throws IOException, ConfigException {
    AgentOptions options = new AgentOptions();
    options.dev = true;
    options.configFiles.add(write(samples.configuration()));
    assertEquals(
        List.of(),
        Canary.find("configuration", ConfigReader.read(AgentSchema.ALL, options).toString()));
  }

  /** Returns the result as text: what was accepted, the problems and the notices. */
  private String parse(String name, String text) {
    String result =
        DefinitionParser.file(name, text.getBytes(StandardCharsets.UTF_8), List.of()).toString();
    found.addAll(Canary.find(text, result));
    return result;
  }

  private String validate(Object configuration) throws IOException {
    ConfigFindings all = ConfigReader.inspectFile(AgentSchema.ALL, write(configuration));
    found.addAll(
        Canary.find(
            Mistakes.json(configuration), all.errors(Kind.CONDITIONAL) + " " + all.notices()));
    return all.errors(Kind.INCOMPLETE).toString();
  }

  private Path write(Object configuration) throws IOException {
    return Files.writeString(directory.resolve("agent.json"), Mistakes.json(configuration));
  }
}
