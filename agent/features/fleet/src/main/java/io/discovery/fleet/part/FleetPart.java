package io.discovery.fleet.part;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.fleet.wire.FleetWire;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reports of machines in the replicated state. A restore leaves them as they are. */
public record FleetPart() implements Part<FleetState> {
  @Override
  public FleetState empty() {
    return FleetState.EMPTY;
  }

  @Override
  public @Nullable ApplyResult apply(Snapshot at, Command.OfPart command) {
    return command instanceof FleetCommands own ? FleetChange.apply(at, own) : null;
  }

  @Override
  public @Nullable FleetCommands decode(Entry entry) throws InvalidProtocolBufferException {
    return entry.hasFleet()
        ? FleetCodec.decode(FleetWire.Report.parseFrom(entry.getFleet()))
        : null;
  }

  @Override
  public SnapshotRecord.ContentCase content() {
    return SnapshotRecord.ContentCase.FLEET;
  }

  @Override
  public Stream<Stream<SnapshotRecord>> records(FleetState state) {
    return Stream.of(FleetCodec.records(state));
  }

  @Override
  public long recordCount(FleetState state) {
    return state.machines().size();
  }

  @Override
  public FleetState plus(FleetState state, SnapshotRecord record, KvStore keys)
      throws InvalidProtocolBufferException {
    return FleetCodec.plus(state, FleetWire.Machine.parseFrom(record.getFleet()));
  }
}
