package io.discovery.backend;

import io.discovery.catalog.fleet.LookupSink;
import io.discovery.catalog.fleet.ServiceLookup;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The lookups that this agent has answered since they were last collected. */
public final class RecentLookups implements LookupSink {
  /** Clients can invent any number of names; real ones ask for far fewer within seconds. */
  public static final int MAX_LOOKUPS = 4096;

  /** False for a collected lookup, which stays so that its next use allocates nothing. */
  private final ConcurrentHashMap<ServiceLookup, Boolean> noted = new ConcurrentHashMap<>();

  private final AtomicInteger round = new AtomicInteger();

  @Override
  public void note(ServiceLookup lookup) {
    Boolean known = noted.get(lookup);
    if (known == null ? noted.size() < MAX_LOOKUPS : !known) {
      noted.put(lookup, true);
    }
  }

  @Override
  public int round() {
    return round.get();
  }

  /** Passes each lookup on, and returns whether there was room for all. For one thread. */
  public boolean collect(Consumer<ServiceLookup> to) {
    int size = noted.size();
    for (ServiceLookup each : List.copyOf(noted.keySet())) {
      if (noted.replace(each, true, false)) {
        to.accept(each);
      }
      if (size > MAX_LOOKUPS / 2) {
        noted.remove(each, false);
      }
    }
    round.incrementAndGet();
    return size < MAX_LOOKUPS;
  }
}
