package io.discovery.catalog.codec;

import com.google.protobuf.ByteString;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.wire.RestoreBegin;
import io.discovery.catalog.wire.RestoreEnd;
import io.discovery.catalog.wire.RestorePart;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Converts restores to and from their Protocol Buffers messages ({@code catalog.proto}). */
final class RestoreCodec {
  private RestoreCodec() {}

  static RestoreBegin encode(Command.RestoreBegin c) {
    return RestoreBegin.newBuilder().setId(c.id()).build();
  }

  static RestorePart encode(Command.RestorePart c) {
    return RestorePart.newBuilder()
        .setId(c.id())
        .setNumber(c.number())
        .setContent(KvCodec.wrap(c.content()))
        .build();
  }

  static RestoreEnd encode(Command.RestoreEnd c) {
    return RestoreEnd.newBuilder()
        .setId(c.id())
        .setParts(c.parts())
        .setDigest(c.digest())
        .setEndSessions(c.endSessions())
        .build();
  }

  static Command decode(RestoreBegin m) {
    return new Command.RestoreBegin(m.getId());
  }

  static Command decode(RestorePart m) {
    return new Command.RestorePart(m.getId(), m.getNumber(), m.getContent().toByteArray());
  }

  static Command decode(RestoreEnd m) {
    return new Command.RestoreEnd(m.getId(), m.getParts(), m.getDigest(), m.getEndSessions());
  }

  /** The records of a restore in progress, as part of a snapshot; none if there is no restore. */
  static Stream<SnapshotRecord> records(Snapshot snapshot) {
    PendingRestore r = snapshot.restoring();
    if (r == null) {
      return Stream.empty();
    }
    var restoring =
        io.discovery.catalog.wire.RestoreInProgress.newBuilder()
            .setId(r.id())
            .setParts(r.parts())
            .setBytes(r.bytes())
            .setDigest(r.digest())
            .setTail(KvCodec.wrap(r.tail()))
            .setRecords(r.records());
    if (r.hasHeader()) {
      restoring.setAnnounced(r.announced());
    }
    Stream<SnapshotRecord> partial =
        stream(SnapshotCodec.records(r.partial()))
            .map(record ->
                SnapshotRecord.newBuilder().setRestoringRecord(KvCodec.wrap(record)).build());
    return Stream.concat(
        Stream.of(SnapshotRecord.newBuilder().setRestoring(restoring).build()), partial);
  }

  private static <T> Stream<T> stream(Iterator<T> of) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(of, Spliterator.ORDERED), false);
  }

  /** Decodes a restore in progress. Used by one thread. */
  static final class Decoder {
    private final io.discovery.catalog.wire.RestoreInProgress m;
    private final SnapshotCodec.Reader partial;

    public Decoder(io.discovery.catalog.wire.RestoreInProgress m, Parts parts) {
      partial = SnapshotCodec.Reader.ofRestoredState(parts);
      this.m = m;
    }

    void accept(ByteString record) {
      partial.accept(record.toByteArray());
    }

    PendingRestore finish() {
      return new PendingRestore(
          m.getId(),
          m.getParts(),
          m.getBytes(),
          m.getDigest(),
          m.getTail().toByteArray(),
          m.getRecords(),
          m.hasAnnounced() ? m.getAnnounced() : -1,
          partial.finish());
    }
  }
}
