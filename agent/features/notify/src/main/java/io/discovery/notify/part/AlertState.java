package io.discovery.notify.part;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Part;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.values.FeatureLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What the leader has told the contacts, and what it has yet to deliver. It belongs to one cluster:
 * backups do not contain it, and a restore does not change it.
 *
 * @param version index of the last change of an incident or silence
 * @param incidents the open incidents, by id
 * @param outbox the messages that some contact has not received, the oldest first
 * @param failures by contact, until a message reaches that contact
 * @param silences also future ones, and those that have ended since the last one was added
 */
public record AlertState(
    long version,
    PSortedMap<String, Incident> incidents,
    List<AlertMessage> outbox,
    PSortedMap<String, Failure> failures,
    List<Silence> silences)
    implements Part.State {
  /** Most silences: one for each machine of a large site. Each has at most some KiB. */
  public static final int MAX_SILENCES = 5000;

  /** Most messages in the outbox; beyond that the oldest is dropped. Each has some KiB. */
  public static final int MAX_OUTBOX = 1000;

  /** Most contacts whose failure is kept; beyond that the oldest failure is dropped. */
  static final int MAX_FAILURES = 64;

  public static final AlertState EMPTY =
      new AlertState(0, TreePMap.empty(), List.of(), TreePMap.empty(), List.of());

  /** Why the last message did not reach a contact, and since when none has. */
  public record Failure(String contact, String text, long sinceMillis) {}

  /**
   * Applies the command.
   *
   * @param at the state before the command, at its index and time
   */
  public static ApplyResult apply(Snapshot at, AlertCommands command) {
    AlertState state = AlertState.in(at);
    AlertState next =
        switch (command) {
          case AlertCommands.Decide c -> c.version() == state.version ? state.decided(at, c) : null;
          case AlertCommands.Acknowledge c ->
              state.acknowledged(at.index(), c.name(), c.acknowledgement());
          case AlertCommands.Withdraw c -> state.acknowledged(at.index(), c.name(), null);
          case AlertCommands.AddSilence c -> state.silenced(at.index(), c);
          case AlertCommands.EndSilences c -> state.unsilenced(at.index(), c.target());
          case AlertCommands.Delivery c -> state.givenUp(at, c).delivered(c);
        };
    if (next != null && command instanceof AlertCommands.Decide c && !c.settled().isEmpty()) {
      return ApplyResult.done(at.with(next).with(at.expected().settled(Set.copyOf(c.settled()))));
    }
    return next == null ? ApplyResult.conflict(at) : ApplyResult.done(at.with(next));
  }

  /** The contacts that the last message of an incident has not reached. */
  public List<String> undelivered(Incident incident) {
    List<String> contacts = new ArrayList<>(incident.last().lost());
    String id = incident.lastMessageId();
    outbox.stream()
        .filter(each -> each.id().equals(id))
        .forEach(each -> contacts.addAll(each.contacts()));
    return contacts;
  }

  private AlertState decided(Snapshot at, AlertCommands.Decide c) {
    PSortedMap<String, Incident> open = incidents.minusAll(c.closed());
    for (Incident each : c.open()) {
      open = open.plus(each.id(), each);
    }
    List<AlertMessage> waiting = new ArrayList<>(outbox);
    c.messages().stream().filter(each -> !each.contacts().isEmpty()).forEach(waiting::add);
    int dropped = Math.max(0, waiting.size() - MAX_OUTBOX);
    List<AlertMessage> kept = List.copyOf(waiting.subList(dropped, waiting.size()));
    AlertState next = new AlertState(at.index(), open, kept, failures, silences);
    for (AlertMessage each : waiting.subList(0, dropped)) {
      next = next.lost(at, each, each.contacts());
    }
    return next;
  }

  private @Nullable AlertState acknowledged(
      long index, String name, Incident.@Nullable Acknowledgement given) {
    List<Incident> found =
        incidents.values().stream()
            .filter(
                each -> each.concerns(name) && (given != null || each.acknowledgement() != null))
            .toList();
    PSortedMap<String, Incident> open = incidents;
    for (Incident each : found) {
      open = open.plus(each.id(), each.with(given));
    }
    return found.isEmpty() ? null : new AlertState(index, open, outbox, failures, silences);
  }

  private @Nullable AlertState silenced(long index, AlertCommands.AddSilence c) {
    List<Silence> next = new ArrayList<>(silences);
    next.removeIf(
        each -> each.untilMillis() <= c.nowMillis() || c.silence().replaces(each, c.nowMillis()));
    next.add(c.silence());
    return next.size() > MAX_SILENCES
        ? null
        : new AlertState(index, incidents, outbox, failures, List.copyOf(next));
  }

  private @Nullable AlertState unsilenced(long index, Silence.Target target) {
    List<Silence> next = silences.stream().filter(each -> !each.target().equals(target)).toList();
    return next.size() == silences.size()
        ? null
        : new AlertState(index, incidents, outbox, failures, next);
  }

  private AlertState givenUp(Snapshot at, AlertCommands.Delivery c) {
    return !c.finished() || c.failure() == null
        ? this
        : outbox.stream()
            .filter(each -> each.id().equals(c.message()))
            .findAny()
            .map(each -> lost(at, each, List.of(c.contact())))
            .orElse(this);
  }

  private AlertState lost(Snapshot at, AlertMessage message, List<String> contacts) {
    Incident of = incidents.get(message.incident());
    if (at.featureLevel() < FeatureLevel.SILENCES
        || of == null
        || !of.lastMessageId().equals(message.id())) {
      return this;
    }
    Incident next = of.withLast(of.last().lostFor(contacts));
    return new AlertState(at.index(), incidents.plus(of.id(), next), outbox, failures, silences);
  }

  private AlertState delivered(AlertCommands.Delivery c) {
    List<AlertMessage> waiting =
        outbox.stream()
            .map(each ->
                c.finished() && each.id().equals(c.message()) ? each.without(c.contact()) : each)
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
    return new AlertState(version, incidents, waiting, next, silences);
  }

  /** The state in a snapshot. */
  public static AlertState in(Snapshot snapshot) {
    return snapshot.parts().find(AlertState.class, EMPTY);
  }
}
