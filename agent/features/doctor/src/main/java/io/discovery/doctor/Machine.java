package io.discovery.doctor;

import io.discovery.checks.process.ProcessResult;
import io.discovery.checks.process.ProcessRunner;
import io.discovery.document.Durations;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.CheckOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The files and programs of a host. All methods block. A file for which the permission is missing
 * is never taken for an absent one.
 *
 * @param root the directory that stands for {@code /}
 * @param path the directories with programs
 * @param timeout of one program, connection or request
 */
record Machine(Path root, List<Path> path, ProcessRunner processes, Duration timeout) {
  /** The most that is read of a file or a program, bytes: some thousand rules of a firewall. */
  static final int MAX_BYTES = 2 << 20;

  /** This host. Only root's PATH has the directories of the firewall's programs. */
  static Machine local(Duration timeout) {
    return local(timeout, new ProcessRunner());
  }

  /** The same in a process that has a runner already; it must not have two. */
  static Machine local(Duration timeout, ProcessRunner processes) {
    String path =
        Objects.requireNonNullElse(System.getenv("PATH"), "") + ":/usr/sbin:/usr/bin:/sbin:/bin";
    return new Machine(
        Path.of("/"),
        Stream.of(path.split(":", -1)).map(Path::of).filter(Path::isAbsolute).toList(),
        processes,
        timeout);
  }

  Path file(String name) {
    return root.resolve(name.replaceFirst("^/+", ""));
  }

  boolean exists(String name) throws IOException {
    return modified(name).isPresent();
  }

  /** Empty if the file does not exist. */
  Optional<Instant> modified(String name) throws IOException {
    return attributes(name).map(each -> each.lastModifiedTime().toInstant());
  }

  private Optional<BasicFileAttributes> attributes(String name) throws IOException {
    try {
      return Optional.of(Files.readAttributes(file(name), BasicFileAttributes.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** The content of a file, or its last {@link #MAX_BYTES}; empty if there is no such file. */
  Optional<String> read(String name) throws IOException {
    Optional<BasicFileAttributes> found =
        attributes(name).filter(BasicFileAttributes::isRegularFile);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file(name))) {
      in.skipNBytes(Math.max(0, found.get().size() - MAX_BYTES));
      return Optional.of(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8));
    }
  }

  /** The lines {@code NAME=VALUE} of a file; the last one of a name counts. */
  Map<String, String> variables(String name) throws IOException {
    return assignments(read(name).orElse(""));
  }

  static Map<String, String> assignments(String text) {
    Map<String, String> found = new HashMap<>();
    for (String line : text.lines().toList()) {
      String[] parts = line.split("=", 2);
      if (parts.length == 2) {
        found.put(parts[0].strip(), parts[1].strip().replaceFirst("^([\"'])(.*)\\1$", "$2"));
      }
    }
    return found;
  }

  /**
   * The output of a program; empty if it is not installed.
   *
   * @throws NotExamined if it fails
   */
  Optional<String> run(String program, String... arguments) throws NotExamined {
    return run(Set.of(0), program, arguments);
  }

  /** The same for a program that also gives an answer by another exit status than 0. */
  Optional<String> run(Set<Integer> expected, String program, String... arguments)
      throws NotExamined {
    Optional<Path> file =
        path.stream().map(each -> each.resolve(program)).filter(Files::isExecutable).findFirst();
    if (file.isEmpty()) {
      return Optional.empty();
    }
    List<String> words = new ArrayList<>(List.of(arguments));
    words.addFirst(file.get().toString());
    CompletableFuture<ProcessResult> result = new CompletableFuture<>();
    var _ = processes.run(words, timeout, MAX_BYTES, result::complete);
    String byHand = "run " + ShellWords.of(words) + " yourself";
    return switch (result.join()) {
      case ProcessResult.Exited exited when !expected.contains(exited.code()) ->
          throw new NotExamined(
              program + " fails with status " + exited.code(),
              exited.output().matches("(?s).*(not permitted|ermission denied|must be root).*")
                  ? Finding.AS_ROOT
                  : byHand);
      case ProcessResult.Exited exited when CheckOutput.lacksBeginning(exited.output()) ->
          throw new NotExamined(program + " prints more than " + MAX_BYTES + " bytes", byHand);
      case ProcessResult.Exited exited -> Optional.of(exited.output());
      case ProcessResult.TimedOut late ->
          throw new NotExamined(
              program + " did not finish within " + Durations.format(late.after()), byHand);
      case ProcessResult.NotStarted not -> throw new NotExamined(not.why(), byHand);
    };
  }
}
