package io.discovery.notify;

import io.discovery.api.json.Json;
import io.discovery.notify.core.LeaderWatch;
import io.discovery.notify.part.Incident;
import io.discovery.os.PrivateFile;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The incidents that this server has reported without the log, so that their recovery also follows
 * a restart. The file exists only while there are any. Belongs to the {@link NotifyLoop}.
 */
final class OwnIncidentsFile {
  private static final System.Logger LOG = System.getLogger("io.discovery.notify");

  private record Stored(String id, long since, String summary, long time, List<String> contacts) {}

  private final Path file;
  private volatile List<Incident> stored = List.of();

  OwnIncidentsFile(Path data) {
    file = data.resolve("incidents.json");
  }

  /** A file that cannot be read counts as an empty one. */
  List<Incident> read() {
    try {
      if (Files.exists(file)) {
        stored =
            Json.readList(Files.readAllBytes(file), Stored.class).stream()
                .map(it ->
                    LeaderWatch.incident(
                        it.id(), it.since(), it.summary(), it.time(), 1, it.contacts()))
                .toList();
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.log(
          Level.WARNING,
          "cannot read %s (%s), so its incidents get no recovery message; delete it"
              .formatted(file, e));
    }
    return stored;
  }

  /** Returns at once, because a hung disk may be what these incidents are about. */
  void update(List<Incident> open) {
    if (!open.equals(stored)) {
      stored = open;
      Threads.forFiles("notify-file").execute(this::write);
    }
  }

  private synchronized void write() {
    List<Incident> open = stored;
    try {
      if (open.isEmpty()) {
        Files.deleteIfExists(file);
      } else {
        PrivateFile.replace(file, Json.write(open.stream().map(OwnIncidentsFile::stored)));
      }
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "cannot write %s (%s), so a restart may lose or repeat a recovery message"
              .formatted(file, e));
    }
  }

  private static Stored stored(Incident of) {
    return new Stored(
        of.id(), of.sinceMillis(), of.last().summary(), of.last().timeMillis(), of.contacts());
  }
}
