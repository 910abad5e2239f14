package io.discovery.notify.core;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.part.Incident;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One incident for each service whose rollout stands still although no check says so: a turn has
 * failed on an instance that is not critical, or a change has been held for long.
 */
record RolloutIncidents(Decisions out) {
  private static final int NAMED = 3;

  void decide() {
    Map<String, List<OpenTurn>> byService = OpenTurn.byService(out.state);
    for (Incident incident : out.incidents(Incident.Kind.ROLLOUT)) {
      String name = incident.services().getFirst();
      List<OpenTurn> open = byService.remove(name);
      // Each run of Puppet tries again, so a turn in progress is no recovery yet.
      if (open == null || open.stream().noneMatch(it -> prolongs(incident, it))) {
        String after = Phrases.duration(out.now - incident.sinceMillis());
        out.end(incident, "%s: the rollout goes on after %s".formatted(name, after), List.of());
      } else {
        follow(incident, name, stuck(name, open));
      }
    }
    byService.forEach((service, open) -> {
      List<OpenTurn> stuck = stuck(service, open);
      if (!stuck.isEmpty() && !out.isFull()) {
        out.begin(Incident.Kind.ROLLOUT, nodes(stuck), since(stuck), report(service, stuck));
      }
    });
  }

  /** A restart or reboot that has been postponed meanwhile has its own two hours. */
  private boolean prolongs(Incident incident, OpenTurn open) {
    Turn turn = open.turn();
    return incident.members().contains(open.node())
        && (turn.isChange()
            || turn.state() != Turn.State.PENDING
            || turn.isOverdue(out.times.clusterTime(out.now)));
  }

  private void follow(Incident incident, String service, List<OpenTurn> stuck) {
    if (stuck.isEmpty()) {
      return;
    }
    Report report = report(service, stuck);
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

  /** The turns that have failed unnoticed, or else those that have waited too long. */
  private List<OpenTurn> stuck(String service, List<OpenTurn> open) {
    List<OpenTurn> failed =
        open.stream().filter(it -> it.hasFailed(open) && isUnnoticed(service, it)).toList();
    return failed.isEmpty()
        ? open.stream().filter(it -> it.turn().isOverdue(out.times.clusterTime(out.now))).toList()
        : failed;
  }

  /** A critical instance has an incident of its own, and a passing one is proving healthy again. */
  private boolean isUnnoticed(String service, OpenTurn of) {
    if (out.now - out.times.of(of.since()) < out.timing.hold()) {
      return false;
    }
    if (of.turn().isRemoval()) {
      return true;
    }
    CheckStatus status =
        out.state.registry().instances(service).stream()
            .filter(it -> it.node().value().name().equalsIgnoreCase(of.node()))
            .filter(it -> of.turn().instances().containsKey(it.service().value().id()))
            .map(Instance::status)
            .max(CheckStatus::compareTo)
            .orElse(CheckStatus.CRITICAL);
    return status == CheckStatus.WARNING
        || (status == CheckStatus.PASSING
            && (of.turn().request().run().unfinished() || !of.turn().doubts().isEmpty()));
  }

  private long since(List<OpenTurn> stuck) {
    return stuck.stream().mapToLong(each -> out.times.of(each.since())).min().orElse(out.now);
  }

  private static List<String> nodes(List<OpenTurn> stuck) {
    return stuck.stream().map(OpenTurn::node).distinct().limit(Decisions.MAX_MEMBERS).toList();
  }

  private Report report(String service, List<OpenTurn> stuck) {
    OpenTurn first = stuck.getFirst();
    String nodes = Phrases.list(nodes(stuck), NAMED);
    if (first.turn().state().holds()) {
      List<String> notes = new ArrayList<>(List.of("Cause: " + first.turn().request().problem()));
      if (first.turn().isLoss()) {
        notes.add("The other machines hold this change for a day, unless it is reverted.");
      } else {
        stuck.stream().limit(NAMED).forEach(it -> notes.add(RestartNotes.of(it.node(), it.turn())));
      }
      if (!first.turn().doubts().isEmpty()) {
        notes.add("If the change is intended, run: " + Doubt.remedy(service));
      }
      String summary = service + ": the turn of " + nodes + ReleasedTexts.TURN_FAILED;
      return new Report(summary, false, List.of(service), List.of(), notes);
    }
    String summary =
        stuck.stream().allMatch(it -> it.turn().request().reboot())
            ? "%s: the reboot of %s has been postponed for %s"
            : "%s: changes on %s have been held for %s";
    return new Report(
        summary.formatted(service, nodes, Phrases.duration(out.now - since(stuck))),
        false,
        List.of(service),
        List.of(),
        List.of("To see what holds the changes up, run: discovery rolling status"));
  }
}
