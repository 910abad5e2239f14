package io.discovery.raft.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir Path directory;

  @Test
  void aDataDirectoryIsUsedByOneProcessAtATime() throws IOException {
    DataDirectory first = DataDirectory.take(directory);
    IOException e = assertThrows(IOException.class, () -> DataDirectory.take(directory));
    assertTrue(String.valueOf(e.getMessage()).contains("is in use by this process"));
    assertEquals(ProcessHandle.current().pid() + "\n", Files.readString(directory.resolve("lock")));
    first.close();
    DataDirectory.take(directory).close();
  }

  @Test
  void aDataDirectoryOfANewerVersionIsRefused() throws IOException {
    DataDirectory.take(directory).close();
    Path format = directory.resolve("format");
    assertEquals("1\n", Files.readString(format));
    Files.writeString(format, "2\n");
    IOException e = assertThrows(IOException.class, () -> DataDirectory.take(directory));
    assertTrue(
        String.valueOf(e.getMessage())
            .contains("a newer version of discovery has used the directory"));
    Files.writeString(format, "1\n");
    DataDirectory.take(directory).close();
  }

  @Test
  void aMissingDataDirectoryIsCreated() throws IOException {
    Path deep = directory.resolve("a/b/c");
    DataDirectory.take(deep).close();
    assertTrue(Files.isDirectory(deep));
  }

  @Test
  void aFormatThatNeverReachedTheDiskIsWrittenAgain() throws IOException {
    for (int length : new int[] {0, 2}) {
      Path format = Files.write(directory.resolve("format"), new byte[length]);
      DataDirectory.take(directory).close();
      assertEquals("1\n", Files.readString(format));
    }
  }
}
