package io.discovery.notify.core;

import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.alerts.Incident;
import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.rolling.Doubt;
import io.discovery.catalog.rolling.RollingState;
import io.discovery.catalog.rolling.Turn;
import io.discovery.document.Phrases;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One incident for each service whose rollout stands still although no check says so: a turn has
 * failed on an instance that is not critical, or a change has been held for long.
 */
final class RolloutIncidents {
  private static final int NAMED = 3;

  private final Decisions out;

  private record Open(String node, String service, Turn turn) {}

  RolloutIncidents(Decisions out) {
    this.out = out;
  }

  void decide() {
    // Older servers cannot read an incident of this kind.
    if (out.state.featureLevel() < FeatureLevel.GUARDED_CHANGES) {
      return;
    }
    Map<String, List<Open>> byService = openTurns();
    for (Incident incident : out.incidents(Incident.Kind.ROLLOUT)) {
      String name = incident.services().getFirst();
      List<Open> open = byService.remove(FoldedNames.fold(name));
      // Each run of Puppet tries again, so a turn in progress is no recovery yet.
      if (open == null || open.stream().noneMatch(it -> incident.members().contains(it.node()))) {
        String after = Phrases.duration(out.now - incident.sinceMillis());
        out.end(incident, "%s: the rollout goes on after %s".formatted(name, after), List.of());
      } else if (!stuck(open).isEmpty()) {
        follow(incident, stuck(open));
      }
    }
    for (List<Open> open : byService.values()) {
      List<Open> stuck = stuck(open);
      if (!stuck.isEmpty() && !out.isFull()) {
        long since = stuck.stream().mapToLong(this::since).min().orElse(out.now);
        out.begin(Incident.Kind.ROLLOUT, nodes(stuck), since, report(stuck));
      }
    }
  }

  private void follow(Incident incident, List<Open> stuck) {
    Report report = report(stuck);
    out.show(incident, report);
    // A turn that fails again on the same machine is no news.
    boolean knowsFailure = ReleasedTexts.isFailedTurn(incident.last().summary());
    boolean isWorse =
        stuck.getFirst().turn().state().holds()
            && !(knowsFailure && incident.members().containsAll(nodes(stuck)));
    if (isWorse && !out.silences.cover(nodes(stuck), report.services())) {
      List<String> members =
          Stream.concat(nodes(stuck).stream(), incident.members().stream())
              .distinct()
              .limit(Decisions.MAX_MEMBERS)
              .toList();
      out.worsen(incident.withMembers(members), report);
    } else if (out.isReminderDue(incident)) {
      out.report(incident, Event.REMINDER, report);
    }
  }

  private Map<String, List<Open>> openTurns() {
    Map<String, List<Open>> byService = new TreeMap<>();
    for (RollingState.NodeTurns own : out.state.rolling().nodes().values()) {
      for (Turn turn : own.turns()) {
        if (turn.state().isOpen()) {
          for (String service : new TreeSet<>(turn.instances().values())) {
            byService
                .computeIfAbsent(FoldedNames.fold(service), _ -> new ArrayList<>())
                .add(new Open(own.node(), service, turn));
          }
        }
      }
    }
    return byService;
  }

  /** The turns that have failed unnoticed, or else those that have waited too long. */
  private List<Open> stuck(List<Open> open) {
    List<Open> failed = open.stream().filter(it -> hasFailedUnnoticed(it, open)).toList();
    return failed.isEmpty()
        ? open.stream().filter(it -> it.turn().isOverdue(out.times.clusterTime(out.now))).toList()
        : failed;
  }

  /** A critical instance has an incident of its own, and a passing one is proving healthy again. */
  private boolean hasFailedUnnoticed(Open of, List<Open> all) {
    if (of.turn().state() != Turn.State.FAILED || out.now - since(of) < out.timing.hold()) {
      return false;
    }
    // One machine may be given another role.
    if (of.turn().isRemoval()) {
      return all.stream().anyMatch(it -> it.turn().isHeldBy(of.turn()));
    }
    CheckStatus status =
        out.state.registry().instances(of.service()).stream()
            .filter(it -> it.node().value().name().equalsIgnoreCase(of.node()))
            .filter(it -> of.turn().instances().containsKey(it.service().value().id()))
            .map(Instance::status)
            .max(CheckStatus::compareTo)
            .orElse(CheckStatus.CRITICAL);
    return status == CheckStatus.WARNING
        || (status == CheckStatus.PASSING
            && (of.turn().request().run().unfinished() || !of.turn().doubts().isEmpty()));
  }

  private long since(Open of) {
    Turn turn = of.turn();
    return out.times.of(turn.state().holds() ? turn.sinceMillis() : turn.admission().dueMillis());
  }

  private static List<String> nodes(List<Open> stuck) {
    return stuck.stream().map(Open::node).distinct().limit(Decisions.MAX_MEMBERS).toList();
  }

  private Report report(List<Open> stuck) {
    Open first = stuck.getFirst();
    String nodes = Phrases.list(nodes(stuck), NAMED);
    if (first.turn().state().holds()) {
      List<String> notes = new ArrayList<>(List.of("Cause: " + first.turn().request().problem()));
      if (first.turn().isLoss()) {
        notes.add("The other machines hold this change for a day, unless it is reverted.");
      } else {
        stuck.stream().limit(NAMED).forEach(it -> notes.add(RestartNotes.of(it.node(), it.turn())));
      }
      if (!first.turn().doubts().isEmpty()) {
        notes.add("If the change is intended, run: " + Doubt.remedy(first.service()));
      }
      String summary = first.service() + ": the turn of " + nodes + ReleasedTexts.TURN_FAILED;
      return new Report(summary, false, List.of(first.service()), List.of(), notes);
    }
    long since = stuck.stream().mapToLong(this::since).min().orElse(out.now);
    return new Report(
        "%s: changes on %s have been held for %s"
            .formatted(first.service(), nodes, Phrases.duration(out.now - since)),
        false,
        List.of(first.service()),
        List.of(),
        List.of("To see what holds the changes up, run: discovery rolling status"));
  }
}
