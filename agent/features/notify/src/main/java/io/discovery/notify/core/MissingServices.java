package io.discovery.notify.core;

import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.alerts.Incident;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.document.shell.ShellWords;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds services that Puppet has declared on a machine and that are not registered there. The
 * report processor of the Puppet module writes the declared ids, one in each line, to the key
 * {@code discovery/expected/CERTNAME}.
 */
final class MissingServices {
  static final String PREFIX = "discovery/expected/";

  private static final int NAMED = 3;
  private static final int MACHINES_LISTED = 20;

  /** Most ids of one machine that are compared, and most characters of each. */
  private static final int MAX_IDS = 1000;

  private static final int MAX_ID_LENGTH = 255;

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
    for (Versioned<KvEntry> entry : state.kv().below(PREFIX)) {
      String certname = entry.value().key().substring(PREFIX.length());
      NodeEntry node = node(state.registry(), certname);
      List<String> ids =
          new String(entry.value().value(), StandardCharsets.UTF_8)
              .lines()
              .limit(MAX_IDS)
              .filter(
                  id ->
                      !id.isBlank()
                          && id.length() <= MAX_ID_LENGTH
                          && (node == null || !node.services().containsKey(id)))
              .toList();
      if (!ids.isEmpty()
          && certname.length() <= MAX_ID_LENGTH
          && (node == null || !Health.isInMaintenance(node))) {
        Missing before = byCertname.get(certname);
        found.put(certname, new Missing(before == null ? now : before.since(), ids));
      }
    }
    byCertname = found;
  }

  /** An agent's name defaults to the host name, which often lacks the domain of the certname. */
  private static @Nullable NodeEntry node(Registry registry, String certname) {
    int dot = certname.indexOf('.');
    NodeEntry exact = registry.nodes().get(FoldedNames.fold(certname));
    return exact != null || dot < 0
        ? exact
        : registry.nodes().get(FoldedNames.fold(certname.substring(0, dot)));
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
      } else if (out.isReminderDue(incident)) {
        out.report(incident.withMembers(left), Event.REMINDER, report(left));
      } else if (left.size() < incident.members().size()) {
        out.change(incident.withMembers(left));
      }
    }
    Map<String, Long> since = new LinkedHashMap<>();
    byCertname.forEach(
        (certname, missing) -> {
          if (!reported.contains(certname)) {
            since.put(certname, missing.since());
          }
        });
    List<String> due = Batch.due(out.now, since, out.timing.missing(), out.timing);
    if (!due.isEmpty()) {
      long first = since.values().stream().mapToLong(Long::longValue).min().orElse(out.now);
      out.begin(Incident.Kind.MISSING, due, first, report(due));
    }
  }

  private Report report(List<String> certnames) {
    List<String> ids = certnames.stream().flatMap(each -> ids(each).stream()).distinct().toList();
    List<String> notes =
        new ArrayList<>(
            certnames.stream()
                .limit(MACHINES_LISTED)
                .map(
                    each ->
                        "Missing on %s: %s."
                            .formatted(each, Phrases.list(ids(each), MACHINES_LISTED)))
                .toList());
    notes.add(
        "On the machine, check that the agent runs (\"systemctl status discovery\") and has joined"
            + " (\"discovery members\"). If the machine was retired, use \"puppet node clean\", or"
            + " run: "
            + ShellWords.of("discovery", "kv", "delete", PREFIX + certnames.getFirst()));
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
