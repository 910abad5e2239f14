package io.discovery.api;

import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.Response;
import io.discovery.federation.RecordDiff;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * The last bodies that blocking queries of other agents got, so that the next ones need only a
 * difference. {@link ReceivedAnswers} is the other side. Belongs to one event loop.
 */
final class SentAnswers {
  /**
   * In a request: the ticket of the body that its sender has, or empty. Older servers ignore it. In
   * a response: the body is the difference from that one.
   */
  static final String BASE = "X-Discovery-Base";

  /** In a response: the ticket of the body. It is random, so only its receivers can name a body. */
  static final String TICKET = "X-Discovery-Ticket";

  /** Largest body that is kept, bytes: a service with some thousand instances. */
  static final int MAX_BODY = 8 << 20;

  /** Most bytes of the bodies that one side keeps. */
  static final long MAX_BYTES = HttpLimits.ANSWERS_IN_FLIGHT / 4;

  private static final int MIN_BODY = 1 << 10;

  /** Bodies that were not used for so many others are dropped, although there is room. */
  static final int MAX_BODIES = 1_024;

  private record Difference(String from, String to, byte[] bytes) {}

  /** The most recently sent one is last. */
  private final SequencedMap<String, byte[]> bodies = new LinkedHashMap<>();

  private final Map<ByteBuffer, String> tickets = new HashMap<>();
  private long bytes;

  /** The queries that one change ends mostly need the same. */
  private Difference last = new Difference("", "", new byte[0]);

  /** Returns the body or its difference from the base, and sets the headers that say which. */
  byte[] encode(byte[] body, String base, Response response) {
    if (body.length < MIN_BODY || body.length > Math.min(MAX_BODY, MAX_BYTES / 2)) {
      return body;
    }
    byte[] old = bodies.get(base);
    String ticket = keep(body);
    response.putHeader(TICKET, ticket);
    if (old == null) {
      return body;
    }
    if (!last.from().equals(base) || !last.to().equals(ticket)) {
      last = new Difference(base, ticket, RecordDiff.betweenJson(old, body));
    }
    if (last.bytes().length > body.length / 2) {
      return body;
    }
    response.putHeader(BASE, base);
    return last.bytes();
  }

  private String keep(byte[] body) {
    String ticket =
        tickets.computeIfAbsent(ByteBuffer.wrap(body), _ -> UUID.randomUUID().toString());
    byte[] known = bodies.get(ticket);
    bodies.putLast(ticket, known == null ? body : known);
    bytes += known == null ? body.length : 0;
    while (bytes > MAX_BYTES || bodies.size() > MAX_BODIES) {
      byte[] oldest = bodies.pollFirstEntry().getValue();
      tickets.remove(ByteBuffer.wrap(oldest));
      bytes -= oldest.length;
    }
    return ticket;
  }
}
