package io.discovery.config;

import io.discovery.document.DocumentException;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Stores the last good versions of the definition files, in the format of {@link
 * LastGoodConfiguration}. The next process continues from them, so a restart changes nothing: a
 * broken file keeps its services, and an id that two files declare stays with its owner.
 */
public final class LastGoodDefinitions {
  private static final System.Logger LOG = System.getLogger("io.discovery.config");

  private final Path file;

  /** A disk that hangs must not stop the thread that reads the definitions. */
  private final Loop loop;

  private volatile List<ConfigFile> wanted = List.of();

  public LastGoodDefinitions(Scheduler scheduler, Path data) {
    loop = scheduler.loop("last-good", this::write);
    file = data.resolve("last-good-definitions.jsonl");
  }

  /** Returns what the last process has stored, without the files that are deleted now. Blocks. */
  public List<ConfigFile> read() {
    try {
      wanted = Files.exists(file) ? LastGoodConfiguration.files(file) : List.of();
    } catch (IOException | DocumentException | InvalidPathException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot read the copy of the last good definitions in "
              + file
              + "; if a definition file is broken now, the agent has no earlier version to use;"
              + " delete the copy");
    }
    return wanted.stream()
        .filter(each -> !Files.notExists(each.path(), LinkOption.NOFOLLOW_LINKS))
        .toList();
  }

  /** Replaces the stored versions in the background. One thread. */
  public void keep(List<ConfigFile> files) {
    if (!files.equals(wanted)) {
      wanted = files;
      loop.wake();
    }
  }

  private Duration write() {
    List<ConfigFile> files = wanted;
    try {
      if (files.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        PrivateFile.replace(file, LastGoodConfiguration.text(files, ConfigFile::trusted));
      }
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot update the copy of the last good definitions in %s (%s); if any definition files are refused, correct them before the agent restarts"
              .formatted(file, FileFailure.why(e)));
    }
    return Loop.UNTIL_WOKEN;
  }

  /** Ends the writing. */
  public void close() {
    loop.close();
  }
}
