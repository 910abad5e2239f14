package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeIdFileTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 36})
  void anIdThatNeverReachedTheDiskIsReplacedOnce(int length, @TempDir Path data)
      throws IOException {
    Path file = Files.write(data.resolve("node-id"), new byte[length]);
    UUID made = NodeIdFile.readOrCreate(file);
    assertEquals(made, NodeIdFile.readOrCreate(file));
  }

  @Test
  void otherContentIsRefusedAndKept(@TempDir Path data) throws IOException {
    Path file = Files.writeString(data.resolve("node-id"), "web1");
    assertThrows(IOException.class, () -> NodeIdFile.readOrCreate(file));
    assertEquals("web1", Files.readString(file));
  }
}
