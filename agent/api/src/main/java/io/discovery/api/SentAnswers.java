package io.discovery.api;

import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.Response;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.federation.RecordDiff;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.UUID;

/**
 * The last bodies that blocking queries of other agents got, so that the next ones need only a
 * difference. {@link ReceivedAnswers} is the other side. Belongs to one event loop.
 */
final class SentAnswers {
  /**
   * In a request: the ticket of the body that its sender has, or empty. In a response: the body is
   * the difference from that one.
   */
  static final String BASE = "X-Discovery-Base";

  /** In a response: the ticket of the body. It is random, so only its receivers can name a body. */
  static final String TICKET = "X-Discovery-Ticket";

  /** Largest body that is kept, bytes: a service with some thousand instances. */
  static final int MAX_BODY = 8 << 20;

  /** Most bytes of the bodies that one side keeps, without their compressed forms. */
  static final long MAX_BYTES = HttpLimits.ANSWERS_IN_FLIGHT / 4;

  private static final int MIN_BODY = 1 << 10;

  /** Bodies that were not used for so many others are dropped, although there is room. */
  static final int MAX_BODIES = 1_024;

  private static final class Kept {
    final String ticket = UUID.randomUUID().toString();
    final SharedBody body;

    /**
     * The last base, and what was sent for it. The queries that one change ends mostly have the
     * same.
     */
    String base = "";

    SharedBody forBase;

    Kept(byte[] bytes) {
      body = new SharedBody(bytes);
      forBase = body;
    }
  }

  /** The most recently sent one is last. */
  private final SequencedMap<String, Kept> byTicket = new LinkedHashMap<>();

  private final Map<ByteBuffer, Kept> byContent = new HashMap<>();

  /** Tickets with a successor. They go first, so that a flapping service displaces no quiet one. */
  private final SequencedSet<String> replaced = new LinkedHashSet<>();

  private long bytes;

  /** Returns the body or its difference from the base, and sets the headers that say which. */
  SharedBody encode(byte[] body, String base, Response response) {
    if (body.length < MIN_BODY || body.length > Math.min(MAX_BODY, MAX_BYTES / 2)) {
      return new SharedBody(body);
    }
    Kept old = byTicket.get(base);
    Kept next = keep(body);
    response.putHeader(TICKET, next.ticket);
    if (old == null) {
      return next.body;
    }
    if (!next.ticket.equals(base) && byTicket.containsKey(base)) {
      replaced.add(base);
    }
    if (!next.base.equals(base)) {
      byte[] difference = RecordDiff.betweenJson(old.body.plain(), body);
      // It always fits into one part, which the receiver need not collect.
      boolean pays = difference.length <= Math.min(body.length, ResponsePart.LONGEST) / 2;
      next.forBase = pays ? new SharedBody(difference) : next.body;
      next.base = base;
    }
    if (!next.forBase.equals(next.body)) {
      response.putHeader(BASE, base);
    }
    return next.forBase;
  }

  private Kept keep(byte[] body) {
    Kept kept = byContent.computeIfAbsent(ByteBuffer.wrap(body), _ -> new Kept(body));
    bytes += byTicket.putLast(kept.ticket, kept) == null ? body.length : 0;
    replaced.remove(kept.ticket);
    while (bytes > MAX_BYTES || byTicket.size() > MAX_BODIES) {
      String ticket = replaced.isEmpty() ? byTicket.firstEntry().getKey() : replaced.removeFirst();
      byte[] dropped = Objects.requireNonNull(byTicket.remove(ticket)).body.plain();
      byContent.remove(ByteBuffer.wrap(dropped));
      bytes -= dropped.length;
    }
    return kept;
  }
}
