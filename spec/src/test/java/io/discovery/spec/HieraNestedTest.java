package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The option {@code nested} of the Hiera level. */
class HieraNestedTest extends HieraSpec {
  /** Returns an agent whose folder {@code common} has these entries, each as KEY=VALUE. */
  private FakeAgent level(PuppetVersion version, boolean nested, String... entries) {
    String json = Json.write(Stream.of(entries).map(HieraNestedTest::entry).toList());
    FakeAgent agent =
        FakeAgent.answering()
            .with("/v1/kv/common/?recurse", json)
            .with("/v1/kv/defaults?raw", "db: { user: shop, a/b: c }");
    String uris = "uris: ['kv:common/', 'kv:missing/', 'kv:defaults'], ";
    levelWith(
        version, agent.port(), uris + "options: { port: %d, timeout: 20, nested: " + nested + " }");
    return agent;
  }

  private static Map<String, String> entry(String text) {
    String[] parts = text.split("=", 2);
    String value = Base64.getEncoder().encodeToString(parts[1].getBytes(UTF_8));
    return Map.of("Key", "common/" + parts[0], "Value", value);
  }

  @OnEachPuppet
  void foldersAreHashesThatHieraMergesAndInterpolates(PuppetVersion version) {
    String[] entries = {
      "=", "db/=", "db/host=%{facts.networking.hostname}", "db/pool/größe=10", "none/=", "port=80"
    };
    try (FakeAgent _ = level(version, true, entries)) {
      assertEquals(
          Map.of("host", "puppetmaster", "pool", Map.of("größe", "10"), "user", "shop", "a/b", "c"),
          lookup("'db', { merge => deep }"));
      assertEquals("puppetmaster", lookup("'db.host'"));
      assertEquals(Map.of(), lookup("'none'"));
      assertEquals("80", lookup("'port'"));
    }
  }

  @Test
  void withoutTheOptionASlashIsPartOfTheHieraKey() {
    try (FakeAgent _ = level(PuppetVersion.PUPPET_8, false, "db/host=db1")) {
      assertEquals("db1", lookup("'db/host'"));
      assertEquals(Map.of("user", "shop", "a/b", "c"), lookup("'db'"));
    }
  }

  @Test
  void aKeyThatIsAlsoAFolderFailsTheCatalog() {
    try (FakeAgent _ = level(PuppetVersion.PUPPET_8, true, "db/pool=1", "db/pool/size=2")) {
      String message = refusal("db");
      assertContains(message, "the folder kv:common/ has 'db/pool' both as a key and as a folder");
    }
  }

  @Test
  void theDepthIsLimited() {
    try (FakeAgent _ = level(PuppetVersion.PUPPET_8, true, "a/".repeat(33) + "b=1")) {
      assertContains(refusal("a"), "is more than 32 folders deep");
    }
  }
}
