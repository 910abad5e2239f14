package io.discovery.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnreadFilesTest {
  private static final Path NOTES = Path.of("/conf.d/notes.txt");
  private static final Path LATER = Path.of("/conf.d/web.jsn");
  private static final Path TEMPORARY = Path.of("/conf.d/web.json20261122-4711-1x2y3z");

  @Test
  void aFileThatIsNotReadIsLoggedOnce() {
    UnreadFiles files = new UnreadFiles();
    assertEquals(Set.of(NOTES), files.unlogged(Set.of(NOTES)));
    assertEquals(Set.of(), files.unlogged(Set.of(NOTES, LATER, TEMPORARY)));
    assertEquals(Set.of(LATER), files.unlogged(Set.of(NOTES, LATER)));
    assertEquals(Set.of(), files.unlogged(Set.of(NOTES, LATER)));
  }
}
