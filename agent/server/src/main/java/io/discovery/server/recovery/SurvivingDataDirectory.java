package io.discovery.server.recovery;

import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.SurvivingLog;
import io.discovery.raft.recovery.SurvivingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A data directory whose log can be read at least in part. */
public record SurvivingDataDirectory(
    Path directory, SurvivingLog survivingLog, SurvivingServer survivor) {
  /**
   * Reads a directory without changing it. Blocks.
   *
   * @throws IOException with the cause and the remedy if an agent uses the directory, or no part of
   *     a log can be read
   */
  public static SurvivingDataDirectory read(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is not a directory; specify the data_dir of a server");
    }
    DataDirectory.mustBeFree(directory);
    if (!Files.isDirectory(directory.resolve("raft"))) {
      throw new IOException(
          directory
              + " contains no Raft log (directory \"raft\"); specify the data_dir of a server");
    }
    try {
      SurvivingLog survivingLog = SurvivingLog.read(DataDirectory.toRead(directory));
      return new SurvivingDataDirectory(
          directory, survivingLog, survivingLog.survivor(directory.toString()));
    } catch (IOException e) {
      throw new IOException(directory + ": " + e.getMessage(), e);
    }
  }
}
