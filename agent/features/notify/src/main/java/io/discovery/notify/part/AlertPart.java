package io.discovery.notify.part;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.notify.wire.AlertWire;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The incidents, silences and undelivered messages in the replicated state. */
public record AlertPart() implements Part<AlertState> {
  @Override
  public AlertState empty() {
    return AlertState.EMPTY;
  }

  @Override
  public @Nullable ApplyResult apply(Snapshot at, Command.OfPart command) {
    return command instanceof AlertCommands own ? AlertState.apply(at, own) : null;
  }

  @Override
  public boolean isInBackups() {
    return false;
  }

  @Override
  public @Nullable AlertCommands decode(Entry entry) throws InvalidProtocolBufferException {
    return entry.hasAlert()
        ? AlertCodec.decode(AlertWire.Change.parseFrom(entry.getAlert()))
        : null;
  }

  @Override
  public SnapshotRecord.ContentCase content() {
    return SnapshotRecord.ContentCase.ALERT;
  }

  @Override
  public Stream<Stream<SnapshotRecord>> records(AlertState state) {
    return Stream.of(AlertCodec.records(state));
  }

  @Override
  public long recordCount(AlertState state) {
    return AlertCodec.recordCount(state);
  }

  @Override
  public AlertState plus(AlertState state, SnapshotRecord record, KvStore keys)
      throws InvalidProtocolBufferException {
    return AlertCodec.plus(state, AlertWire.Stored.parseFrom(record.getAlert()));
  }
}
