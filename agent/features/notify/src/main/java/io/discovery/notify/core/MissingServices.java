package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.change.expected.PuppetDeclarations;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.document.shell.ShellWords;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.part.Incident;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reports the {@link PuppetDeclarations} that are neither registered nor absent. */
final class MissingServices {
  private static final int NAMED = 3;
  private static final int MACHINES_LISTED = 20;

  private record Missing(long since, List<String> ids) {}

  private Map<String, Missing> byCertname = Map.of();
  private boolean compared;
  private long comparedAt;

  /** Compares once in a hold time, because it looks at every machine. */
  void observe(long now, Snapshot state, Timing timing) {
    if (compared && now - comparedAt < timing.hold()) {
      return;
    }
    compared = true;
    comparedAt = now;
    Map<String, Missing> found = new TreeMap<>();
    PuppetDeclarations.unregistered(state)
        .forEach((certname, ids) -> {
          Missing before = byCertname.get(certname);
          long since = before == null || isInMaintenance(state, certname) ? now : before.since();
          found.put(certname, new Missing(since, ids));
        });
    byCertname = found;
  }

  private static boolean isInMaintenance(Snapshot state, String certname) {
    NodeEntry node = PuppetDeclarations.node(state.registry(), certname);
    return node != null && Health.isInMaintenance(node);
  }

  /** A node's name often lacks the domain of the certname. */
  private boolean isSilenced(Decisions out, String certname) {
    return isInMaintenance(out.state, certname)
        || out.silences.cover(List.of(certname), ids(certname))
        || out.silences.hasNode(certname.split("\\.", 2)[0]);
  }

  void decide(Decisions out) {
    Set<String> reported = new HashSet<>();
    for (Incident incident : out.incidents(Incident.Kind.MISSING)) {
      reported.addAll(incident.members());
      List<String> left = incident.members().stream().filter(byCertname::containsKey).toList();
      if (left.isEmpty()) {
        out.end(
            incident,
            "no service is missing on %s any more; the incident lasted %s"
                .formatted(
                    Phrases.list(incident.members(), NAMED),
                    Phrases.duration(out.now - incident.sinceMillis())),
            List.of());
      } else {
        follow(out, incident.withMembers(left));
      }
    }
    Map<String, Long> since = new LinkedHashMap<>();
    byCertname.forEach((certname, missing) -> {
      if (!reported.contains(certname) && !isSilenced(out, certname)) {
        since.put(certname, missing.since());
      }
    });
    List<String> due = Batch.due(out.now, since, out.timing.missing(), out.timing);
    if (!due.isEmpty()) {
      long first = since.values().stream().mapToLong(Long::longValue).min().orElse(out.now);
      out.begin(Incident.Kind.MISSING, due, first, report(due));
    }
  }

  private void follow(Decisions out, Incident incident) {
    Report report = report(incident.members());
    out.show(incident, report);
    boolean isSilenced = incident.members().stream().allMatch(each -> isSilenced(out, each));
    boolean hasGrown =
        !incident
            .services()
            .containsAll(report.services().stream().limit(Decisions.MAX_SERVICES).toList());
    if (!isSilenced && hasGrown && out.now - incident.last().timeMillis() >= out.timing.update()) {
      out.worsen(incident, report);
    } else if (!isSilenced && out.isReminderDue(incident)) {
      out.report(incident, Event.REMINDER, report);
    } else {
      out.change(incident);
    }
  }

  private Report report(List<String> certnames) {
    List<String> ids = certnames.stream().flatMap(each -> ids(each).stream()).distinct().toList();
    List<String> notes =
        new ArrayList<>(
            certnames.stream()
                .limit(MACHINES_LISTED)
                .map(each ->
                    "Missing on %s: %s.".formatted(each, Phrases.list(ids(each), MACHINES_LISTED)))
                .toList());
    notes.add(
        "On the machine, check that the agent runs (\"systemctl status discovery\") and has joined"
            + " (\"discovery members\"). If the machine was retired, use \"puppet node clean\", or"
            + " run: "
            + ShellWords.of(
                "discovery", "kv", "delete", PuppetDeclarations.PREFIX + certnames.getFirst()));
    return new Report(
        "%s: declared by Puppet on %s, but not registered"
            .formatted(Phrases.list(ids, NAMED), Phrases.list(certnames, NAMED)),
        false,
        ids,
        List.of(),
        notes);
  }

  private List<String> ids(String certname) {
    Missing missing = byCertname.get(certname);
    return missing == null ? List.of() : missing.ids();
  }
}
