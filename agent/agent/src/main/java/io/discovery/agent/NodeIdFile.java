package io.discovery.agent;

import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The stored id of a client agent. A server has its id in its log. */
final class NodeIdFile {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  private NodeIdFile() {}

  /** Returns the stored id, or stores a new one if there is none. Blocks. */
  static UUID readOrCreate(Path file) throws IOException {
    if (Files.exists(file)) {
      // Versions up to 0.4.0 did not sync the file. A power cut could leave it empty, or with zero
      // bytes, which trim() removes. A client agent has no vote, so it may take another id.
      String stored = Files.readString(file, StandardCharsets.ISO_8859_1).trim();
      if (!stored.isEmpty()) {
        return parse(file, stored);
      }
      LOG.log(System.Logger.Level.WARNING, file + " is empty, so the agent creates a new node id");
    }
    UUID made = UUID.randomUUID();
    PrivateFile.replace(file, made.toString());
    return made;
  }

  private static UUID parse(Path file, String stored) throws IOException {
    try {
      return UUID.fromString(stored);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          file + " does not contain a UUID; remove it, and the agent creates a new one", e);
    }
  }
}
