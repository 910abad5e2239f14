package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTrustTest {
  @TempDir Path temporary;

  private Path inner;
  private Path file;

  @BeforeEach
  void make() throws IOException {
    // The temporary directory of this machine may itself be a symbolic link.
    inner = Files.createDirectory(temporary.toRealPath().resolve("inner"));
    file = Files.writeString(inner.resolve("file"), "");
    mode(inner, "rwxr-xr-x");
    mode(file, "rwxr-xr-x");
  }

  private static void mode(Path path, String mode) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  @Test
  void aFileIsTrustedIfOnlyItsOwnerMayWriteItsPath() throws IOException {
    assertNull(FileTrust.of(file));
  }

  @Test
  void aFileThatItsGroupMayWriteIsNamed() throws IOException {
    mode(file, "rwxrwxr-x");
    assertEquals(
        new FileTrust.Violation(file + " is writable by its group", "chmod go-w " + file),
        FileTrust.of(file));
  }

  @Test
  void aWorldWritableParentDirectoryIsNamedUnlessItIsSticky() throws IOException {
    mode(inner, "rwxrwxrwx");
    assertEquals(
        new FileTrust.Violation(inner + " is writable by everybody", "chmod go-w " + inner),
        FileTrust.of(file));
    Files.setAttribute(inner, "unix:mode", 01777);
    assertNull(FileTrust.of(file));
  }

  @Test
  void allDirectoriesOnTheWayOfASymbolicLinkAreChecked() throws IOException {
    Path open = Files.createDirectory(inner.resolveSibling("open"));
    Path link = Files.createSymbolicLink(open.resolve("link"), Path.of("../inner/file"));
    mode(open, "rwxr-xr-x");
    assertNull(FileTrust.of(link));
    mode(open, "rwxrwxrwx");
    assertEquals(
        new FileTrust.Violation(open + " is writable by everybody", "chmod go-w " + open),
        FileTrust.of(link));
    mode(open, "rwxr-xr-x");
    mode(inner, "rwxrwxrwx");
    assertEquals(
        new FileTrust.Violation(inner + " is writable by everybody", "chmod go-w " + inner),
        FileTrust.of(link));
  }

  @Test
  void aLoopOfSymbolicLinksIsRejected() throws IOException {
    Path round = inner.resolve("round");
    Path _ = Files.createSymbolicLink(round, round);
    assertThrows(IOException.class, () -> FileTrust.of(round));
  }
}
