package io.discovery.backend.access;

import io.discovery.acl.AuditedChange;
import io.discovery.document.JsonStreams;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/** Finds a write of a key in the files of the audit log. Blocks. */
final class AuditSearch {
  private AuditSearch() {}

  /** Reads the current file first, then the rotated ones. */
  static Optional<AuditEvent> find(Path file, int rotated, String key, long index)
      throws IOException {
    for (int i = 0; i <= rotated; i++) {
      try {
        Optional<AuditEvent> found = inFile(i == 0 ? file : Path.of(file + "." + i), key, index);
        if (found.isPresent()) {
          return found;
        }
      } catch (NoSuchFileException e) {
        // Not rotated so often yet, or just rotated.
      }
    }
    return Optional.empty();
  }

  /** The last match: the file may have lines of an earlier cluster with the same indexes. */
  private static Optional<AuditEvent> inFile(Path file, String key, long index) throws IOException {
    String ending = "\"new_index\":" + index + "}";
    Optional<AuditEvent> last = Optional.empty();
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Optional<AuditEvent> found =
            line.endsWith(ending) ? parse(line, key, index) : Optional.empty();
        last = found.isPresent() ? found : last;
      }
    }
    return last;
  }

  private static Optional<AuditEvent> parse(String line, String key, long index) {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser in = JsonStreams.parser(line.toCharArray())) {
      in.nextToken();
      for (String name = in.nextName(); name != null; name = in.nextName()) {
        in.nextToken();
        fields.put(name, in.getString());
      }
      String action = fields.getOrDefault("action", "");
      if (!action.startsWith("key.") || !key.equals(fields.get("object"))) {
        return Optional.empty();
      }
      return Optional.of(
          new AuditEvent(
              Instant.parse(fields.getOrDefault("time", "")).toEpochMilli(),
              fields.getOrDefault("client", ""),
              fields.getOrDefault("via", ""),
              fields.getOrDefault("token_accessor", ""),
              new AuditedChange(action, key, Long.parseLong(fields.getOrDefault("old_index", ""))),
              fields.getOrDefault("result", ""),
              index));
    } catch (JacksonException | DateTimeParseException | NumberFormatException e) {
      return Optional.empty(); // a line that a crash has cut, or that another program has written
    }
  }
}
