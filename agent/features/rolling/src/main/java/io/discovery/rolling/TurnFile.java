package io.discovery.rolling;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.json.Json;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.os.Boot;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.rolling.core.LocalTurn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The turns of this machine in the data directory. The file exists only while there are any. */
final class TurnFile {
  private static final System.Logger LOG = System.getLogger("io.discovery.rolling");

  private final Path file;

  /**
   * The content of the file.
   *
   * @param boot the kernel's id of the boot in which it was written
   * @param replaced weights that operators had set before a turn drained their instances
   * @param createdAt when each turn was asked for, ms since the epoch
   * @param checkingSince when it began to wait for its checks, likewise
   */
  record Content(
      String boot,
      List<LocalTurn> turns,
      List<Intervention> replaced,
      Map<String, Long> createdAt,
      Map<String, Long> checkingSince) {
    Content {
      createdAt = Map.copyOf(createdAt);
      checkingSince = Map.copyOf(checkingSince);
    }
  }

  TurnFile(Path data) {
    file = data.resolve("rolling.json");
  }

  boolean exists() {
    return Files.exists(file);
  }

  /** A file that cannot be read counts as one without turns. */
  Content read() {
    try {
      if (exists()) {
        return Json.read(Files.readAllBytes(file), Content.class);
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.log(
          System.Logger.Level.ERROR,
          ("cannot read the saved turns from %s (%s); if other machines are waiting for"
                  + " this node's slots, run \"discovery rolling release NODE\" with the name of"
                  + " this node")
              .formatted(file, e.getMessage()));
    }
    return new Content(Boot.id(), List.of(), List.of(), Map.of(), Map.of());
  }

  void write(Content content) throws IOException {
    if (content.turns().isEmpty() && content.replaced().isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      PrivateFile.replace(file, Json.write(content));
    }
  }

  /** The failure for a command whose step could not be stored. */
  RuntimeException failure(IOException cause) {
    return new HttpProblem(500, "the turn cannot be stored: " + FileFailure.why(cause));
  }
}
