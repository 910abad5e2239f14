package io.discovery.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.jspecify.annotations.Nullable;

/** A bare repository with the branch main, to which a test commits. */
final class Origin implements AutoCloseable {
  /** The files of the next commit. */
  final Map<String, String> files = new TreeMap<>();

  private final Repository repository;
  private @Nullable ObjectId head;
  private int commits;

  Origin(Path directory) throws IOException {
    repository = new FileRepositoryBuilder().setGitDir(directory.toFile()).setBare().build();
    repository.create(true);
  }

  /** Makes the next commit one without a parent, as after a force push. */
  void startAnew() {
    head = null;
  }

  /** Commits the files, with the subject "commit N", and returns the id. */
  String commit() throws IOException {
    try (ObjectInserter objects = repository.newObjectInserter()) {
      DirCache index = DirCache.newInCore();
      DirCacheBuilder builder = index.builder();
      for (Map.Entry<String, String> file : files.entrySet()) {
        DirCacheEntry entry = new DirCacheEntry(file.getKey());
        entry.setFileMode(FileMode.REGULAR_FILE);
        entry.setObjectId(objects.insert(Constants.OBJ_BLOB, file.getValue().getBytes(UTF_8)));
        builder.add(entry);
      }
      builder.finish();
      CommitBuilder commit = new CommitBuilder();
      PersonIdent author =
          new PersonIdent(
              "ops", "ops@example.lan", Instant.ofEpochSecond(++commits), ZoneOffset.UTC);
      commit.setAuthor(author);
      commit.setCommitter(author);
      commit.setMessage("commit " + commits);
      commit.setTreeId(index.writeTree(objects));
      if (head != null) {
        commit.setParentId(head);
      }
      ObjectId id = objects.insert(commit);
      objects.flush();
      RefUpdate update = repository.updateRef("refs/heads/main");
      update.setNewObjectId(id);
      update.forceUpdate();
      head = id;
      return id.name();
    }
  }

  @Override
  public void close() {
    repository.close();
  }
}
