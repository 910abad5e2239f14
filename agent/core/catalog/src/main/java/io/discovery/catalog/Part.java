package io.discovery.catalog;

import com.google.protobuf.InvalidProtocolBufferException;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.SnapshotHeader;
import io.discovery.catalog.wire.SnapshotRecord;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a feature: what its commands and those of others do to it, and how it is
 * stored. All methods are pure functions. Its fields have their numbers in {@code catalog.proto}.
 */
public interface Part<S extends Part.State> {
  /** An immutable state, of a class that no other part uses. */
  interface State {}

  /** The state before the first entry. */
  S empty();

  /**
   * Applies a command; returns null if it belongs to another part.
   *
   * @param at the state before the command, at its index and time
   */
  @Nullable ApplyResult apply(Snapshot at, Command.OfPart command);

  /** Why a command must not be applied, also within a transaction; null if it may. */
  default @Nullable String refusal(Snapshot at, Command command) {
    return null;
  }

  /**
   * Follows the effect of any command, in the same log entry. Every write pays for this, so it must
   * return at once if the change does not concern the part.
   */
  default ApplyResult follow(Snapshot before, ApplyResult applied) {
    return applied;
  }

  /** Drops what a leader has not completed, at the start of a term and for a backup. */
  default S withoutPending(S state) {
    return state;
  }

  /** Whether backups contain the state. */
  default boolean isInBackups() {
    return true;
  }

  /**
   * The state after a restore. By default it belongs to the running cluster, and stays.
   *
   * @param next has the restored core
   * @param foreign whether the backup is from another cluster, as after a rebuild
   */
  default S restored(S present, Snapshot backup, Snapshot next, boolean foreign) {
    return present;
  }

  /** Approximate memory that counts as that of keys, bytes. */
  default long bytes(S state) {
    return 0;
  }

  /** Decodes what {@link Command.OfPart#encode} wrote; null if it belongs to another part. */
  Command.@Nullable OfPart decode(Entry entry) throws InvalidProtocolBufferException;

  /** The field that contains its records. */
  SnapshotRecord.ContentCase content();

  /** The records of a snapshot are in the order of this number. */
  default int position() {
    return content().getNumber();
  }

  /** The records of the state. Each inner stream creates them when they are requested. */
  Stream<Stream<SnapshotRecord>> records(S state);

  long recordCount(S state);

  /**
   * Adds a record.
   *
   * @param keys all keys of that snapshot
   */
  S plus(S state, SnapshotRecord record, KvStore keys) throws InvalidProtocolBufferException;

  /** Stores what the header of a snapshot has of the state. */
  default void writeHeader(S state, SnapshotHeader.Builder header) {}

  /** Adds what {@link #writeHeader} has stored. */
  default S readHeader(S state, SnapshotHeader header) {
    return state;
  }
}
