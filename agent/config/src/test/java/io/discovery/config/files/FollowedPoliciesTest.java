package io.discovery.config.files;

import static io.discovery.config.files.WatchedDirectories.put;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.config.ConfigFile;
import io.discovery.config.ConfigReader;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.document.FileFormat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Policies in the configuration directories, for a running agent and for {@code validate}. */
class FollowedPoliciesTest {
  private static final ConfigSchema SCHEMA = CoreKeys.with(List.of());
  @TempDir Path dir;

  private static String policy(String name) {
    return "policies:\n- name: " + name + "\n  rules: {operator: read}\n";
  }

  private static List<AclPolicy> await(WatchedDirectories watching, String names, Path... broken)
      throws InterruptedException {
    Set<String> paths = Stream.of(broken).map(Path::toString).collect(Collectors.toSet());
    return watching
        .await(all ->
            all.policies().brokenPaths().equals(paths)
                && all.policies().policies().stream()
                    .map(AclPolicy::name)
                    .toList()
                    .toString()
                    .equals(names))
        .policies()
        .policies();
  }

  private String problems() {
    return Validator.validate(List.of(dir), FileFormat.BY_NAME, SCHEMA).problems().toString();
  }

  @Test
  void rulesAreTextOrAnObject() throws Exception {
    put(
        dir.resolve("a.yaml"),
        """
        policies:
          - name: a
            certnames: "*.lan"
            pp_roles: [web]
            pp_auth_roles: [ops]
            rules: |
              key_prefix "a/" { policy = "write" }
          - name: b
            rules: {key_prefix: {a/: {policy: write}}}
        """);
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      List<AclPolicy> both = await(watching, "[a, b]");
      assertEquals(
          new CertificateSelector(List.of("*.lan"), List.of("web"), List.of("ops")),
          both.getFirst().certificates());
      assertEquals(both.getFirst().rules(), both.getLast().rules());
      assertEquals("{\"key_prefix\": {\"a/\": {\"policy\": \"write\"}}}", both.getLast().text());
    }
  }

  @Test
  void aRetitledPolicyStaysBesideItsSuccessorUntilThePuppetRunEnds() throws Exception {
    AtomicBoolean running = new AtomicBoolean(true);
    put(dir.resolve("a.yaml"), policy("a"));
    try (WatchedDirectories watching = new WatchedDirectories(Duration.ZERO, running::get, dir)) {
      await(watching, "[a]");
      Files.delete(dir.resolve("a.yaml"));
      assertEquals(Map.of(), watching.rescan());
      put(dir.resolve("b.yaml"), policy("b"));
      await(watching, "[b, a]");
      running.set(false);
      await(watching, "[b]");
      assertTrue(watching.history().stream().noneMatch(it -> it.policies().policies().isEmpty()));
    }
  }

  @Test
  void withoutAPuppetRunARemovedPolicyEndsAtOnce() throws Exception {
    Path inner = Files.createDirectory(dir.resolve("puppet.d"));
    put(inner.resolve("a.yaml"), policy("a"));
    try (WatchedDirectories watching =
        new WatchedDirectories(Duration.ofHours(1), () -> false, inner)) {
      put(inner.resolve("b.yaml"), policy("b"));
      await(watching, "[a, b]");
      Files.delete(inner.resolve("a.yaml"));
      await(watching, "[b]");
      Files.move(inner, dir.resolve("moved"));
      await(watching, "[]");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "read} | reed} | 3 | reed",
        "{operator: read} | 'operator = \"reed\"' | 3 | line 1 of the rules",
        "{operator: read} | [] | 3 | neither a string nor an object",
        "rules: | rule: | 2 | rules: is missing",
        "name: a | name: a b | 2 | not a valid policy name",
        "`  rules` | rules | 3 | rules",
        "policies | polices | 1 | policies",
        "read} | read}} | 3 | YAML",
        "read} | read}\\n  pp_roles: '' | 4 | empty",
        "read} | read}\\n  certnames: a, b | 4 | write a list",
        "read} | read}\\n- {name: A, rules: ''} | 4 | is also the name of the policy at",
      })
  void aBrokenFileDeclaresNothingIsNamedAndLetsTheAgentStart(
      String text, String by, int line, String reason) throws Exception {
    Path file = dir.resolve("a.yaml");
    put(file, policy("a").replace(text, by.replace("\\n", "\n")));
    put(dir.resolve("b.yaml"), policy("b"));
    String problems = problems();
    assertContains(problems, file + ":" + line + ":", reason);
    assertEquals(
        List.of(), ConfigReader.inspect(SCHEMA, List.of(dir), FileFormat.BY_NAME).problems());
    assertNotEquals(
        List.of(), ConfigReader.inspectFile(SCHEMA, file, FileFormat.BY_NAME).problems());
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      await(watching, "[b]", file);
      assertEquals(Set.of(file.toString()), watching.rescan().keySet());
      put(file, policy("a"));
      await(watching, "[a, b]");
    }
  }

  @Test
  void twoFilesWithTheSameNameAreRefusedUntilOneIsRemoved() throws Exception {
    Path first = dir.resolve("a.yaml");
    Path second = dir.resolve("b.yaml");
    put(first, policy("a"));
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      await(watching, "[a]");
      put(second, policy("a"));
      await(watching, "[]", first, second);
      assertEquals(2, watching.rescan().size());
      assertTrue(problems().contains("is also the name of the policy at " + first + ":2"));
      Files.delete(second);
      await(watching, "[a]");
      assertEquals(Map.of(), watching.rescan());
    }
  }

  @Test
  void aFileThatOthersMayWriteIsRefused() throws Exception {
    Path file = dir.resolve("a.yaml");
    put(file, policy("a"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
    assertTrue(problems().contains("policies are accepted only from files"), this::problems);
    try (WatchedDirectories watching = new WatchedDirectories(dir)) {
      await(watching, "[]", file);
    }
  }

  /** The last good configuration is that of the last start, and may have removed policies. */
  @ParameterizedTest
  @CsvSource({"name: a, 1", "nome: a, 0"})
  void onlyThePresentFilesCountAfterAStartWithTheLastGoodConfiguration(String name, int policies)
      throws Exception {
    Path file = dir.resolve("a.yaml");
    put(file, policy("a").replace("name: a", name));
    ConfigFile old = new ConfigFile(file, true, true, policy("a").getBytes(StandardCharsets.UTF_8));
    CompletableFuture<ConfigDirectories.Definitions> first = new CompletableFuture<>();
    try (var _ =
        ConfigDirectories.start(
            List.of(dir),
            FileFormat.BY_NAME,
            List.of(old),
            SCHEMA,
            Duration.ZERO,
            () -> false,
            first::complete)) {
      assertEquals(policies, first.get(1, TimeUnit.MINUTES).policies().policies().size());
    }
  }
}
