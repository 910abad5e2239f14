package io.discovery.external.part;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.SnapshotHeader;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.external.wire.ExternalWire;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The external services in the replicated state. */
public record ExternalPart() implements Part<ExternalState> {
  @Override
  public ExternalState empty() {
    return ExternalState.EMPTY;
  }

  @Override
  public @Nullable ApplyResult apply(Snapshot at, Command.OfPart command) {
    return command instanceof ExternalCommands own ? ExternalChange.apply(at, own) : null;
  }

  @Override
  public @Nullable String refusal(Snapshot at, Command command) {
    return ExternalEntries.refusal(at, command);
  }

  @Override
  public ExternalState restored(
      ExternalState present, Snapshot backup, Snapshot next, boolean foreign) {
    return ExternalState.in(backup).restored(next.index());
  }

  @Override
  public void writeHeader(ExternalState state, SnapshotHeader.Builder header) {
    header.setExternalIndex(state.index());
  }

  @Override
  public ExternalState readHeader(ExternalState state, SnapshotHeader header) {
    return state.at(header.getExternalIndex());
  }

  @Override
  public @Nullable ExternalCommands decode(Entry entry) throws InvalidProtocolBufferException {
    return entry.hasExternal()
        ? ExternalCodec.decode(ExternalWire.Change.parseFrom(entry.getExternal()))
        : null;
  }

  @Override
  public SnapshotRecord.ContentCase content() {
    return SnapshotRecord.ContentCase.EXTERNAL;
  }

  @Override
  public Stream<Stream<SnapshotRecord>> records(ExternalState state) {
    return Stream.of(ExternalCodec.records(state));
  }

  @Override
  public long recordCount(ExternalState state) {
    return ExternalCodec.recordCount(state);
  }

  @Override
  public ExternalState plus(ExternalState state, SnapshotRecord record, KvStore keys)
      throws InvalidProtocolBufferException {
    return ExternalCodec.plus(state, ExternalWire.Stored.parseFrom(record.getExternal()));
  }
}
