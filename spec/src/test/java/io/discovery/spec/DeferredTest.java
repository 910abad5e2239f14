package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The function {@code discovery::endpoints} in a {@code Deferred} on a node: with the agent code of
 * each Puppet version, the Ruby of this machine, and only those files of the modules that
 * pluginsync copies.
 */
@Tag("slow")
class DeferredTest {
  /** Far above the timeout and the start of Ruby, far below the wait without a timeout. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(60);

  /** A run waits this long for a leader; enough for one attempt on a busy machine. */
  private static final String RETRY_TIMEOUT = "timeout => 3";

  private static final String PATH = "/v1/health/service/db?passing&in-dns&brief";
  private static final String ONE =
      """
      [{"Node":{"Node":"web1","Address":"192.0.2.1","Datacenter":"home"},
        "Service":{"ID":"db","Service":"db","Tags":[],"Address":"","Port":5432}}]
      """;

  @TempDir private Path home;

  private static List<Arguments> everyPuppetEitherWay() {
    List<Arguments> all = new ArrayList<>();
    for (PuppetVersion version : PuppetVersion.selected()) {
      all.add(Arguments.of(version, true));
      all.add(Arguments.of(version, false));
    }
    return all;
  }

  private Ruby.Finished apply(PuppetVersion version, boolean preprocess, String manifest) {
    return Ruby.withModules(version, home, "agent.rb", "" + preprocess).reading(manifest).run();
  }

  private String deferred(String file, int port, String options) {
    return """
    file { '%s/%s':
      content => Deferred('discovery::json', [
        Deferred('discovery::endpoints', ['db', { 'port' => %d, default => ['none'], %s }]),
      ]),
    }
    """
        .formatted(home, file, port, options);
  }

  private String written(String file) throws IOException {
    return Files.readString(home.resolve(file)).replaceAll("\\s", "");
  }

  @ParameterizedTest
  @MethodSource("everyPuppetEitherWay")
  @Tag(OnEachPuppet.TAG)
  void aRunThatStartsTheAgentUsesTheDefaultUntilTheAgentAnswers(
      PuppetVersion version, boolean preprocess) throws IOException {
    try (FakeAgent agent = FakeAgent.answering().withoutLeaderUntil("/started").with(PATH, ONE)) {
      String manifest =
          deferred("early", agent.port(), RETRY_TIMEOUT)
              + deferred("late", agent.port(), RETRY_TIMEOUT)
              + """
              exec { 'start the agent':
                command => '/usr/bin/curl --silent --noproxy 127.0.0.1 http://127.0.0.1:%d/started',
                require => File['%s/early'],
                before  => File['%s/late'],
              }
              """
                  .formatted(agent.port(), home, home);
      String output = apply(version, preprocess, manifest).expectSuccess().output();
      String found =
          "[{\"address\":\"192.0.2.1\",\"datacenter\":\"home\",\"id\":\"db\",\"node\":\"web1\","
              + "\"port\":5432,\"tags\":[]}]";
      assertEquals("[\"none\"]", written("early"), output);
      assertEquals(preprocess ? "[\"none\"]" : found, written("late"), output);
      assertContains(
          output,
          "discovery::endpoints('db'): the agent at 127.0.0.1:%d answered with status 500 (No"
                  .formatted(agent.port())
              + " cluster leader); the default is used");
      if (version != PuppetVersion.PUPPET_8) {
        // The start of Ruby takes seconds, and the next run is the same for all versions.
        return;
      }
      output = apply(version, preprocess, manifest).expectSuccess().output();
      assertEquals(found, written("early"), output);
      assertEquals(found, written("late"), output);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStalledAgentDelaysARunByTheTimeoutAndFailsItOnlyWithoutADefault(boolean preprocess)
      throws IOException {
    PuppetVersion version = PuppetVersion.PUPPET_8;
    try (FakeAgent agent = FakeAgent.of(FakeAgent.Behavior.SLOW_BODY)) {
      String two =
          deferred("one", agent.port(), "timeout => 0.4")
              + deferred("two", agent.port(), "timeout => 0.4");
      long begun = System.nanoTime();
      String output = apply(version, preprocess, two).expectSuccess().output();
      Duration took = Duration.ofNanos(System.nanoTime() - begun);
      assertTrue(took.compareTo(TIME_LIMIT) < 0, "it took " + took);
      assertEquals("[\"none\"]", written("two"), output);
      assertEquals(List.of(PATH), agent.requests(), "only one request may wait");

      Ruby.Finished failed =
          apply(
              version,
              preprocess,
              deferred("three", agent.port(), "timeout => 0.4, on_error => 'fail'"));
      assertFalse(failed.status() == 0, failed.output());
      assertContains(failed.output(), "did not answer within 0.4 s, so the");
      assertFalse(Files.exists(home.resolve("three")));
    }
  }
}
