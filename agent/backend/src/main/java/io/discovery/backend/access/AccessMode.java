package io.discovery.backend.access;

import io.discovery.os.PrivateFile;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Whether this agent is enforcing. Unless it is configured, the cluster decides: one that a version
 * without access control has set up is permissive. The last known mode is stored for the time after
 * a start. Any thread.
 */
public final class AccessMode {
  private static final System.Logger LOG = System.getLogger("io.discovery.access");

  private static final String FILE = "access-mode";
  private static final String PERMISSIVE = "permissive";

  private final @Nullable Boolean configured;
  private final Path file;
  private volatile boolean ofCluster;

  /**
   * Reads the last known mode. Must run before anything else is written to the directory.
   *
   * @param configured null: the cluster's mode applies
   */
  public AccessMode(@Nullable Boolean configured, Path data) throws IOException {
    this.configured = configured;
    file = data.resolve(FILE);
    if (Files.exists(file)) {
      ofCluster = !Files.readString(file, StandardCharsets.ISO_8859_1).strip().equals(PERMISSIVE);
    } else {
      ofCluster = !Files.exists(data.resolve("raft")) && !Files.exists(data.resolve("node-id"));
      store();
    }
  }

  /** Whether clients without permission are refused. */
  public boolean isEnforcing() {
    return configured == null ? ofCluster : configured;
  }

  /** Adopts the mode of the cluster; does not block. */
  public void adopt(boolean enforcing) {
    if (enforcing != ofCluster) {
      ofCluster = enforcing;
      Threads.forFiles(FILE).execute(this::store);
    }
  }

  private synchronized void store() {
    try {
      PrivateFile.replace(file, (ofCluster ? "enforcing" : PERMISSIVE) + "\n");
    } catch (IOException e) {
      // After the next start the cluster tells the mode again.
      LOG.log(System.Logger.Level.DEBUG, "access mode not stored file=" + file, e);
    }
  }
}
