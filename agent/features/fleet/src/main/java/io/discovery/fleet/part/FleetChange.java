package io.discovery.fleet.part;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.values.FoldedNames;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import org.pcollections.PSortedMap;

/** Applies a {@link FleetCommands}. */
public final class FleetChange {
  /**
   * For 5,000 machines with twenty lookups each. It is outside {@code state_max_mb}, so that
   * reports never cause the refusal of another write.
   */
  static final long MAX_BYTES = 16 << 20;

  /** A registered machine has room for some lookups, whatever the others have reported. */
  static final long RESERVED_BYTES = 1 << 10;

  private FleetChange() {}

  /** The result is a conflict while the node is not registered. */
  public static ApplyResult apply(Snapshot at, FleetCommands command) {
    String node = FoldedNames.fold(command.node());
    if (!isRegistered(at, node)) {
      return ApplyResult.conflict(at);
    }
    FleetState state = withRoom(withoutExpired(at, node), at);
    MachineRecord record = state.of(node);
    switch (command) {
      case FleetCommands.ReportPuppet report ->
          record = withPuppet(record, report.status(), at.clusterTime());
      case FleetCommands.ReportLookups report -> {
        long room = MAX_BYTES - state.bytes() + LookupHistory.bytes(record.lookups().all());
        LookupHistory lookups =
            record.lookups().plus(report, at.registry(), Math.max(room, RESERVED_BYTES));
        record = new MachineRecord(at.clusterTime(), record.puppet(), record.applied(), lookups);
      }
    }
    return ApplyResult.done(at.with(state.with(node, record)));
  }

  /** Whether the report is the first of its run. An agent repeats it, such as after a restart. */
  public static boolean isNewRun(Snapshot before, FleetCommands.ReportPuppet report) {
    PuppetRun run = report.status().run();
    PuppetRun known = FleetState.in(before).of(report.node()).lastRun();
    return run != null
        && (known == null
            || known.ended() != run.ended()
            || !known.version().equals(run.version()));
  }

  private static MachineRecord withPuppet(MachineRecord old, PuppetStatus status, long now) {
    PuppetRun run = status.run() == null || status.hasPartialRun() ? old.lastRun() : status.run();
    return new MachineRecord(
        now,
        new PuppetStatus(run, status.disabled(), status.overdueSeconds()),
        run != null && run.isInEffect() ? run : old.applied(),
        old.lookups());
  }

  /** Each report examines the machines up to the next registered one, so none has to scan all. */
  private static FleetState withoutExpired(Snapshot at, String reporter) {
    FleetState state = FleetState.in(at);
    PSortedMap<String, MachineRecord> all = state.machines();
    String node = reporter;
    for (int i = 0; i < all.size(); i++) {
      node = Objects.requireNonNullElse(all.higherKey(node), all.firstKey());
      if (isRegistered(at, node)) {
        break;
      }
      if (at.clusterTime() - state.of(node).reported() > LookupHistory.KEPT.toMillis()) {
        state = state.without(node);
      }
    }
    return state;
  }

  /** Near the limit, forgets the removed machines that have been silent longest. */
  private static FleetState withRoom(FleetState full, Snapshot at) {
    if (full.bytes() <= MAX_BYTES - LookupHistory.MAX_BYTES) {
      return full;
    }
    Iterator<String> removed =
        full.machines().entrySet().stream()
            .filter(each -> !isRegistered(at, each.getKey()))
            .sorted(Comparator.comparingLong(each -> each.getValue().reported()))
            .map(Map.Entry::getKey)
            .iterator();
    FleetState state = full;
    // More than is needed, so that the next reports need no scan.
    while (state.bytes() > MAX_BYTES - 2L * LookupHistory.MAX_BYTES && removed.hasNext()) {
      state = state.without(removed.next());
    }
    return state;
  }

  private static boolean isRegistered(Snapshot at, String folded) {
    return at.registry().nodes().containsKey(folded);
  }
}
