package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.wire.Overhead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Queue of broadcasts of one kind (SWIM §4.1, infection-style dissemination). Each is sent a number
 * of times that grows with the logarithm of the number of members. Those that were sent least often
 * go first, because the fewest members have received them.
 */
final class Broadcasts {
  /**
   * Limit of the queue. Beyond it the broadcast that was sent most often is dropped, because most
   * members have received it.
   */
  private final int capacity;

  /** Number of broadcasts that do not fit after which a packet counts as full. */
  private static final int MAX_SKIPPED = 16;

  private final TreeSet<Broadcast> queue = new TreeSet<>();
  private final Map<String, Broadcast> named = new HashMap<>();
  private long ids;

  Broadcasts(int capacity) {
    this.capacity = capacity;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  int count() {
    return queue.size();
  }

  Broadcast add(Message message, @Nullable String name, boolean deferred, int size) {
    Broadcast broadcast = new Broadcast(message, name, deferred, size, ids++, 0);
    if (name != null) {
      Broadcast older = named.put(name, broadcast);
      if (older != null) {
        queue.remove(older);
        older.spend();
      }
    }
    queue.add(broadcast);
    if (queue.size() > capacity) {
      finish(queue.last());
    }
    return broadcast;
  }

  /**
   * Adds the broadcasts that fit into a packet.
   *
   * @param free bytes
   * @param overhead of each message, bytes
   * @param limit how often each broadcast is sent
   * @return the rest of {@code free}
   */
  int take(int free, int overhead, int limit, List<Message> to) {
    List<Broadcast> taken = new ArrayList<>();
    int left = free;
    int misfits = 0;
    for (Iterator<Broadcast> each = queue.iterator();
        each.hasNext() && misfits < MAX_SKIPPED && to.size() < Overhead.MAX_PARTS; ) {
      Broadcast next = each.next();
      if (next.size + overhead > left) {
        misfits++;
        continue;
      }
      if (to.contains(next.message)) {
        continue;
      }
      each.remove();
      taken.add(next);
      to.add(next.message);
      left -= next.size + overhead;
    }
    for (Broadcast next : taken) {
      next.transmits++;
      if (next.transmits >= limit) {
        finish(next);
      } else {
        queue.add(next);
      }
    }
    return left;
  }

  private void finish(Broadcast broadcast) {
    queue.remove(broadcast);
    broadcast.spend();
    if (broadcast.name != null) {
      named.remove(broadcast.name, broadcast);
    }
  }
}
