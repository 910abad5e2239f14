package io.discovery.datacenters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.federation.Announcement;
import io.discovery.federation.Directory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server still knows of other datacenters after a restart. */
class DirectoryFileTest {
  private static final Directory CONFIGURED = Directory.of("home", List.of("seed:8300"));
  private static final Directory LEARNED =
      CONFIGURED
          .join("[fd00::2]:8300")
          .learn(
              "paris",
              new Announcement(
                  "",
                  List.of(new Announcement.Server("p1", "192.0.2.1:8300", true)),
                  Map.of("rome", List.of(new Announcement.Server("r1", "192.0.2.2:8300", false)))));

  private final Path data;

  DirectoryFileTest(@TempDir Path data) {
    this.data = data;
    new DirectoryFile(data).save(LEARNED);
  }

  private Directory restart(Directory configured) {
    return new DirectoryFile(data).restore(configured);
  }

  @Test
  void joinedAddressesAndThePoolSurviveARestart() {
    assertEquals(LEARNED, restart(CONFIGURED));
  }

  @Test
  void thePoolIsForgottenWhenRetryJoinWanHasChanged() {
    assertEquals(Set.of(), restart(Directory.of("home", List.of("other:8300"))).names());
  }

  @Test
  void aDamagedFileIsIgnoredAndReplaced() throws IOException {
    Path file = data.resolve("datacenters.pb");
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 5));
    DirectoryFile damaged = new DirectoryFile(data);
    assertEquals(CONFIGURED, damaged.restore(CONFIGURED));
    damaged.save(LEARNED);
    assertEquals(LEARNED, restart(CONFIGURED));
  }

  @Test
  void aWriteThatHasFailedIsMadeUpForByTheNext() throws IOException {
    Path later = data.resolve("later");
    Files.createFile(later);
    DirectoryFile file = new DirectoryFile(later);
    file.save(LEARNED);
    Files.delete(later);
    Files.createDirectory(later);
    file.save(LEARNED);
    assertEquals(LEARNED, new DirectoryFile(later).restore(CONFIGURED));
  }
}
