package io.discovery.backend.clientrpc;

import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.runtime.Scheduler;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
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

  private final Scheduler scheduler;
  private final SecureRandom random = new SecureRandom();
  private final SequencedMap<Long, Pending> byTicket = new LinkedHashMap<>();

  PendingResponses(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Keeps the rest of a response for a client, and returns the number with which the client
   * requests it.
   */
  long keep(UUID client, ResponsePart.Continuation continuation) {
    long ticket = random.nextLong(1, Long.MAX_VALUE);
    drop(add(ticket, new Pending(client, continuation)));
    scheduler.after(Duration.ofSeconds(KEPT_SECONDS), () -> drop(take(client, ticket)));
    return ticket;
  }

  /** Returns the rest that no longer fits, or null. */
  private synchronized ResponsePart.@Nullable Continuation add(long ticket, Pending pending) {
    byTicket.put(ticket, pending);
    return byTicket.size() > MAX_PENDING
        ? byTicket.pollFirstEntry().getValue().continuation()
        : null;
  }

  /** Returns the rest once; null if it does not exist or belongs to another client. */
  synchronized ResponsePart.@Nullable Continuation take(UUID client, long ticket) {
    Pending pending = byTicket.get(ticket);
    if (pending == null || !pending.client().equals(client)) {
      return null;
    }
    byTicket.remove(ticket);
    return pending.continuation();
  }

  private static void drop(ResponsePart.@Nullable Continuation rest) {
    if (rest != null) {
      rest.drop();
    }
  }
}
