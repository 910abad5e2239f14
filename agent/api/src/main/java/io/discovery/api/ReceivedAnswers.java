package io.discovery.api;

import io.discovery.api.http.ResponseWriter;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * The last body of each forwarded blocking query, from which {@link SentAnswers} sends a
 * difference. Any thread.
 */
final class ReceivedAnswers {
  private static final String ENCODING = HttpHeaders.CONTENT_ENCODING.toString();
  private static final List<String> OWN_HEADERS =
      List.of(SentAnswers.BASE, SentAnswers.TICKET, ENCODING);

  /** The parameters that differ between the requests of one loop. */
  private static final Pattern POSITION = Pattern.compile("[?&](index|wait|changes)=[^&]*");

  /** A body, the query that it answers, and the server's name for it. */
  record Body(String query, String ticket, byte[] bytes) {
    int size() {
      return query.length() + bytes.length;
    }
  }

  /** The most recently received one is last. */
  private final SequencedMap<String, Body> byQuery = new LinkedHashMap<>();

  private long bytes;

  /** Returns the last body for a request; an empty one if there is none. */
  synchronized Body base(String uri) {
    String query = POSITION.matcher(uri).replaceAll("");
    return byQuery.getOrDefault(query, new Body(query, "", new byte[0]));
  }

  /**
   * Returns the response as a request without a base would have got it.
   *
   * @param gzip whether the result is to be compressed
   */
  CompletionStage<ForwardedResponse> decode(ForwardedResponse response, Body base, boolean gzip) {
    if (header(response, SentAnswers.TICKET).isEmpty()) {
      return CompletableFuture.completedStage(response);
    }
    List<ForwardedRequest.Header> headers = new ArrayList<>(response.headers());
    headers.removeIf(each -> OWN_HEADERS.stream().anyMatch(each.name()::equalsIgnoreCase));
    if (gzip) {
      headers.add(new ForwardedRequest.Header(ENCODING, ResponseWriter.GZIP.toString()));
    }
    // Compression can enlarge a body.
    return response
        .body()
        .whole(2 * SentAnswers.MAX_BODY)
        .thenApply(sent -> keep(response, base, sent))
        .thenApply(body -> new ResponsePart(gzip ? ResponseWriter.compressed(body) : body, null))
        .thenApply(
            part -> new ForwardedResponse(response.status(), headers, part, response.about()));
  }

  private synchronized byte[] keep(ForwardedResponse response, Body base, byte[] sent) {
    String ticket = header(response, SentAnswers.TICKET);
    Body old = byQuery.get(base.query());
    // Many clients that wait for the same change share one array.
    Body next =
        old != null && old.ticket().equals(ticket)
            ? old
            : new Body(base.query(), ticket, body(response, base, sent));
    byQuery.putLast(next.query(), next);
    bytes += next.size() - (old == null ? 0 : old.size());
    while (bytes > SentAnswers.MAX_BYTES || byQuery.size() > SentAnswers.MAX_BODIES) {
      bytes -= byQuery.pollFirstEntry().getValue().size();
    }
    return next.bytes();
  }

  private static byte[] body(ForwardedResponse response, Body base, byte[] sent) {
    byte[] plain = header(response, ENCODING).isEmpty() ? sent : uncompressed(sent);
    return header(response, SentAnswers.BASE).isEmpty()
        ? plain
        : RecordDiff.apply(base.bytes(), ByteBuffer.wrap(plain), SentAnswers.MAX_BODY);
  }

  private static byte[] uncompressed(byte[] gzip) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
      byte[] plain = in.readNBytes(SentAnswers.MAX_BODY);
      if (in.read() >= 0) {
        throw new IOException("it is too long");
      }
      return plain;
    } catch (IOException e) {
      throw new UncheckedIOException("the response of a server is invalid", e);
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
