package io.discovery.jgit;

import io.discovery.git.GitRepository;
import io.discovery.git.GitSettings;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.util.SystemReader;

/** Opens clones. The agent creates it by its name. */
public final class JGitOpener implements GitRepository.Opener {
  /** Separates JGit from the configuration files of this machine. */
  public JGitOpener() {
    // Otherwise SSHD would add Bouncy Castle to the providers of the whole process.
    System.setProperty("org.apache.sshd.security.provider.BC.useNamed", "false");
    SystemReader.setInstance(new NoUserConfiguration(SystemReader.getInstance()));
  }

  @Override
  public GitRepository open(Path directory, GitSettings.Remote remote) throws IOException {
    // The history may contain secrets that no key has any more.
    PrivateFile.createDirectories(directory);
    removeLeftovers(directory);
    Repository repository = new BoundedRepository(directory);
    try {
      if (!repository.getObjectDatabase().exists()) {
        repository.create(/* bare= */ true);
      }
    } catch (IOException | RuntimeException e) {
      repository.close();
      throw e;
    }
    return new JGitRepository(repository, new Fetcher(repository, remote));
  }

  /** A killed fetch leaves locks, which would fail the next one, and temporary packs. */
  private static void removeLeftovers(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = String.valueOf(file.getFileName());
        if (name.endsWith(".lock") || name.endsWith(".keep") || name.startsWith("incoming_")) {
          Files.deleteIfExists(file);
        }
      }
    }
  }
}
