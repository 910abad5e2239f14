package io.discovery.datacenters;

import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.federation.Reachability;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The published list of other datacenters. One thread sets it; any thread reads it. */
final class KnownDatacenters {
  private volatile List<Reachability> reach = List.of();
  private volatile List<KnownDatacenter> nearestFirst = List.of();

  void set(List<Reachability> now) {
    reach = now;
    List<KnownDatacenter> listed =
        now.stream().map(each -> new KnownDatacenter(each.name(), each.reachable())).toList();
    // Cached DNS answers are valid while the list is the same object.
    if (!listed.equals(nearestFirst)) {
      nearestFirst = listed;
    }
  }

  List<Reachability> reach() {
    return reach;
  }

  List<KnownDatacenter> nearestFirst() {
    return nearestFirst;
  }

  @Nullable Reachability find(String name) {
    for (Reachability each : reach) {
      if (each.name().equals(name)) {
        return each;
      }
    }
    return null;
  }

  /** Like {@link #find}, for a datacenter that was known before. */
  Reachability of(String name) {
    Reachability found = find(name);
    return found == null ? new Reachability(name, false, "", "it was removed") : found;
  }
}
