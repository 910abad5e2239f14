package io.discovery.acceptance.setup;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A copy of the project's scripts on a host with an old Maven, and without objcopy and a JDK.
 * Scripts stand in for sudo, the package manager and Maven. The copy requires Java 99, so that it
 * finds no JDK of this machine.
 */
final class ScriptedHost implements AutoCloseable {
  static final Path PROJECT = Distribution.BUILT.home().resolve("../../../..").normalize();
  static final String QUESTION = "[Y/n]";

  /** The operating system. Debian begins without package lists, as in a new container. */
  enum Kind {
    DEBIAN_12,
    DEBIAN_13,
    FEDORA,
    OTHER
  }

  private final Path root = Distribution.directory("host");
  private final JdkMirror mirror;

  ScriptedHost(Kind kind) throws IOException {
    Command.of("bash", "acceptance/src/test/resources/setup/host.bash", root + "", kind.name())
        .in(PROJECT)
        .check();
    mirror = new JdkMirror(path("jdk"), path("jdk.tar.gz"));
    mirror.pin(path("project"), 99);
  }

  JdkMirror mirror() {
    return mirror;
  }

  Path path(String name) {
    return root.resolve(name);
  }

  /** Returns the words that run a command line of the host's user in the project. */
  List<String> words(String line) {
    return List.of(
        "env",
        "--ignore-environment",
        "--default-signal",
        "--chdir=" + path("project"),
        "PATH=" + path("bin"),
        "HOME=" + path("user"),
        "DISCOVERY_JDK_MIRROR=" + mirror.url(),
        "bash",
        "-c",
        line);
  }

  /** Runs a command line without a terminal. */
  Finished run(String line) {
    return Command.of(words(line).toArray(String[]::new)).run();
  }

  /** Runs a command line on a terminal, and types one answer. */
  Finished answering(String answer, String line) {
    return run("echo %s | script -qec '%s' /dev/null".formatted(answer, line));
  }

  /** Returns the calls of the package manager. */
  List<String> calls() throws IOException {
    return Files.exists(path("calls")) ? Files.readAllLines(path("calls")) : List.of();
  }

  /** Returns the directories in the user's cache. */
  List<Path> cached() throws IOException {
    Path cache = path("user/.cache/discovery");
    if (!Files.exists(cache)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(cache)) {
      return entries.sorted().toList();
    }
  }

  /** Returns the JDK with which Maven ran last. */
  Path javaHome() throws IOException {
    return Path.of(Files.readString(path("java-home")).strip());
  }

  /** Gives the host a new Maven and objcopy. */
  void installBuildTools() {
    run("cp ../maven/bin/mvn ../bin && ../packages/binutils").requireSuccess();
  }

  @Override
  public void close() throws IOException {
    mirror.close();
  }
}
