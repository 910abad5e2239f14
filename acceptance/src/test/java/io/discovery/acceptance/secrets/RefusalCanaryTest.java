package io.discovery.acceptance.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Json;
import io.discovery.agent.AgentSchema;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigFindings;
import io.discovery.config.ConfigReader;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.config.schema.FollowedValues;
import io.discovery.document.FileFormat;
import io.discovery.document.Keys;
import io.discovery.git.GitKeys;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.files.DefinitionSet.PathState;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.DefinitionSchema;
import io.discovery.notify.NotifyKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
      check.forEach((key, value) -> {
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

  @Test
  void aPasswordWithPunctuationInAUrlIsNotPrinted() throws IOException {
    for (String password : Canary.passwords()) {
      String url = "https://user:" + password + "@db.example.test/a";
      parse("a.json", Mistakes.json(Map.of("service", Samples.service("a", Map.of("http", url)))));
      Object check = Map.of("http", url, "interval", "1s");
      follow(Map.of("git_sync", List.of(Map.of("name", "a", "source", url))));
      follow(Map.of("consul_mirror", Map.of("addresses", List.of(url))));
      follow(Map.of("datacenters", List.of(Map.of("name", "a", "servers", List.of(url)))));
      follow(Map.of("notify", Map.of("contacts", url, "smtp", Map.of("host", url))));
      follow(Map.of("notify", Map.of("channels", Map.of("a", Map.of("url", url)))));
      follow(
          Map.of(
              "external_services",
              List.of(Map.of("name", "a", "node", "a", "checks", List.of(check)))));
      validate(Map.of("crl_url", url, "recursors", List.of(url), "retry_join", List.of(url)));
      for (String address : List.of(url, url.replace("https", "ftp"))) {
        try {
          found.addAll(Canary.find(address, new ApiClient(address, "", "", false, null).address()));
        } catch (ApiException e) {
          found.addAll(Canary.find(address, String.valueOf(e.getMessage())));
        }
      }
    }
    assertEquals("", String.join("\n", found));
  }

  @Test
  void aPasswordWithPunctuationThatLacksItsQuotesInYamlIsNotPrinted() {
    for (String password : Canary.passwords()) {
      for (String space : List.of(" ", "")) {
        String value = space + password;
        parse("a.yaml", "service: {name: a, token:" + value + "}");
        parse("a.yaml", "service:\n  name: a\n  token:" + value);
        follow("a.yaml", "notify: {smtp: {username: a, password:" + value + "}}");
        follow(
            "a.yaml", "notify: {channels: {a: {url: 'http://a', header: {X-Key:" + value + "}}}}");
      }
    }
    assertEquals("", String.join("\n", found));
  }

  private void follow(Map<String, ?> keys) {
    follow("a.json", Mistakes.json(keys));
  }

  /** Reads a file as a running agent does, and searches its problems and what is in effect. */
  private void follow(String name, String text) {
    FollowedFiles files = new FollowedFiles(AgentSchema.ALL);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    PathState file = new PathState.Contents(bytes, DefinitionPermissions.FULL);
    if (files.observe(0, new TreeMap<>(Map.of(name, file))).get(name)
        instanceof PathState.Contents read) {
      found.addAll(Canary.find(text, read.otherProblems().toString()));
    }
    FollowedValues values = files.inEffect();
    found.addAll(
        Canary.find(
            text, values.get(GitKeys.SOURCES).all() + " " + values.get(NotifyKeys.SETTINGS).all()));
  }

  /** Returns the result as text: what was accepted, the problems and the notices. */
  private String parse(String name, String text) {
    String result =
        DefinitionParser.file(name, text.getBytes(StandardCharsets.UTF_8), List.of()).toString();
    found.addAll(Canary.find(text, result));
    return result;
  }

  private String validate(Object configuration) throws IOException {
    ConfigFindings all =
        ConfigReader.inspectFile(AgentSchema.ALL, write(configuration), FileFormat.BY_NAME);
    found.addAll(
        Canary.find(
            Mistakes.json(configuration), all.errors(Kind.CONDITIONAL) + " " + all.notices()));
    return all.errors(Kind.INCOMPLETE).toString();
  }

  private Path write(Object configuration) throws IOException {
    return Files.writeString(directory.resolve("agent.json"), Mistakes.json(configuration));
  }
}
