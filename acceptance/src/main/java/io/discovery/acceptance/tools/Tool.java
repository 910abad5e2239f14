package io.discovery.acceptance.tools;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A program that runs until the test closes it, with its output in a file. */
public final class Tool implements AutoCloseable {
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final Process process;
  private final Path log;

  /** Starts a command line; its output goes to a new file in the directory. */
  public Tool(Path directory, String... line) throws IOException {
    log = Files.createTempFile(directory, "tool", ".log");
    process =
        new ProcessBuilder(line)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
  }

  /**
   * Starts a command line without the variables of this process, and never as root.
   *
   * @param user runs it if the tests run as root; must be able to enter the directory
   * @param line may begin with variables, as NAME=VALUE
   */
  public static Tool unprivileged(String user, Path directory, String... line) throws IOException {
    List<String> all = new ArrayList<>();
    if (ROOT) {
      String group = Command.of("id", "-g", user).text().strip();
      all.addAll(List.of("setpriv", "--reuid=" + user, "--regid=" + group, "--init-groups"));
    }
    all.addAll(List.of("env", "-i", "PATH=/usr/bin:/bin", "HOME=" + directory));
    all.addAll(List.of(line));
    return new Tool(directory, all.toArray(String[]::new));
  }

  /** Looks for a program where packages put it. */
  public static Optional<String> find(String name) {
    String path = System.getenv("PATH") + File.pathSeparator + "/usr/sbin";
    return Stream.of(path.split(File.pathSeparator, -1))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, name).toAbsolutePath())
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }

  /** Polls like {@link Eventually#await}, and fails at once if the program has ended. */
  public <T> T await(String wanted, Eventually.Probe<T> poll, Predicate<? super T> asWanted) {
    return Eventually.await(
        wanted + "; the log is in " + log,
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("the program ended: " + Files.readString(log));
          }
          return poll.poll();
        },
        asWanted);
  }

  /** Returns the lines that the program has written. */
  public List<String> logged() throws IOException {
    return Files.readAllLines(log);
  }

  /** Asks the program to stop, and kills it and its children if it does not. */
  public void stop() {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroy();
    Object _ =
        process
            .onExit()
            .completeOnTimeout(process, Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .join();
    process.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public void close() {
    stop();
  }
}
