package io.discovery.os;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages about files that cannot be used. */
class FileFailureTest {
  private static final Path DATA = Path.of("/var/lib/discovery");

  @Test
  void theMessageForADataDirectoryOfAnotherUserContainsTheRemedy() {
    AccessDeniedException denied = new AccessDeniedException(DATA + "/raft/forming");
    String message =
        FileFailure.why(
            new IOException("data directory: " + FileFailure.why(denied), denied), DATA);
    assertStartsWith(
        message, "data directory: /var/lib/discovery/raft/forming: permission denied. ");
    String chown = "chown -R " + System.getProperty("user.name") + ": /var/lib/discovery";
    assertContains(message, chown);
  }

  @Test
  void noRemedyIsGivenForFilesOutsideTheDataDirectory() {
    assertEquals(
        "/etc/key.pem: permission denied",
        FileFailure.why(new AccessDeniedException("/etc/key.pem"), DATA));
  }

  @Test
  void aFileInPlaceOfADirectoryIsNamed(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("data"), "");
    try {
      Files.createDirectories(file);
    } catch (IOException e) {
      assertEquals(file + ": exists, but is not a directory", FileFailure.why(e, file));
      return;
    }
    throw new AssertionError("a file became a directory");
  }
}
