package io.discovery.spec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The option {@code nested} of the Hiera level. */
class HieraNestedTest extends HieraSpec {
  /** Returns an agent whose folder {@code common} has these entries, each as KEY=VALUE. */
  private FakeAgent level(PuppetVersion version, boolean nested, String... entries) {
    String json =
        Json.write(
            Stream.of(entries)
                .map(entry -> entry.split("=", 2))
                .map(
                    entry ->
                        Map.of(
                            "Key",
                            "common/" + entry[0],
                            "Value",
                            Base64.getEncoder().encodeToString(entry[1].getBytes(UTF_8))))
                .toList());
    FakeAgent agent =
        FakeAgent.answering()
            .with("/v1/kv/common/?recurse", json)
            .with("/v1/kv/defaults?raw", "db: { user: shop, a/b: c }");
    hiera(
        version,
        """
        version: 5
        hierarchy:
          - name: discovery
            lookup_key: discovery_hiera
            uris: ["kv:common/", "kv:missing/", "kv:defaults"]
            options: { port: %d, timeout: 20, nested: %b }
        """
            .formatted(agent.port(), nested));
    return agent;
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
      assertTrue(
          message.contains("the folder kv:common/ has 'db/pool' both as a key and as a folder"),
          message);
    }
  }

  @Test
  void theDepthIsLimited() {
    try (FakeAgent _ = level(PuppetVersion.PUPPET_8, true, "a/".repeat(33) + "b=1")) {
      String message = refusal("a");
      assertTrue(message.contains("is more than 32 folders deep"), message);
    }
  }
}
