package io.discovery.rolling.part;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.SnapshotHeader;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.rolling.wire.RollingWire;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The turns in the replicated state. */
public record RollingPart() implements Part<RollingState> {
  @Override
  public RollingState empty() {
    return RollingState.EMPTY;
  }

  @Override
  public @Nullable ApplyResult apply(Snapshot at, Command.OfPart command) {
    return command instanceof RollingCommands own ? RollingChange.apply(at, own) : null;
  }

  @Override
  public ApplyResult follow(Snapshot before, ApplyResult applied) {
    return RollingChange.follow(before, applied);
  }

  /** Agents declare their turns again, but only the backup tells rebuilt servers of a pause. */
  @Override
  public RollingState restored(
      RollingState present, Snapshot backup, Snapshot next, boolean foreign) {
    return foreign && next.featureLevel() >= FeatureLevel.RESTORED_PAUSES
        ? present.with(RollingState.in(backup).pauses().plusAll(present.pauses()))
        : present;
  }

  @Override
  public void writeHeader(RollingState state, SnapshotHeader.Builder header) {
    header.setRollingFloor(state.floor());
  }

  @Override
  public RollingState readHeader(RollingState state, SnapshotHeader header) {
    return state.withFloor(header.getRollingFloor());
  }

  @Override
  public @Nullable RollingCommands decode(Entry entry) throws InvalidProtocolBufferException {
    return entry.hasRolling()
        ? RollingCodec.decode(RollingWire.Change.parseFrom(entry.getRolling()))
        : null;
  }

  @Override
  public SnapshotRecord.ContentCase content() {
    return SnapshotRecord.ContentCase.ROLLING;
  }

  @Override
  public Stream<Stream<SnapshotRecord>> records(RollingState state) {
    return Stream.of(RollingCodec.records(state));
  }

  @Override
  public long recordCount(RollingState state) {
    return RollingCodec.recordCount(state);
  }

  @Override
  public RollingState plus(RollingState state, SnapshotRecord record, KvStore keys)
      throws InvalidProtocolBufferException {
    return RollingCodec.plus(state, RollingWire.Stored.parseFrom(record.getRolling()));
  }
}
