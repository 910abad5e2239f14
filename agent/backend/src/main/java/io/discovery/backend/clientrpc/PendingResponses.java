package io.discovery.backend.clientrpc;

import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.runtime.Scheduler;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The remaining parts of long responses. A part is kept until the client requests it or a timeout
 * expires. Any thread.
 */
final class PendingResponses {
  /**
   * Time for which a part is kept, s: longer than the slowest tolerated reader needs for one part.
   */
  private static final long KEPT_SECONDS = 600;

  /** Maximum number of long responses in progress. Beyond it, the oldest is dropped. */
  private static final int MAX_PENDING = 512;

  private record Pending(UUID client, ResponsePart.Continuation continuation) {}

  private final SecureRandom random = new SecureRandom();
  private final Map<Long, Pending> byTicket = new LinkedHashMap<>();

  /**
   * Keeps the rest of a response for a client, and returns the number with which the client
   * requests it.
   */
  long keep(UUID client, ResponsePart.Continuation continuation) {
    long ticket = random.nextLong(1, Long.MAX_VALUE);
    Pending dropped = null;
    synchronized (byTicket) {
      byTicket.put(ticket, new Pending(client, continuation));
      if (byTicket.size() > MAX_PENDING) {
        dropped = byTicket.remove(byTicket.keySet().iterator().next());
      }
    }
    drop(dropped);
    Scheduler.SYSTEM.after(Duration.ofSeconds(KEPT_SECONDS), () -> drop(take(ticket)));
    return ticket;
  }

  /** Returns the rest once; null if it does not exist or belongs to another client. */
  ResponsePart.@Nullable Continuation take(UUID client, long ticket) {
    Pending pending;
    synchronized (byTicket) {
      pending = byTicket.get(ticket);
      if (pending == null || !pending.client().equals(client)) {
        return null;
      }
      byTicket.remove(ticket);
    }
    return pending.continuation();
  }

  private @Nullable Pending take(long ticket) {
    synchronized (byTicket) {
      return byTicket.remove(ticket);
    }
  }

  private static void drop(@Nullable Pending pending) {
    if (pending != null) {
      pending.continuation().drop();
    }
  }
}
