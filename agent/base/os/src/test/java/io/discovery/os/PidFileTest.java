package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PidFileTest {
  private static final String OWN = Long.toString(ProcessHandle.current().pid());

  @TempDir private Path directory;

  @Test
  void theFileOfAnEarlierProcessIsOverwritten() throws IOException {
    Path file = Files.writeString(directory.resolve("agent.pid"), "4711 and more\n");
    PidFile pid = new PidFile(file);
    pid.write();
    assertEquals(OWN, Files.readString(file));
    pid.remove();
    try (var left = Files.list(directory)) {
      assertEquals(0, left.count());
    }
    pid.remove();
  }

  @Test
  void theFileOfAnotherProcessIsNotRemoved() throws IOException {
    Path file = Files.writeString(directory.resolve("agent.pid"), "1");
    new PidFile(file).remove();
    assertTrue(Files.exists(file));
  }

  @Test
  void aFileThatCannotBeWrittenIsNamed() {
    Path file = directory.resolve("none/agent.pid");
    IOException refused = assertThrows(IOException.class, () -> new PidFile(file).write());
    String why = String.valueOf(refused.getMessage());
    assertTrue(why.startsWith("pid_file " + file + " cannot be written: " + file + ": no"), why);
    assertFalse(Files.exists(file));
  }
}
