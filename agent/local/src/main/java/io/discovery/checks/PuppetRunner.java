package io.discovery.checks;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of Puppet: the summary of its last run and its two lock files. The files are
 * Puppet's own or, if the agent may not read those, the copies that {@code
 * discovery-puppet.service} keeps. Reading blocks, so it has its own thread.
 */
final class PuppetRunner {
  /** Largest summary that is read, bytes: a hundred times the usual size. */
  private static final int MAX_SUMMARY = 256 << 10;

  /** Largest lock file that is read, bytes. It holds a pid, or a reason that a person typed. */
  private static final int MAX_LOCK = 16 << 10;

  /** Longest part of that reason that is shown, characters. */
  private static final int MAX_REASON = 200;

  /** Runs that may wait: more than any configuration needs. */
  private static final int WAITING = 16;

  private final Path defaultDirectory;
  private final ExecutorService thread = Threads.pool("check-puppet", 1, WAITING);

  /**
   * @param defaultDirectory directory of the files for checks that do not set one
   */
  PuppetRunner(Path defaultDirectory) {
    this.defaultDirectory = defaultDirectory;
  }

  void run(CheckKind.Puppet puppet, NetworkProbe<CheckResult> probe) {
    String directory = puppet.stateDirectory();
    try {
      Path where = directory.isEmpty() ? defaultDirectory : Path.of(directory);
      probe.onTimeout(() ->
          CheckResult.critical(
              "timed out reading the result of the last Puppet run from "
                  + where
                  + "; check the file system of that directory"));
      thread.execute(() -> read(where, puppet.maxAge(), probe));
    } catch (RejectedExecutionException | InvalidPathException e) {
      probe.end(CheckResult.critical("the check was not run: " + e.getMessage()));
    }
  }

  private static void read(Path directory, Duration maxAge, NetworkProbe<CheckResult> probe) {
    CheckResult result =
        PuppetVerdict.evaluate(readState(directory), maxAge, System.currentTimeMillis() / 1000);
    probe.context().runOnContext(_ -> probe.end(result));
  }

  static PuppetVerdict.State readState(Path directory) {
    return new PuppetVerdict.State(
        directory.toString(), summary(directory), disabled(directory), inProgress(directory));
  }

  private static PuppetVerdict.Found summary(Path directory) {
    try {
      byte[] bytes = bytes(directory.resolve("last_run_summary.yaml"), MAX_SUMMARY);
      if (bytes == null) {
        return new PuppetVerdict.Found.Unusable(
            "it is not a regular file, or is larger than " + MAX_SUMMARY + " bytes");
      }
      String text = new String(bytes, StandardCharsets.UTF_8);
      return new PuppetVerdict.Found.Run(RunSummary.read(text));
    } catch (NoSuchFileException e) {
      return new PuppetVerdict.Found.Missing();
    } catch (AccessDeniedException e) {
      return new PuppetVerdict.Found.Unusable("the agent's user has no permission to read it");
    } catch (IOException e) {
      return new PuppetVerdict.Found.Unusable("it cannot be read (" + e + ")");
    } catch (RunSummary.Malformed e) {
      return new PuppetVerdict.Found.Unusable(String.valueOf(e.getMessage()));
    }
  }

  /** Why Puppet's agent is disabled, or null if it is not. A malformed lock disables it, too. */
  private static @Nullable String disabled(Path directory) {
    Path lock = directory.resolve("agent_disabled.lock");
    // A directory that cannot be read says nothing about the lock.
    if (!Files.exists(lock)) {
      return null;
    }
    try {
      byte[] bytes = bytes(lock, MAX_LOCK);
      if (bytes == null || bytes.length == 0) {
        return "";
      }
      Fields fields =
          Fields.of(JsonDocument.readObject("lock", bytes), new Problems("agent_disabled.lock"));
      return printable(fields.text("disabled_message", ""));
    } catch (NoSuchFileException e) {
      return null;
    } catch (IOException | DocumentException e) {
      return "";
    }
  }

  /** The text on one line, cut to {@link #MAX_REASON}. */
  private static String printable(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(MAX_REASON)
        .forEach(c -> line.appendCodePoint(Character.isISOControl(c) ? ' ' : c));
    return line.toString().strip();
  }

  /** Whether the process in the lock exists: a killed run leaves its lock behind. */
  private static boolean inProgress(Path directory) {
    try {
      byte[] bytes = bytes(directory.resolve("agent_catalog_run.lock"), MAX_LOCK);
      if (bytes == null) {
        return false;
      }
      long pid = Long.parseLong(new String(bytes, StandardCharsets.US_ASCII).strip());
      return ProcessHandle.of(pid).isPresent();
    } catch (IOException | NumberFormatException e) {
      return false;
    }
  }

  /** The content, or null if the file is not a regular file or larger than allowed. */
  static byte @Nullable [] bytes(Path file, int largest) throws IOException {
    if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
      return null;
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(largest + 1);
      return bytes.length > largest ? null : bytes;
    }
  }

  void close() {
    var _ = thread.shutdownNow();
  }
}
