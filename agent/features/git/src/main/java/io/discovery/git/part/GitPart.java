package io.discovery.git.part;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.git.wire.GitWire;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Git sources in the replicated state. */
public record GitPart() implements Part<GitState> {
  @Override
  public GitState empty() {
    return GitState.EMPTY;
  }

  @Override
  public @Nullable ApplyResult apply(Snapshot at, Command.OfPart command) {
    return command instanceof GitCommands own ? GitChange.apply(at, own) : null;
  }

  /** Notes the keys of Git sources that a command has edited, so that no scan has to find them. */
  @Override
  public ApplyResult follow(Snapshot before, ApplyResult applied) {
    Snapshot next = applied.next();
    GitState git = GitState.in(next);
    return git.sources().isEmpty()
        ? applied
        : new ApplyResult(
            next.with(git.compared(applied.changed(), next.kv())),
            applied.result(),
            applied.changed());
  }

  @Override
  public GitState withoutPending(GitState state) {
    return state.withoutStaged();
  }

  @Override
  public GitState restored(GitState present, Snapshot backup, Snapshot next, boolean foreign) {
    return GitState.in(backup).restored(next.index(), next.kv());
  }

  @Override
  public long bytes(GitState state) {
    return state.bytes();
  }

  /** Last, as in all released versions. */
  @Override
  public int position() {
    return Integer.MAX_VALUE;
  }

  @Override
  public @Nullable GitCommands decode(Entry entry) throws InvalidProtocolBufferException {
    return entry.hasGit() ? GitCodec.decode(GitWire.Change.parseFrom(entry.getGit())) : null;
  }

  @Override
  public SnapshotRecord.ContentCase content() {
    return SnapshotRecord.ContentCase.GIT;
  }

  @Override
  public Stream<Stream<SnapshotRecord>> records(GitState state) {
    return GitCodec.records(state);
  }

  @Override
  public long recordCount(GitState state) {
    return GitCodec.recordCount(state);
  }

  @Override
  public GitState plus(GitState state, SnapshotRecord record, KvStore keys)
      throws InvalidProtocolBufferException {
    return GitCodec.plus(state, GitWire.Stored.parseFrom(record.getGit()), keys);
  }
}
