package io.discovery.snapshots.archive;

import java.io.IOException;

/**
 * An archive that is damaged, incomplete, or not of this program. The message is shown to the
 * operator.
 */
public final class ArchiveCorruption extends IOException {
  private static final long serialVersionUID = 1L;

  private static final String REMEDY = "; transfer the file again, or use another snapshot";

  private final String reason;

  private ArchiveCorruption(String reason, String remedy) {
    super(reason + remedy);
    this.reason = reason;
  }

  /** The archive cannot be decompressed. */
  static ArchiveCorruption undecodable(String why) {
    return new ArchiveCorruption("failed to decompress snapshot: " + why, REMEDY);
  }

  /** The decompressed archive is damaged. */
  static ArchiveCorruption damaged(String why) {
    return new ArchiveCorruption(inFile(why), REMEDY);
  }

  /** The structure of the tar archive is damaged. */
  static ArchiveCorruption unreadable(String why) {
    return damaged("failed reading snapshot: " + why);
  }

  /** The archive is intact, but cannot be restored. */
  static ArchiveCorruption unsupported(ArchiveOrigin origin) {
    return new ArchiveCorruption(inFile(origin.refusal()), "");
  }

  /** Begins as Consul's messages do. */
  private static String inFile(String why) {
    return "failed to read snapshot file: " + why;
  }

  /** The message without the remedy. */
  public String reason() {
    return reason;
  }
}
