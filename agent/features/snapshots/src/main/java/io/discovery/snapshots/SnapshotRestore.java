package io.discovery.snapshots;

import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.os.FileFailure;
import io.discovery.snapshots.archive.Archive;
import io.discovery.snapshots.archive.ArchiveCorruption;
import io.discovery.snapshots.archive.ArchiveReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;

/**
 * Restores the state of an archive. First the whole archive is verified. Then its state is
 * replicated through the log in parts, and the last command replaces the old state with it. Blocks;
 * not for an event loop.
 */
final class SnapshotRestore {
  /**
   * Size of a part, bytes: that of the largest value of a key, so that other writes never wait
   * longer than they would for such a value.
   */
  private static final int PART_BYTES = HttpLimits.KV_BODY;

  private final CatalogAccess catalog;
  private final String token;
  private final String id = UUID.randomUUID().toString();
  private final ByteArrayOutputStream part = new ByteArrayOutputStream(PART_BYTES);
  private String digest = PendingRestore.initialDigest(id);
  private long parts;

  private SnapshotRestore(CatalogAccess catalog, String token) {
    this.token = token;
    this.catalog = catalog;
  }

  /** An archive that can be read several times. */
  interface Source {
    InputStream open() throws IOException;
  }

  /**
   * Restores the archive; returns the log index at which its state takes effect.
   *
   * @param token secret of the client's token
   * @param cluster UUID of the cluster that restores the archive, or empty. Sessions of another
   *     cluster end, because their holders do not exist here
   * @throws HttpProblem if the archive is refused
   * @throws CommandFailure if the catalog cannot be written
   */
  static long run(CatalogAccess catalog, String token, Source archive, String cluster) {
    try {
      Archive checked;
      try (InputStream in = archive.open()) {
        checked = ArchiveReader.read(in, ArchiveReader.State.IGNORED);
      }
      checked.requireRestorable();
      if (checked.meta().size() > HttpLimits.RESTORED_STATE) {
        throw new HttpProblem(
            413,
            "restore refused: the state in this snapshot has %d bytes, but this agent's heap allows only %d; set -Xmx%dm in DISCOVERY_JAVA_OPTS"
                .formatted(
                    checked.meta().size(),
                    HttpLimits.RESTORED_STATE,
                    (checked.meta().size() >> 17) + 1));
      }
      String from = checked.meta().cluster();
      boolean isOtherCluster = !from.isEmpty() && !cluster.isEmpty() && !from.equals(cluster);
      return new SnapshotRestore(catalog, token).replicate(archive, isOtherCluster);
    } catch (ArchiveCorruption e) {
      throw new HttpProblem(500, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new HttpProblem(500, "failed to read snapshot file: " + FileFailure.why(e));
    }
  }

  private long replicate(Source archive, boolean endSessions) throws IOException {
    submit(new Command.RestoreBegin(id));
    try (InputStream in = archive.open()) {
      Archive _ = ArchiveReader.read(in, this::piece);
      endPart();
      return end(endSessions);
    } catch (IOException | RuntimeException e) {
      // The rest will never follow. An end with a wrong digest makes the servers discard the parts.
      var _ = catalog.submit(new Command.RestoreEnd(id, parts, ""), token);
      throw e;
    }
  }

  private long end(boolean endSessions) {
    if (endSessions) {
      try {
        return submit(new Command.RestoreEnd(id, parts, digest, /* endSessions= */ true));
      } catch (CommandFailure e) {
        if (e.kind() != CommandFailure.Kind.UNSUPPORTED) {
          throw e;
        }
        // Some servers have an older version: restore the sessions, with their full TTL.
      }
    }
    return submit(new Command.RestoreEnd(id, parts, digest));
  }

  private void piece(byte[] bytes, int length) {
    int from = 0;
    while (from < length) {
      int copied = Math.min(length - from, PART_BYTES - part.size());
      part.write(bytes, from, copied);
      from += copied;
      if (part.size() == PART_BYTES) {
        endPart();
      }
    }
  }

  private void endPart() {
    if (part.size() > 0) {
      byte[] content = part.toByteArray();
      part.reset();
      submit(new Command.RestorePart(id, parts, content));
      digest = PendingRestore.digest(digest, content);
      parts++;
    }
  }

  private long submit(Command command) {
    CatalogAccess.Applied applied = CommandFailure.await(catalog.submit(command, token));
    if (applied.result() instanceof Command.Result.Refused refused) {
      throw new HttpProblem(500, "Raft error when restoring snapshot: " + refused.why());
    }
    return applied.index();
  }
}
