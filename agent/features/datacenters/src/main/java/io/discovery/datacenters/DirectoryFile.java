package io.discovery.datacenters;

import io.discovery.federation.Directory;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * What a server has learned of other datacenters, so that it finds and admits them after a restart
 * although the configured servers are down. The file exists only if there is another datacenter.
 */
final class DirectoryFile {
  private static final System.Logger LOG = System.getLogger("io.discovery.datacenters");

  private final Path file;
  private byte[] written = {};

  DirectoryFile(Path dataDirectory) {
    file = dataDirectory.resolve("datacenters.pb");
  }

  /**
   * Adds the content of the file. A damaged file is ignored: its content is learned again. Blocks.
   */
  Directory restore(Directory configured) {
    if (!Files.exists(file)) {
      return configured;
    }
    try {
      written = Files.readAllBytes(file);
      Directory stored = DatacenterCodec.decodeDirectory(written);
      return configured.restore(stored.own().equals(configured.own()) ? stored : exchange());
    } catch (IOException | IllegalArgumentException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot read the list of known datacenters from "
              + file
              + " ("
              + e.getMessage()
              + "); if you joined datacenters with \"discovery join -wan\", join them again");
      return configured;
    }
  }

  /**
   * Keeps the content for a revert of {@code datacenter}, and returns the one that was kept before.
   */
  private Directory exchange() throws IOException {
    Path kept = file.resolveSibling("datacenters-previous.pb");
    byte[] previous = Files.exists(kept) ? Files.readAllBytes(kept) : written;
    PrivateFile.replace(kept, written);
    return DatacenterCodec.decodeDirectory(previous);
  }

  /** Writes the file if its content has changed. Blocks. */
  void save(Directory directory) {
    byte[] content = DatacenterCodec.encode(directory);
    if (Arrays.equals(content, written)) {
      return;
    }
    try {
      PrivateFile.replace(file, content);
      written = content;
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot save the list of known datacenters to " + file + " (" + e.getMessage() + ")");
    }
  }
}
