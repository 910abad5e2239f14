package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens and denied access in the Hiera level and in {@code discovery::endpoints}. */
class DeniedLookupTest extends HieraSpec {
  private static final String REGISTERED = APP + "?brief";
  private static final String OPTIONS = LONG_TIMEOUT + "\n      ";

  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  private String endpoints(String options) {
    return "notice(discovery::endpoints('app', { port => %d, timeout => 20, passing => false, %s }))"
        .formatted(agent.port(), options);
  }

  @Test
  void aLookupNamesTheMachineOfItsCatalog() throws IOException {
    agent.with(COMMON, "a: b").with(REGISTERED, ONE);
    assertEquals("b", level(PuppetVersion.PUPPET_8, agent.port(), OPTIONS).lookup("'a'"));
    puppet.compile(endpoints(""));
    List<String> sent = agent.userAgents();
    assertTrue(sent.stream().allMatch(it -> it.matches("discovery-puppet/.+")), sent::toString);
  }

  @Test
  void aTokenIsSentOnlyIfItIsConfigured(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "filed\r\n");
    agent.with(COMMON, "a: b").with(REGISTERED, ONE);
    for (String option : List.of("", "token: local", "token_file: " + file)) {
      assertEquals(
          "b", level(PuppetVersion.PUPPET_8, agent.port(), OPTIONS + option).lookup("'a'"));
    }
    puppet.compile(endpoints("token => Sensitive('s3cr3t')"));
    assertEquals(List.of("local", "filed", "s3cr3t"), agent.tokens());
  }

  @Test
  void anInvalidTokenFailsTheCatalogAndIsNotShown() {
    String ofFunction = puppet.refuse(endpoints("token => \"s3cr3t\\nx\""));
    level(PuppetVersion.PUPPET_8, agent.port(), "token: [s3cr3t]");
    for (String message : List.of(ofFunction, refusal("a"))) {
      assertTrue(message.contains("has no valid token") && !message.contains("s3cr3t"), message);
    }
    level(PuppetVersion.PUPPET_8, agent.port(), "token_file: /dev/null/token");
    assertTrue(refusal("a").contains("the token_file /dev/null/token cannot be read"));
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 403, 404})
  void aDeniedOrFilteredAnswerFailsTheCatalogWithTheRemedy(int status) {
    for (String path : List.of(NODE, REGISTERED)) {
      var _ =
          status == 403
              ? agent.with(path, status, "Permission denied")
              : agent.withFiltered(path, status, "[]");
    }
    String ofFunction = puppet.refuse(endpoints(""));
    level(PuppetVersion.PUPPET_8, agent.port(), LONG_TIMEOUT);
    for (String message : List.of(ofFunction, refusal("a"))) {
      assertContains(message, "denied access", ": grant ");
    }
  }

  @Test
  void anAnswerThatPermissionsEmptyIsDeniedToo() {
    String folder = "/v1/kv/all/?recurse";
    for (String path : List.of(folder, REGISTERED)) {
      agent.with(path, 404, "").withHeaders(path, "X-Discovery-Hidden-By-ACLs: true");
    }
    levelWith(PuppetVersion.PUPPET_8, agent.port(), "uri: 'kv:all/', options: { port: %d }");
    assertContains(refusal("a"), "denied access, so the document kv:all/", ": grant ");
    puppet.useHiera(null);
    assertContains(puppet.refuse(endpoints("")), "denied access, so the endpoints", ": grant ");
  }

  @OnEachPuppet
  void withDefaultsADeniedDocumentCausesOneWarningAndOthersAreRead(PuppetVersion version) {
    agent.with(NODE, 403, "Permission denied").with(COMMON, "a: b");
    Outcome.Compiled compiled =
        level(version, agent.port(), OPTIONS + "on_error: default").compile("'a'");
    assertEquals("b", value(compiled));
    assertEquals(1, compiled.warnings().size(), compiled.warnings()::toString);
    assertTrue(compiled.warnings().getFirst().contains("discovery::policy"));
    assertEquals(List.of(NODE, COMMON), agent.requests());
  }
}
