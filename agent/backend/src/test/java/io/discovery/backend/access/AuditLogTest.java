package io.discovery.backend.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.AuditedChange;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log on a real disk. */
class AuditLogTest {
  @TempDir Path data;

  private static AuditEvent event(String key) {
    return new AuditEvent(
        0, "local user root", "", "", new AuditedChange("key.write", key, 3), "done", 7);
  }

  @Test
  void aKeyCannotForgeALine() throws IOException {
    try (AuditLog log =
        new AuditLog(
            Scheduler.SYSTEM, new AccessConfig.Audit(Path.of("audit.log"), 4096, 2), data)) {
      log.add(event("a\"}\n{"));
    }
    List<String> lines = Files.readAllLines(data.resolve("audit.log"));
    assertEquals(1, lines.size());
    assertTrue(lines.getFirst().endsWith("\"old_index\":3,\"new_index\":7}"), lines::toString);
  }

  @Test
  void eachLineHasTheTimeOfItsEvent() throws IOException {
    try (AuditLog log =
        new AuditLog(
            Scheduler.SYSTEM, new AccessConfig.Audit(Path.of("audit.log"), 4096, 2), data)) {
      for (long time : new long[] {0, 0, 1}) {
        log.add(new AuditEvent(time, "c", "v", "t", new AuditedChange("a", "o", 0), "denied", 0));
      }
    }
    String line =
        "{'time':'1970-01-01T00:00:%sZ','client':'c','via':'v','token_accessor':'t','action':'a','object':'o','result':'denied'}"
            .replace('\'', '"');
    assertEquals(
        List.of(line.formatted("00"), line.formatted("00"), line.formatted("00.001")),
        Files.readAllLines(data.resolve("audit.log")));
  }

  @Test
  void onlyTheNewestFilesAreKept() throws IOException {
    for (int i = 0; i < 5; i++) {
      try (AuditLog log =
          new AuditLog(
              Scheduler.SYSTEM, new AccessConfig.Audit(Path.of("audit.log"), 1, 2), data)) {
        log.add(event("key" + i));
      }
    }
    assertTrue(Files.readString(data.resolve("audit.log.1")).contains("key4"));
    assertTrue(Files.readString(data.resolve("audit.log.2")).contains("key3"));
    assertFalse(Files.exists(data.resolve("audit.log.3")));
  }

  @Test
  void eventsThatCannotBeWrittenAreCounted() {
    AuditLog log =
        new AuditLog(
            Scheduler.SYSTEM, new AccessConfig.Audit(Path.of("missing/audit.log"), 4096, 2), data);
    log.add(event("a"));
    log.close();
    MetricValues values = new MetricValues();
    log.collect(values);
    assertEquals(1, values.of(Metric.AUDIT_DROPPED).getFirst().value());
  }
}
