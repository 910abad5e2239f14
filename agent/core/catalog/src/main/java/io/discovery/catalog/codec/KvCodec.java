package io.discovery.catalog.codec;

import static io.discovery.catalog.codec.SnapshotCodec.versioned;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.discovery.catalog.Command;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.values.Versioned;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.stream.Stream;

/** Converts keys and their commands to and from the messages of {@code catalog.proto}. */
public final class KvCodec {
  private KvCodec() {}

  static io.discovery.catalog.wire.KvEntry encode(KvEntry e) {
    return io.discovery.catalog.wire.KvEntry.newBuilder()
        .setKey(e.key())
        .setValue(wrap(e.value()))
        .setFlags(e.flags())
        .setLockIndex(e.lockIndex())
        .setSession(e.session())
        .build();
  }

  public static KvEntry decode(io.discovery.catalog.wire.KvEntry m) {
    return new KvEntry(
        m.getKey(), m.getValue().toByteArray(), m.getFlags(), m.getLockIndex(), m.getSession());
  }

  public static io.discovery.catalog.wire.KvPut encode(Command.KvPut c) {
    var m =
        io.discovery.catalog.wire.KvPut.newBuilder()
            .setKey(c.key())
            .setValue(wrap(c.value()))
            .setFlags(c.flags());
    c.cas().ifPresent(m::setCas);
    return m.build();
  }

  public static io.discovery.catalog.wire.KvLock lock(
      String key, byte[] value, long flags, String session) {
    return io.discovery.catalog.wire.KvLock.newBuilder()
        .setKey(key)
        .setValue(wrap(value))
        .setFlags(flags)
        .setSession(session)
        .build();
  }

  public static io.discovery.catalog.wire.KvDelete.Builder encode(Command.KvDelete c) {
    var delete = io.discovery.catalog.wire.KvDelete.newBuilder().setKey(c.key());
    c.cas().ifPresent(delete::setCas);
    return delete;
  }

  public static Stream<SnapshotRecord> records(KvStore kv) {
    return kv.entries().values().stream().map(KvCodec::keyRecord);
  }

  public static SnapshotRecord keyRecord(Versioned<KvEntry> key) {
    return versioned(key).setKv(encode(key.value())).build();
  }

  /** Wraps a value without a copy, because values are never changed after construction. */
  public static ByteString wrap(byte[] value) {
    return UnsafeByteOperations.unsafeWrap(value);
  }
}
