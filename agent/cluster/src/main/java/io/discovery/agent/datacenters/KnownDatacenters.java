package io.discovery.agent.datacenters;

import io.discovery.catalog.KnownDatacenter;
import io.discovery.federation.Reach;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The published list of other datacenters. One thread sets it; any thread reads it. */
final class KnownDatacenters {
  private volatile List<Reach> reach = List.of();
  private volatile List<KnownDatacenter> nearestFirst = List.of();

  void set(List<Reach> now) {
    reach = now;
    List<KnownDatacenter> listed =
        now.stream().map(each -> new KnownDatacenter(each.name(), each.reachable())).toList();
    // Cached DNS answers are valid while the list is the same object.
    if (!listed.equals(nearestFirst)) {
      nearestFirst = listed;
    }
  }

  List<Reach> reach() {
    return reach;
  }

  List<KnownDatacenter> nearestFirst() {
    return nearestFirst;
  }

  @Nullable Reach find(String name) {
    for (Reach each : reach) {
      if (each.name().equals(name)) {
        return each;
      }
    }
    return null;
  }

  /** Like {@link #find}, for a datacenter that was known before. */
  Reach of(String name) {
    Reach found = find(name);
    return found == null ? new Reach(name, false, "", "it was removed") : found;
  }
}
