package io.discovery.catalog.alerts;

import io.discovery.catalog.AlertCommands;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What the leader has told the contacts, and what it has yet to deliver. It belongs to one cluster:
 * backups do not contain it, and a restore does not change it.
 *
 * @param version index of the last change of an incident
 * @param incidents the open incidents, by id
 * @param outbox the messages that some contact has not received, the oldest first
 * @param failures by contact, until a message reaches that contact
 */
public record AlertState(
    long version,
    PSortedMap<String, Incident> incidents,
    List<AlertMessage> outbox,
    PSortedMap<String, Failure> failures) {
  /** Most messages in the outbox; beyond that the oldest is dropped. Each has some KiB. */
  public static final int MAX_OUTBOX = 1000;

  /** Most contacts whose failure is kept; beyond that the oldest failure is dropped. */
  static final int MAX_FAILURES = 64;

  public static final AlertState EMPTY =
      new AlertState(0, TreePMap.empty(), List.of(), TreePMap.empty());

  /** Why the last message did not reach a contact, and since when none has. */
  public record Failure(String contact, String text, long sinceMillis) {}

  /**
   * Applies the command.
   *
   * @param at the state before the command, at its index and time
   */
  public static ApplyResult apply(Snapshot at, Command.Alert command) {
    AlertState state = at.alerts();
    AlertState next =
        switch (command) {
          case AlertCommands.Decide c ->
              c.version() == state.version ? state.decided(at.index(), c) : null;
          case AlertCommands.Acknowledge c -> state.acknowledged(at.index(), c);
          case AlertCommands.Delivery c -> state.delivered(c);
        };
    return next == null ? ApplyResult.conflict(at) : ApplyResult.done(at.with(next));
  }

  private AlertState decided(long index, AlertCommands.Decide c) {
    PSortedMap<String, Incident> open = incidents.minusAll(c.closed());
    for (Incident each : c.open()) {
      open = open.plus(each.id(), each);
    }
    List<AlertMessage> waiting = new ArrayList<>(outbox);
    c.messages().stream().filter(each -> !each.contacts().isEmpty()).forEach(waiting::add);
    return new AlertState(
        index,
        open,
        List.copyOf(waiting.subList(Math.max(0, waiting.size() - MAX_OUTBOX), waiting.size())),
        failures);
  }

  private @Nullable AlertState acknowledged(long index, AlertCommands.Acknowledge c) {
    List<Incident> found =
        incidents.values().stream().filter(each -> each.concerns(c.name())).toList();
    PSortedMap<String, Incident> open = incidents;
    for (Incident each : found) {
      open = open.plus(each.id(), each.with(c.acknowledgement()));
    }
    return found.isEmpty() ? null : new AlertState(index, open, outbox, failures);
  }

  private AlertState delivered(AlertCommands.Delivery c) {
    List<AlertMessage> waiting =
        outbox.stream()
            .map(
                each ->
                    c.finished() && each.id().equals(c.message())
                        ? each.without(c.contact())
                        : each)
            .filter(each -> !each.contacts().isEmpty())
            .toList();
    Failure failure = c.failure();
    PSortedMap<String, Failure> next = failures.minus(c.contact());
    if (failure != null) {
      if (next.size() >= MAX_FAILURES) {
        Failure oldest =
            next.values().stream()
                .min(Comparator.comparingLong(Failure::sinceMillis))
                .orElseThrow();
        next = next.minus(oldest.contact());
      }
      long since = failures.getOrDefault(c.contact(), failure).sinceMillis();
      next = next.plus(c.contact(), new Failure(c.contact(), failure.text(), since));
    }
    return new AlertState(version, incidents, waiting, next);
  }
}
