package io.discovery.snapshots.archive;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;

/**
 * {@code SHA256SUMS}: the digests of the other files, one per line, in the format of {@code
 * sha256sum}.
 */
final class Checksums {
  private static final String SEPARATOR = "  ";

  private final Map<ArchiveEntry, String> sums = new EnumMap<>(ArchiveEntry.class);

  void put(ArchiveEntry entry, byte[] sum) {
    sums.put(entry, HexFormat.of().formatHex(sum));
  }

  byte[] encode() {
    StringBuilder text = new StringBuilder();
    sums.forEach((entry, sum) -> text.append(sum + SEPARATOR + entry.file() + "\n"));
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** Compares the digests in the file with those that were computed. */
  void check(byte[] file) throws ArchiveCorruption {
    Set<ArchiveEntry> seen = EnumSet.noneOf(ArchiveEntry.class);
    for (String line : new String(file, StandardCharsets.ISO_8859_1).split("\n", -1)) {
      if (!line.isEmpty()) {
        seen.add(check(line));
      }
    }
    for (ArchiveEntry entry : sums.keySet()) {
      if (!seen.contains(entry)) {
        throw damaged("file missing for \"" + entry.file() + "\"");
      }
    }
  }

  private ArchiveEntry check(String line) throws ArchiveCorruption {
    int separator = line.indexOf(SEPARATOR);
    ArchiveEntry entry =
        separator < 0 ? null : ArchiveEntry.named(line.substring(separator + SEPARATOR.length()));
    String found = entry == null ? null : sums.get(entry);
    if (entry == null || found == null) {
      throw damaged("a line of SHA256SUMS is invalid");
    }
    if (!found.equalsIgnoreCase(line.substring(0, separator))) {
      throw damaged("hash check failed for \"" + entry.file() + "\"");
    }
    return entry;
  }

  private static ArchiveCorruption damaged(String why) {
    return ArchiveCorruption.damaged("failed checking integrity of snapshot: " + why);
  }
}
