package io.discovery.api;

import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.federation.RecordDiff;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * The last body of each forwarded blocking query, from which {@link SentAnswers} sends a
 * difference. Any thread.
 */
final class ReceivedAnswers {
  private static final String ENCODING = HttpHeaders.CONTENT_ENCODING.toString();
  private static final List<String> OWN_HEADERS = List.of(SentAnswers.BASE, SentAnswers.TICKET);

  /** The parameters that differ between the requests of one loop. */
  private static final Pattern POSITION = Pattern.compile("[?&](index|wait|changes)=[^&]*");

  /** A body, the query that it answers, and the server's name for it. */
  record Body(String query, String ticket, SharedBody content) {
    int size() {
      return query.length() + content.plain().length;
    }
  }

  /** The most recently received one is last. */
  private final SequencedMap<String, Body> byQuery = new LinkedHashMap<>();

  private long bytes;

  /** The bases of waiting queries, which stay in memory, with the number of those queries. */
  private final Map<Body, Integer> inUse = new HashMap<>();

  private long bytesInUse;

  /**
   * Long bodies that are collected at a time. Further ones are passed on in parts, and not kept.
   */
  private final Semaphore collecting = new Semaphore(2);

  /** Returns the last body for a request, or an empty one. The caller must {@link #release} it. */
  synchronized Body acquire(String uri) {
    String query = POSITION.matcher(uri).replaceAll("");
    Body base = byQuery.get(query);
    if (base == null || (bytesInUse > SentAnswers.MAX_BYTES && !inUse.containsKey(base))) {
      base = new Body(query, "", new SharedBody(new byte[0]));
    }
    bytesInUse += inUse.merge(base, 1, Integer::sum) == 1 ? base.size() : 0;
    return base;
  }

  synchronized void release(Body base) {
    inUse.merge(base, -1, Integer::sum);
    bytesInUse -= inUse.remove(base, 0) ? base.size() : 0;
  }

  /**
   * Returns the response as a request without a base would have got it.
   *
   * @param passedOn whether this agent sends a difference, too, for which it needs the plain body
   *     in one part
   */
  CompletionStage<ForwardedResponse> decode(
      ForwardedResponse response, Body base, boolean passedOn) {
    if (header(response, SentAnswers.TICKET).isEmpty()) {
      return CompletableFuture.completedStage(response);
    }
    int permits = response.body().continuation() == null ? 0 : 1;
    if (!collecting.tryAcquire(permits)) {
      return CompletableFuture.completedStage(with(response, response.body(), false));
    }
    boolean gzip = !header(response, ENCODING).isEmpty();
    // Compression can enlarge a body.
    return response
        .body()
        .whole(2 * SentAnswers.MAX_BODY)
        .whenComplete((_, _) -> collecting.release(permits))
        .thenApply(sent -> keep(response, base, sent))
        .thenApply(body ->
            passedOn ? new ResponsePart(body.plain(), null) : ResponsePart.of(body.encoded(gzip)))
        .thenApply(part -> with(response, part, passedOn));
  }

  private static ForwardedResponse with(
      ForwardedResponse response, ResponsePart body, boolean uncompressed) {
    List<ForwardedRequest.Header> headers = new ArrayList<>(response.headers());
    headers.removeIf(each ->
        OWN_HEADERS.contains(each.name())
            || (uncompressed && each.name().equalsIgnoreCase(ENCODING)));
    return new ForwardedResponse(response.status(), headers, body, response.about());
  }

  private synchronized SharedBody keep(ForwardedResponse response, Body base, byte[] sent) {
    String ticket = header(response, SentAnswers.TICKET);
    Body old = byQuery.get(base.query());
    // Many clients that wait for the same change share one array.
    Body next =
        old != null && old.ticket().equals(ticket)
            ? old
            : new Body(base.query(), ticket, new SharedBody(body(response, base, sent)));
    byQuery.putLast(next.query(), next);
    bytes += next.size() - (old == null ? 0 : old.size());
    while (bytes > SentAnswers.MAX_BYTES || byQuery.size() > SentAnswers.MAX_BODIES) {
      bytes -= byQuery.pollFirstEntry().getValue().size();
    }
    return next.content();
  }

  private static byte[] body(ForwardedResponse response, Body base, byte[] sent) {
    byte[] plain = header(response, ENCODING).isEmpty() ? sent : uncompressed(sent);
    return header(response, SentAnswers.BASE).isEmpty()
        ? plain
        : RecordDiff.apply(base.content().plain(), ByteBuffer.wrap(plain), SentAnswers.MAX_BODY);
  }

  private static byte[] uncompressed(byte[] gzip) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
      byte[] plain = in.readNBytes(SentAnswers.MAX_BODY);
      if (in.read() >= 0) {
        throw new IOException("it is too long");
      }
      return plain;
    } catch (IOException e) {
      throw new UncheckedIOException("a server sent an invalid response", e);
    }
  }

  private static String header(ForwardedResponse response, String name) {
    return response.headers().stream()
        .filter(each -> each.name().equalsIgnoreCase(name))
        .map(ForwardedRequest.Header::value)
        .findFirst()
        .orElse("");
  }
}
