package io.discovery.git;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads JGit from {@code lib/git} of the distribution when the first clone is opened. So an agent
 * that does not fetch pays neither memory nor start time for it, and the services that these jars
 * provide (file systems, logging) stay invisible to the rest of the agent. Any thread.
 */
public final class GitLibrary implements GitRepository.Opener {
  private static final String OPENER = "io.discovery.jgit.JGitOpener";

  private GitRepository.@Nullable Opener loaded;

  @Override
  public GitRepository open(Path directory, GitSettings.Remote remote)
      throws IOException, SyncFailure {
    return opener().open(directory, remote);
  }

  private synchronized GitRepository.Opener opener() throws SyncFailure {
    if (loaded == null) {
      Path directory = Path.of(System.getProperty("discovery.home", ""), "lib", "git");
      try {
        ClassLoader jars =
            new URLClassLoader("git", jars(directory), GitLibrary.class.getClassLoader());
        loaded =
            Class.forName(OPENER, true, jars)
                .asSubclass(GitRepository.Opener.class)
                .getConstructor()
                .newInstance();
      } catch (IOException | ReflectiveOperationException e) {
        throw new SyncFailure(
            SyncFailure.Kind.CLONE,
            "JGit cannot be loaded from %s (%s); install the package again"
                .formatted(directory, e));
      }
    }
    return loaded;
  }

  private static URL[] jars(Path directory) throws IOException {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
      for (Path each : files) {
        jars.add(each.toUri().toURL());
      }
    }
    return jars.toArray(URL[]::new);
  }
}
