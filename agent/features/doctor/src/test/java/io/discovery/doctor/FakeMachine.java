package io.discovery.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.checks.process.ProcessRunner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** A host whose files are in a directory, and whose programs are scripts. */
record FakeMachine(Path root) {
  /** One for all tests, because a runner collects every child of the process. */
  private static final ProcessRunner PROCESSES = new ProcessRunner();

  static String recorded(String name) throws IOException {
    try (InputStream in = Objects.requireNonNull(FakeMachine.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  static void assertFinding(
      List<Finding> found, Finding.Status status, String text, String remedy) {
    assertEquals(1, found.size(), found.toString());
    Finding only = found.getFirst();
    assertTrue(
        only.status() == status && only.text().contains(text) && only.remedy().contains(remedy),
        only.toString());
  }

  Machine machine() {
    return machine(Duration.ofMinutes(1));
  }

  Machine machine(Duration timeout) {
    return new Machine(root, List.of(root.resolve("bin")), PROCESSES, timeout);
  }

  Path write(String name, String text) throws IOException {
    Path file = machine().file(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  /** The script runs in the root directory. */
  void program(String name, String script) throws IOException {
    Path file = write("bin/" + name, "#!/bin/sh\ncd \"${0%/*}/..\"\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    Files.setPosixFilePermissions(file.getParent(), PosixFilePermissions.fromString("rwx------"));
  }

  void prints(String name, String output) throws IOException {
    write(name + ".out", output);
    program(name, "cat " + name + ".out");
  }
}
