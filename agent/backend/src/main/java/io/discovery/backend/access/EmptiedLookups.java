package io.discovery.backend.access;

import io.discovery.acl.Emptied;
import io.discovery.catalog.Topic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The recent lookups that found nothing for lack of a rule. Any thread. */
final class EmptiedLookups {
  /** Lookups that are kept; one is enough for the risk. */
  private static final int MAX_KEPT = 256;

  /** Time after which a lookup is forgotten, ms: longer than the interval of hourly Puppet runs. */
  private static final long KEEP_MILLIS = 90 * 60_000L;

  private record Key(String client, Topic topic) {}

  private static final class Lookup {
    final Supplier<@Nullable Emptied> again;
    volatile long lastAt;

    Lookup(Supplier<@Nullable Emptied> again) {
      this.again = again;
    }
  }

  private final Map<Key, Lookup> lookups = new ConcurrentHashMap<>();

  /** Returns what takes the time of each such lookup, ms. */
  LongConsumer recorder(String client, Topic topic, Supplier<@Nullable Emptied> again) {
    Key key = new Key(client, topic);
    Lookup lookup = new Lookup(again);
    return now -> {
      lookup.lastAt = now;
      if (lookups.size() < MAX_KEPT || lookups.containsKey(key)) {
        lookups.put(key, lookup);
      }
    };
  }

  void forget(String client, Topic topic) {
    lookups.remove(new Key(client, topic));
  }

  /** Whether one of them would still find nothing for lack of a rule. */
  boolean anyRemains(long now) {
    for (Map.Entry<Key, Lookup> each : List.copyOf(lookups.entrySet())) {
      Lookup lookup = each.getValue();
      Emptied found = now - lookup.lastAt > KEEP_MILLIS ? null : lookup.again.get();
      if (found != null && !found.intended()) {
        return true;
      }
      lookups.remove(each.getKey(), lookup);
    }
    return false;
  }
}
