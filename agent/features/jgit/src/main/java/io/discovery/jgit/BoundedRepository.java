package io.discovery.jgit;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.internal.storage.file.GC;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.ProgressMonitor;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.PackParser;

/**
 * A bare repository that refuses a fetch which would take the memory or the disk of the server.
 * JGit has these limits only for pushes.
 */
final class BoundedRepository extends FileRepository {
  /** Largest object, bytes. A delta is resolved in memory, beside its base. */
  static final long MAX_OBJECT_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private static final System.Logger LOG = System.getLogger("io.discovery.jgit");

  private final Path directory;
  private boolean collectionFailed;

  BoundedRepository(Path directory) throws IOException {
    super(new FileRepositoryBuilder().setGitDir(directory.toFile()).setBare().setup());
    this.directory = directory;
  }

  /**
   * Merges the packs once there are many; JGit calls it after each fetch. JGit itself would use
   * another thread, which keeps writing after the clone was closed, deleted or opened again.
   */
  @Override
  public void autoGC(ProgressMonitor monitor) {
    if (collectionFailed) {
      return;
    }
    GC collection = new GC(this);
    collection.setAuto(true);
    // Packs that are kept for an hour would start a collection at each fetch of that hour.
    collection.setPackExpireAge(Duration.ZERO);
    try {
      var _ = collection.gc();
    } catch (IOException | ParseException | GitAPIException e) {
      // The fetch has succeeded, and another attempt would delay each of the next ones.
      collectionFailed = true;
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot compact the Git clone in %s (%s); check the disk, then restart the agent"
              .formatted(directory, e));
    }
  }

  @Override
  public ObjectInserter newObjectInserter() {
    ObjectInserter inserter = super.newObjectInserter();
    return new ObjectInserter.Filter() {
      @Override
      protected ObjectInserter delegate() {
        return inserter;
      }

      @Override
      public PackParser newPackParser(InputStream in) throws IOException {
        // The Raft log is on the same disk.
        long allowed = Files.getFileStore(directory).getUsableSpace() / 2;
        PackParser parser = inserter.newPackParser(new Limited(in, allowed));
        parser.setMaxObjectSizeLimit(MAX_OBJECT_BYTES);
        return parser;
      }
    };
  }

  /** The pack parser reads only blocks. */
  private static final class Limited extends FilterInputStream {
    private long left;

    Limited(InputStream in, long allowed) {
      super(in);
      left = allowed;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int read = super.read(bytes, from, length);
      left -= Math.max(0, read);
      if (left < 0) {
        throw new IOException(
            "the repository would take more than half of the leader's free disk space");
      }
      return read;
    }
  }
}
