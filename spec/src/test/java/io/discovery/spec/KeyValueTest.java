package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The type {@code discovery_key_value} on each Puppet, and with agents that misbehave. The
 * acceptance tests use real agents.
 */
@Tag("slow")
class KeyValueTest {
  private static final String OLD =
      "[{\"Key\":\"%s\",\"Value\":\"b2xk\",\"Flags\":3,\"ModifyIndex\":5}]";

  @TempDir private Path home;
  @AutoClose private final FakeAgent agent = FakeAgent.answering();

  private Ruby.Finished run(
      PuppetVersion version, String script, boolean preprocess, FakeAgent agent, String manifest) {
    return Ruby.withModules(version, home, script, "" + preprocess)
        .reading("Discovery_key_value { port => " + agent.port() + " }\n" + manifest)
        .run();
  }

  private String failure(FakeAgent agent, String manifest) {
    Ruby.Finished run = run(PuppetVersion.oldest(), "agent.rb", true, agent, manifest);
    assertEquals(1, run.status(), run.output());
    return run.output();
  }

  @OnEachPuppet
  void deferredAndSensitiveValuesAndTokensAreSentAndNotShown(PuppetVersion version) {
    for (boolean preprocess : List.of(true, false)) {
      try (FakeAgent other = FakeAgent.answering()) {
        for (String key : List.of("a", "b", "c", "d")) {
          other.with("/v1/kv/" + key, OLD.formatted(key));
          other.with("/v1/kv/" + key + "?cas=5&flags=3", "true");
        }
        String manifest =
            """
            $late = Deferred('join', [['hidden', 'token'], '-'])
            discovery_key_value {
              'a': value => Sensitive('hidden a'), token => Sensitive('hidden-token');
              'b': value => Deferred('get', [[Sensitive('hidden b')], '0']), token => $late;
              'c': value => Sensitive(Deferred('join', [['hidden c']])), token => Sensitive($late);
              'd': value => Binary('/wAK'), token => Deferred('get', [[Sensitive('hidden-token')], '0']);
            }
            """;
        String output =
            run(version, "agent.rb", preprocess, other, manifest).expectSuccess().output();
        assertEquals(List.of("hidden a", "hidden b", "hidden c", "\u00ff\0\n"), other.bodies());
        assertEquals(List.of("hidden-token"), other.tokens());
        assertLacks(output, "hidden", "Warning");
        assertContains(output, "value changed 'old' to '{sha256}");
      }
    }
  }

  @OnEachPuppet
  void theNextRunOfAProcessReadsTheStoreAgain(PuppetVersion version) {
    String folder = "/v1/kv/app/?recurse";
    String manifest = "8.each |$n| { discovery_key_value { \"app/${n}\": ensure => absent } }";
    run(version, "two_runs.rb", true, agent, manifest).expectSuccess();
    String token = "/v1/acl/token/self";
    assertEquals(List.of(folder, token, folder, token), agent.requests());
  }

  @Test
  void aKeyOfTwoDatacentersIsTwoResourcesAndOtherwiseOne() {
    String two = "discovery_key_value { 'k': ; 'other': name => 'k', %s }";
    assertEquals(
        List.of(), Puppet.any().compile(two.formatted("datacenter => 'paris'")).warnings());
    assertTrue(Puppet.any().refuse(two.formatted("")).contains("already declared"));
  }

  @Test
  void aWriteWhoseAnswerIsLostSucceedsIfTheKeyHasItsValue() {
    agent
        .first(404, "") // the key
        .first(200, "[]") // Git sources
        .first(401, "") // the token
        .first(FakeAgent.NO_RESPONSE, "")
        .with("/v1/kv/k?cas=0&flags=3&dc=paris", "false")
        .with("/v1/kv/k?dc=paris", OLD.formatted("k"));
    String manifest = "discovery_key_value { k: value => old, flags => 3, datacenter => paris }";
    run(PuppetVersion.oldest(), "agent.rb", true, agent, manifest).expectSuccess();
    assertEquals(List.of("old", "old"), agent.bodies());
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "SLOW_BODY"})
  void aRunWaitsOnceForAnAgentThatStalls(FakeAgent.Behavior behavior) {
    try (FakeAgent other = FakeAgent.of(behavior)) {
      String output = failure(other, "discovery_key_value { [a, b, c]: timeout => 1 }");
      assertEquals(3, output.split("did not answer within 1 s", -1).length - 1, output);
      assertTrue(other.requests().size() <= 1, other.requests()::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({"500, No cluster leader", "403, Permission denied", "200, <html>", "200, {}"})
  void nothingIsPurgedAfterAFailedRead(int status, String body) {
    String folder = "/v1/kv/app/?recurse";
    agent.with(folder, status, body);
    String output = failure(agent, "discovery_key_value { 'app/': purge => true, timeout => 2 }");
    assertContains(output, "the agent at 127.0.0.1:" + agent.port());
    assertEquals(List.of(), agent.bodies());
  }

  @Test
  void aPurgeFailsIfAKeyHasChangedSinceItWasRead() {
    String stale =
        "{\"Errors\":[{\"OpIndex\":0,\"What\":\"failed to delete key, index is stale\"}]}";
    agent.with("/v1/kv/app/?recurse", OLD.formatted("app/k")).with("/v1/txn", 409, stale);
    String output = failure(agent, "discovery_key_value { 'app/': purge => true }");
    assertContains(output, "0 of 1 keys are purged; another client has changed app/k");
    assertEquals(
        List.of("[{\"KV\":{\"Verb\":\"delete-cas\",\"Key\":\"app/k\",\"Index\":5}}]"),
        agent.bodies());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'/': purge => true | no leading slash",
        "'a/../b': | no empty, \".\" or \"..\" segment",
        "'app': purge => true | 'purge' applies only to a folder: write 'app/'",
        "'app/': purge => true, value => 1 | a folder with 'purge' cannot have 'value'",
        "k: value => ['hidden'] | the value is not a string, Binary, number or boolean",
        "k: flags => -1 | use a number from 0 to 2^64-1",
        "k: token => 'hidden token' | the parameter token has no valid token",
        "k: ca_file => '/ca.pem' | ca_file has no effect without HTTPS",
      })
  void invalidParametersAreRefusedWithoutARequest(String resource, String part) {
    String output = failure(agent, "discovery_key_value { " + resource + " }");
    assertTrue(output.contains(part) && !output.contains("hidden"), output);
    assertEquals(List.of(), agent.requests());
  }
}
