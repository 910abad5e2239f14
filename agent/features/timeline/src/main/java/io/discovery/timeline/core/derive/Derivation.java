package io.discovery.timeline.core.derive;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.notify.part.AlertState;
import io.discovery.rolling.part.RollingState;
import io.discovery.timeline.core.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the events of one entry after another. Except for {@link Outages} and {@link
 * SilenceEvents}, they depend only on that entry, so any entries may be left out. Belongs to one
 * thread.
 */
public final class Derivation {
  private final boolean onlyPassing;

  /** By folded name of the service; valid for the state at {@link #index}. */
  private final Map<String, Tally> tallies = new HashMap<>();

  private final Outages outages = new Outages();
  private final SilenceEvents silences = new SilenceEvents();
  private volatile boolean derivesIncidents;
  private long index;

  /** That of the last entry. The events of a busy client share it while they wait. */
  private String client = "";

  /**
   * @param onlyPassing whether DNS omits instances that warn
   */
  public Derivation(boolean onlyPassing) {
    this.onlyPassing = onlyPassing;
  }

  /**
   * Sets whether incidents follow from the instances, because no notifier opens any. Any thread.
   */
  public void deriveIncidents(boolean wanted) {
    derivesIncidents = wanted;
  }

  /** Counts the instances of a service as its events do. */
  public static Event.Counts counts(Snapshot state, String service, boolean onlyPassing) {
    return new Tally(state.registry().instances(service), onlyPassing)
        .counts(Expectations.absent(state, service).size());
  }

  /** The events of an entry, causes before their effects. */
  @SuppressWarnings(
      "ReferenceEquality") // parts of the state are the same objects until they change
  public List<Event> of(AppliedEntry entry) {
    Snapshot before = entry.before();
    Snapshot after = entry.after();
    if (before.index() != index) {
      tallies.clear();
      outages.clear();
      silences.clear();
    }
    if (!client.equals(entry.origin().client())) {
      client = entry.origin().client();
    }
    EntryEvents events = new EntryEvents(entry, client);
    Command command = entry.command();
    if (command != null && entry.result() instanceof Command.Result.Done) {
      CommandEvents.add(command, events);
    }
    if (RollingState.in(before) != RollingState.in(after)) {
      TurnEvents.add(events);
    }
    if (before.registry() != after.registry() || before.expected() != after.expected()) {
      List<NodeDiff> nodes = NodeDiff.of(entry);
      nodes.forEach(node -> NodeEvents.addCauses(node, events));
      if (before.expected() != after.expected()) {
        NodeEvents.addExpiredMaintenance(events);
      }
      new InstanceEvents(events, tallies, outages, onlyPassing).add(nodes);
      NodeEvents.addOtherResults(nodes, events);
    }
    if (AlertState.in(before) != AlertState.in(after)) {
      IncidentEvents.add(events);
    }
    SilenceEvents.addCoveredFailures(events);
    if (before.kv() != after.kv()) {
      KeyEvents.add(events);
    }
    // Last, so that the other events have the same ordinals on all servers.
    silences.addBeginningsAndEnds(events);
    List<Event.Builder> incidents = outages.take();
    if (derivesIncidents && !incidents.isEmpty()) {
      incidents.forEach(events::add);
    }
    index = after.index();
    return events.all();
  }
}
