package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** While the agent runs, a failure of a lookup names its cause and does not become a value. */
class LookupFailureTest extends HieraSpec {
  /** Unique, because Puppet remembers documents, and tests reuse ports. */
  private final String key = "hiera/" + UUID.randomUUID();

  private final String document = "/v1/kv/" + key + "?raw";

  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  private void useLevel(PuppetVersion version, String onError) {
    String options = "options: { port: %d, on_error: " + onError + " }";
    levelWith(version, agent.port(), "uri: 'kv:" + key + "', " + options);
  }

  private void useLevel(String onError) {
    useLevel(PuppetVersion.PUPPET_8, onError);
  }

  private Outcome.Compiled compileWithDefault() {
    return compile("'a', { default_value => lower }");
  }

  private void assertNoDefaultHides(FakeAgent broken, String part) {
    levelWith(PuppetVersion.PUPPET_8, broken.port(), "options: { port: %d, on_error: default }");
    String call =
        "discovery::endpoints(app, { port => %d, default => [] })".formatted(broken.port());
    assertContains(puppet.refuse(call), part);
    assertContains(puppet.refuse("lookup('discovery::endpoints::app', undef, undef, [])"), part);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "200 | '{' | that is not JSON",
        "200 | '{}' | sent an unexpected response",
        "200 | '[{\"Node\":1}]' | sent an unexpected response",
        "400 | 'Bad request' | answered with status 400 (Bad request)",
        "404 | 'nothing here' | answered with status 404 (nothing here)",
      })
  void noDefaultHidesAnInvalidAnswer(int status, String body, String part) {
    assertNoDefaultHides(agent.withoutIndex().with(APP_IN_DNS, status, body), part);
  }

  @Test
  void noDefaultHidesAnAnswerThatIsTooLong() {
    try (FakeAgent other = FakeAgent.of(FakeAgent.Behavior.TOO_LONG)) {
      assertNoDefaultHides(other, "sent more than 33554432 bytes");
    }
  }

  @Test
  void anUnknownServiceIsEmpty_andTheWarningOrErrorHasTheNearestName() {
    String note = "No service \"app\" is registered now; did you mean apps?";
    agent.with(APP_IN_DNS, 404, note);
    useLevel("fail");
    String call = "discovery::endpoints(app, { port => " + agent.port() + ", min => %d })";
    for (String list : List.of(call, "lookup('discovery::host_ports::app?min=%d')")) {
      Outcome.Compiled compiled =
          puppet.compile("notify { 'n': message => " + list.formatted(0) + ".size }");
      assertEquals(0L, value(compiled));
      assertEquals(1, compiled.warnings().size());
      assertContains(compiled.warnings().getFirst(), note);
      assertContains(puppet.refuse(list.formatted(1)), "minimum of 1: " + note);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"stale", "default"})
  void aDocumentInAnotherEncodingFailsTheCatalogWhateverThePolicy(String onError) {
    useLevel(onError);
    agent.with(document, "a: old");
    assertEquals("old", lookup("'a'"));
    agent.with(document, "# Köln\na: new", StandardCharsets.ISO_8859_1);
    assertContains(refusal("a"), "the document kv:" + key + " is not valid UTF-8");
  }

  @Test
  void aValueOfAFolderInAnotherEncodingFailsOnlyItsOwnLookup() {
    agent.with(
        "/v1/kv/" + key + "/?recurse",
        """
        [{"Key": "%1$s/a", "Value": "S/Zsbg=="}, {"Key": "%1$s/b", "Value": "eA=="}]
        """
            .formatted(key));
    levelWith(
        PuppetVersion.PUPPET_8, agent.port(), "uri: 'kv:" + key + "/', options: { port: %d }");
    assertContains(refusal("a"), "the value of 'a' in kv:" + key + "/ is not valid UTF-8");
    assertEquals("x", lookup("'b'"));
  }

  @OnEachPuppet
  void cipherTextFailsOnlyItsOwnLookup_andEscapesGiveTheTextAsWritten(PuppetVersion version) {
    agent.with(
        document,
        """
        plain: ENC[PKCS7,c2VjcmV0]
        nested: { users: ["db://app:ENC[GPG,c2VjcmV0]@db"] }
        block: >
          ENC[PKCS7,c2Vj
          cmV0]
        escaped: "ENC%{}[PKCS7,c2VjcmV0] %{literal('%')}{host} ENC[0]"
        """);
    useLevel(version, "default");
    for (String name : List.of("plain", "nested", "block")) {
      String message = refusal(name);
      assertContains(message, "the value of '" + name + "' in kv:" + key + " is encrypted");
      assertFalse(message.contains("c2Vj"), message);
    }
    assertEquals("ENC[PKCS7,c2VjcmV0] %{host} ENC[0]", lookup("'escaped'"));
  }

  /** The document had the index 20. A missing key has the index of the store's last deletion. */
  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        // cluster before, cluster and index of the missing document, whether it is lost
        "one, one, 21, false",
        "one, two, 1, true",
        "one, two, 21, true",
        "one, one, 19, true",
        "-, -, 21, false",
        "-, -, 1, true",
        "-, one, 21, false",
        "one, -, 21, false",
      })
  void aMissingDocumentIsLostUnlessItsClusterHasDeletedIt(
      @Nullable String before, @Nullable String after, long index, boolean lost) {
    useLevel("fail");
    agent.at(20, before).with(document, "a: stored");
    assertEquals("stored", lookup("'a'"));
    agent.at(index, after).with(document, 404, "");
    if (lost) {
      assertContains(refusal("a"), "have lost data", "kv:" + key, "discovery snapshot list");
    } else {
      assertEquals("lower", value(compileWithDefault()));
      agent.at(1, "three");
      assertEquals("lower", value(compileWithDefault()), "what was deleted cannot be lost");
    }
  }

  @OnEachPuppet
  void aLostDocumentKeepsItsLastValueUntilItIsWrittenAgain(PuppetVersion version) {
    useLevel(version, "stale");
    agent.at(20, "one").with(document, "a: stored");
    assertEquals("stored", lookup("'a'"));
    agent.at(1, "two").with(document, 404, "");
    for (int catalog = 0; catalog < 2; catalog++) {
      Outcome.Compiled compiled = compileWithDefault();
      assertEquals("stored", value(compiled));
      assertContains(compiled.warnings().getFirst(), "have lost data", "restore a snapshot");
    }
    agent.at(5, "two").with(document, "a: again");
    assertEquals("again", lookup("'a'"));
    agent.at(6, "two").with(document, 404, "");
    Outcome.Compiled deleted = compileWithDefault();
    assertEquals("lower", value(deleted));
    assertEquals(List.of(), deleted.warnings());
  }

  @Test
  void theErrorNamesTheFileWhoseRemovalAcceptsALoss_whichHasNoValues() throws IOException {
    useLevel("fail");
    agent.at(20, "one").with(document, "a: s3cr3t");
    lookup("'a'");
    agent.at(1, "two").with(document, 404, "");
    Path file = Path.of(refusal("a").replaceAll("(?s).*delete (\\S+\\.seen).*", "$1"));
    assertFalse(Files.readString(file).contains("s3cr3t"));
    Files.delete(file);
    assertEquals("lower", value(compileWithDefault()));
  }
}
