package io.discovery.git;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.discovery.document.secret.Secret;
import io.discovery.git.part.GitProblem;
import io.discovery.git.part.GitSource;
import io.discovery.git.part.GitState;
import io.discovery.jgit.JGitOpener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A repository, its clone, and the store to which the source "s" writes below "p/". */
abstract class SyncFixture {
  static final GitRepository.Opener OPENER = new JGitOpener();
  static final GitSettings.Mapping FILES =
      new GitSettings.Mapping("p/", "", List.of(), false, false, false);
  static final GitSettings.Mapping EXPANDED =
      new GitSettings.Mapping("p/", "", List.of(), true, false, false);

  @TempDir Path home;
  Origin origin;
  GitRepository clone;
  Store store = new Store();
  GitSettings.Mapping mapping = FILES;
  int maxDeletePercent = 20;

  @BeforeEach
  void open() throws IOException, SyncFailure {
    origin = new Origin(home.resolve("origin"));
    clone = OPENER.open(home.resolve("clone"), settings().remote());
  }

  @AfterEach
  void close() {
    clone.close();
    origin.close();
  }

  GitSettings settings() {
    GitSettings.Remote remote =
        new GitSettings.Remote(
            "file://" + home.resolve("origin"), "main", null, home, "", Secret.EMPTY);
    return new GitSettings(
        "s", remote, mapping, Duration.ofHours(1), false, maxDeletePercent, Secret.EMPTY);
  }

  /** Synchronises as a new leader does. */
  boolean sync(String accepted) throws IOException {
    return new Synchronizer(settings(), store).sync(clone, store.state.termStart(), accepted);
  }

  boolean commitAndSync() throws IOException {
    String _ = origin.commit();
    return sync("");
  }

  GitProblem problem() {
    GitSource.Reported reported = GitState.in(store.state).source("s").problem();
    assertNotNull(reported);
    return reported.what();
  }
}
