package io.discovery.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.keys.AccessKeys;
import io.discovery.config.schema.FollowedFiles;
import io.discovery.localstate.files.DefinitionSet;
import io.discovery.localstate.files.DefinitionSet.Input;
import io.discovery.localstate.files.DefinitionSet.PathState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Puppet purges the file of a retitled resource, and writes the new one later in the run. */
class RemovedDeclarationsTest {
  private static final String OLD = "/conf/a.json";
  private static final String NEW = "/conf/b.json";

  private final Readers files = new Readers();
  private final List<Object> nothing = files.inEffect();

  /** The readers of files, as an agent connects them. */
  private static final class Readers {
    final FollowedFiles followed = new FollowedFiles(AgentSchema.ALL);
    final DefinitionSet definitions =
        new DefinitionSet(
            new DefinitionSet.Settings(Duration.ZERO, Set.copyOf(AgentSchema.ALL.names())));
    long now;

    void write(String path, String text) {
      observe(path, new PathState.Contents(text.getBytes(UTF_8)));
    }

    void remove(String path) {
      observe(path, new PathState.Gone());
    }

    private void observe(String path, PathState state) {
      var seen = followed.observe(now, new TreeMap<>(Map.of(path, state)));
      var _ = definitions.step(now, new Input.Seen(seen));
    }

    void puppetRuns(boolean live) {
      followed.puppetRun(now, live);
      var _ = definitions.step(now, new Input.PuppetRun(live));
    }

    boolean watchesRun() {
      return followed.keepsForRun() || definitions.step(now, new Input.TimePassed()).watchRun();
    }

    /** With the problems of all files. */
    List<Object> inEffect() {
      DefinitionSet.Output output = definitions.step(now, new Input.ScanComplete());
      return List.of(output.inEffect(), output.quarantined(), followed.inEffect());
    }
  }

  static List<String> kinds() {
    return BadDeclarationsTest.kinds().stream().filter(each -> !each.equals("templates")).toList();
  }

  private static String sample(String kind) throws Exception {
    return BadDeclarationsTest.file(kind, kind, "");
  }

  /** What an agent has that starts with this one file. */
  private List<Object> only(String path, String kind) throws Exception {
    Readers fresh = new Readers();
    fresh.write(path, sample(kind));
    assertNotEquals(nothing, fresh.inEffect());
    return fresh.inEffect();
  }

  private void purge(String text) {
    files.write(OLD, text);
    files.puppetRuns(true);
    files.remove(OLD);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aRetitledDeclarationIsNeverWithdrawn(String kind) throws Exception {
    purge(sample(kind));
    assertEquals(only(OLD, kind), files.inEffect(), kind);
    files.write(NEW, sample(kind));
    assertEquals(only(NEW, kind), files.inEffect());
    files.puppetRuns(false);
    assertEquals(only(NEW, kind), files.inEffect());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aSuccessorThatWasWrittenFirstTakesOverAtThePurge(String kind) throws Exception {
    files.write(OLD, sample(kind));
    files.puppetRuns(true);
    files.write(NEW, sample(kind));
    files.remove(OLD);
    assertEquals(only(NEW, kind), files.inEffect());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aRemovedFileEndsWithTheRun(String kind) throws Exception {
    purge(sample(kind));
    assertTrue(files.watchesRun());
    files.puppetRuns(false);
    assertEquals(nothing, files.inEffect());
    assertFalse(files.watchesRun());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aRunThatHangsKeepsAFileForFiveMinutes(String kind) throws Exception {
    purge(sample(kind));
    files.now = Duration.ofMinutes(5).toNanos() - 1;
    files.puppetRuns(true);
    assertEquals(only(OLD, kind), files.inEffect());
    files.now++;
    files.puppetRuns(true);
    assertEquals(nothing, files.inEffect());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aFileThatReturnsOutlastsTheRunAndThenEndsAtOnce(String kind) throws Exception {
    purge(sample(kind));
    files.write(OLD, sample(kind));
    files.puppetRuns(false);
    assertEquals(only(OLD, kind), files.inEffect());
    files.remove(OLD);
    assertEquals(nothing, files.inEffect());
  }

  @Test
  void anEditRevokesAPolicyDuringARunAndDoesNotRestoreItsPredecessor() throws Exception {
    purge(sample("policies"));
    files.write(NEW, sample("policies"));
    files.write(NEW, "{}");
    assertEquals(nothing, files.inEffect());
  }

  /** The catalog keeps the last good declarations of the broken paths. */
  @Test
  void aBrokenFileStaysBrokenUntilTheRunEnds() {
    purge("{");
    assertEquals(Set.of(OLD), files.followed.inEffect().get(AccessKeys.POLICIES).brokenPaths());
    files.puppetRuns(false);
    assertEquals(nothing, files.inEffect());
  }

  @Test
  void aTemplateEndsAtOnceAsItDoesForTheRootHelper() throws Exception {
    purge(sample("templates"));
    assertEquals(nothing, files.inEffect());
  }
}
