package io.discovery.snapshots.archive;

/**
 * A complete archive whose checksums are correct.
 *
 * @param meta the content of {@code meta.json}
 * @param origin the program whose state the archive holds
 */
public record Archive(ArchiveMeta meta, ArchiveOrigin origin) {
  /**
   * Checks that this program can restore the archive.
   *
   * @throws ArchiveCorruption with the reason and the remedy
   */
  public void requireRestorable() throws ArchiveCorruption {
    if (origin != ArchiveOrigin.DISCOVERY) {
      throw ArchiveCorruption.unsupported(origin);
    }
  }
}
