package io.discovery.server.replica;

import io.discovery.backend.AppliedEntries;
import io.discovery.backend.EarlierStates;
import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.CommandCodec;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Applies entries, and hands them to the timeline and the snapshots. Leaders up to 0.4.0 stamp no
 * wall-clock time, so their entries get that of this server, unless it replays them.
 */
public final class RecordingApplier implements Applier {
  private final Parts parts;
  private final AppliedEntries entries;
  private final EarlierStates earlier;
  private final LongSupplier clock;
  private final BooleanSupplier hasCaughtUp;
  private volatile WallTimes wallTimes = WallTimes.NONE;

  /**
   * @param clock ms since the epoch
   * @param hasCaughtUp whether this server has applied all entries from before its start
   */
  public RecordingApplier(
      Parts parts,
      AppliedEntries entries,
      EarlierStates earlier,
      LongSupplier clock,
      BooleanSupplier hasCaughtUp) {
    this.parts = parts;
    this.entries = entries;
    this.earlier = earlier;
    this.clock = clock;
    this.hasCaughtUp = hasCaughtUp;
  }

  @Override
  public Parts parts() {
    return parts;
  }

  @Override
  public WallTimes wallTimes() {
    return wallTimes;
  }

  @Override
  public long wallTime() {
    return clock.getAsLong();
  }

  @Override
  public ApplyResult command(Snapshot before, long index, byte[] payload) {
    CommandCodec.Stamped stamped = CommandCodec.decode(payload, before.parts());
    ApplyResult applied = Apply.apply(before, index, stamped.clusterTime(), stamped.command());
    long time =
        stamped.wallTime() == 0 && hasCaughtUp.getAsBoolean() ? wallTime() : stamped.wallTime();
    if (time != 0) {
      WallTimes known = wallTimes;
      if (known.offsets().isEmpty() && hasCaughtUp.getAsBoolean()) {
        // All servers may just have been down, which must not move the earlier times.
        known = known.after(0, 0);
      }
      wallTimes = known.after(stamped.clusterTime(), time);
    }
    add(
        new AppliedEntry(before, stamped.command(), stamped.origin(), time, applied),
        payload.length);
    return applied;
  }

  @Override
  public Snapshot termStart(Snapshot before, long index) {
    return recorded(before, STANDARD.termStart(before, index));
  }

  @Override
  public Snapshot configuration(Snapshot before, long index, int featureLevel) {
    return recorded(before, STANDARD.configuration(before, index, featureLevel));
  }

  private void add(AppliedEntry entry, int payloadBytes) {
    entries.add(entry, payloadBytes);
    earlier.see(entry);
  }

  private Snapshot recorded(Snapshot before, Snapshot after) {
    add(AppliedEntry.ofRaft(before, after), 0);
    return after;
  }
}
