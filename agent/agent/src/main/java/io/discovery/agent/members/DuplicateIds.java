package io.discovery.agent.members;

import io.discovery.document.LogText;
import io.discovery.gossip.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds running members that share a node id, which happens when a data directory is copied. They
 * stay members, since a cluster may have run like this for long. But the failure of one of them
 * looks like a rename, so its node is removed without an alarm. Belongs to one thread at a time.
 */
final class DuplicateIds {
  /** After a rename, the old name seems to be alive until it is suspected; that takes less, ns. */
  static final long GRACE_NANOS = Duration.ofSeconds(10).toNanos();

  /** Interval between two warnings about the same id, ns. */
  static final long REPEAT_NANOS = Duration.ofMinutes(10).toNanos();

  /** No step is needed until the members change. */
  static final long NEVER = Long.MAX_VALUE;

  /** Most members that a warning names: a machine image gives hundreds the same id. */
  private static final int NAMES_SHOWN = 5;

  /**
   * The result of a step.
   *
   * @param wakeAt time of the next step, or {@link #NEVER}
   */
  record Output(List<String> warnings, long wakeAt) {}

  private final String ownId;
  private final boolean ofAll;

  /** Time of the next warning about each id that is shared now. */
  private final Map<String, Long> due = new HashMap<>();

  /**
   * @param ofAll whether ids of other members are reported, too
   */
  DuplicateIds(String ownId, boolean ofAll) {
    this.ownId = ownId;
    this.ofAll = ofAll;
  }

  /**
   * @param now by a monotonic clock, ns
   */
  Output step(long now, List<Member> members) {
    Map<String, List<Member>> shared = shared(members);
    due.keySet().retainAll(shared.keySet());
    List<String> warnings = new ArrayList<>();
    shared.forEach((id, all) -> {
      if (now >= due.computeIfAbsent(id, _ -> now + GRACE_NANOS)) {
        due.put(id, now + REPEAT_NANOS);
        warnings.add(warning(id, all));
      }
    });
    return new Output(warnings, due.values().stream().min(Long::compare).orElse(NEVER));
  }

  private Map<String, List<Member>> shared(List<Member> members) {
    Map<String, Member> first = new HashMap<>();
    Map<String, List<Member>> shared = new TreeMap<>();
    for (Member each : members) {
      String id = each.tags().getOrDefault(Member.ID, "");
      boolean runs = each.status() == Member.Status.ALIVE && !each.suspected();
      if (runs && (ofAll ? !id.isEmpty() : id.equals(ownId))) {
        Member other = first.putIfAbsent(id, each);
        if (other != null && !other.endpoint().equals(each.endpoint())) {
          shared.computeIfAbsent(id, _ -> new ArrayList<>(List.of(other))).add(each);
        }
      }
    }
    return shared;
  }

  private static String warning(String id, List<Member> all) {
    String names =
        all.stream()
            .map(each -> each.name() + "@" + each.endpoint())
            .sorted()
            .limit(NAMES_SHOWN)
            .collect(Collectors.joining(","));
    return ("duplicate node id=%s: %d nodes have this id (%s), because a data directory or node_id"
            + " was copied. While these nodes share an id, the failure of one looks like a"
            + " rename and causes no notification. On each machine with a copy, stop the agent,"
            + " empty data_dir, remove node_id from the configuration, and start the agent")
        .formatted(LogText.value(id), all.size(), LogText.value(names));
  }
}
