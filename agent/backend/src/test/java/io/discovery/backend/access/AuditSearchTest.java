package io.discovery.backend.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acl.AuditedChange;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding the write of a key in the audit log. */
class AuditSearchTest {
  private static AuditEvent write(String client, String key, long index) {
    return new AuditEvent(
        1000, client, "", "", new AuditedChange("key.write", key, 0), "done", index);
  }

  private static Optional<AuditEvent> find(AuditLog log, String key, long index) {
    return log.find(key, index).toCompletableFuture().join();
  }

  @Test
  void aWriteIsFoundByKeyAndIndexAlsoInARotatedFile(@TempDir Path data) throws IOException {
    Files.writeString(
        data.resolve("audit.log"),
        "{\"time\":\"cut\",\"new_index\":7}\nno JSON \"new_index\":7}\n");
    try (AuditLog log =
        new AuditLog(Scheduler.SYSTEM, new AccessConfig.Audit(Path.of("audit.log"), 1, 3), data)) {
      log.add(write("of an earlier cluster", "a \"b\"", 7));
      log.add(write("first", "a \"b\"", 7));
      log.add(write("other key", "c", 7));
      assertEquals(Optional.of(write("first", "a \"b\"", 7)), find(log, "a \"b\"", 7));
      log.add(write("second", "c", 17));
      assertEquals(Optional.of(write("second", "c", 17)), find(log, "c", 17));
      assertEquals(Optional.of(write("other key", "c", 7)), find(log, "c", 7));
      assertEquals(Optional.empty(), find(log, "c", 8));
    }
  }
}
