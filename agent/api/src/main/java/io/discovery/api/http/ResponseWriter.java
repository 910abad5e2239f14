package io.discovery.api.http;

import io.discovery.backend.PublishedState;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.os.vertx.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes answers to the connection. */
public final class ResponseWriter {
  // Spelled as Consul sends them, for clients that compare header names case-sensitively.
  public static final CharSequence INDEX = HttpHeaders.createOptimized("X-Consul-Index");
  private static final CharSequence LEADER = HttpHeaders.createOptimized("X-Consul-Knownleader");
  private static final CharSequence CONTACT = HttpHeaders.createOptimized("X-Consul-Lastcontact");
  public static final CharSequence CONSISTENCY =
      HttpHeaders.createOptimized("X-Consul-Effective-Consistency");
  private static final CharSequence CACHE = HttpHeaders.createOptimized("X-Cache");
  private static final CharSequence AGE = HttpHeaders.createOptimized("Age");
  private static final CharSequence HIT = HttpHeaders.createOptimized("HIT");
  private static final CharSequence MISS = HttpHeaders.createOptimized("MISS");
  private static final CharSequence POLICY = HttpHeaders.createOptimized("Content-Security-Policy");
  private static final CharSequence SNIFF = HttpHeaders.createOptimized("X-Content-Type-Options");
  public static final CharSequence GZIP = HttpHeaders.createOptimized("gzip");
  private static final CharSequence ACCEPT_ENCODING =
      HttpHeaders.createOptimized("Accept-Encoding");

  private ResponseWriter() {}

  /** Sends a body that was made for this request alone. */
  public static void send(Request request, ResponseContent content) {
    Response response = request.response();
    if (response.isOver()) {
      return;
    }
    describe(response, content);
    if (content.rest() != null) {
      var _ = stream(request, content);
      return;
    }
    byte[] bytes = content.bytes();
    boolean gzip = bytes.length > 0 && mustCompress(request);
    if (gzip) {
      response.putHeader(HttpHeaders.CONTENT_ENCODING, GZIP);
      bytes = compressed(bytes);
    }
    var _ = response.end(VertxInternals.wrapped(bytes));
  }

  /**
   * Sends a body that has a {@link ResponseContent#rest}, after its headers are set. Completes once
   * the client has received it or disconnected.
   */
  public static Future<Void> stream(Request request, ResponseContent content) {
    return StreamedBody.send(request, content.bytes(), Objects.requireNonNull(content.rest()));
  }

  /** Sets the headers of an answer that contains a whole published state. */
  public static void describeAll(
      Response response, PublishedState published, long lastContactMillis) {
    response.putHeader(INDEX, Long.toString(Math.max(1, published.snapshot().index())));
    describe(response, published, lastContactMillis);
  }

  /** Sets the headers of an answer that cannot be waited for. */
  public static void describeUnindexed(
      Response response, PublishedState published, long lastContactMillis, String consistency) {
    response.putHeader(INDEX, "1");
    response.putHeader(CONSISTENCY, consistency);
    describe(response, published, lastContactMillis);
  }

  /**
   * Sets the headers of an answer from this agent's cache: whether the data was cached, and when it
   * was last known to be current.
   */
  public static void describeCached(Response response, boolean cached, long ageMillis) {
    response.putHeader(CACHE, cached ? HIT : MISS);
    if (cached) {
      response.putHeader(AGE, Long.toString(TimeUnit.MILLISECONDS.toSeconds(ageMillis)));
    }
  }

  public static void describe(Response response, PublishedState published, long lastContactMillis) {
    response.putHeader(LEADER, published.knownLeader() ? "true" : "false");
    response.putHeader(CONTACT, Long.toString(lastContactMillis));
  }

  public static void describe(Response response, ResponseContent content) {
    response.setStatusCode(content.status());
    response.putHeader(HttpHeaders.VARY, ACCEPT_ENCODING);
    response.putHeader(HttpHeaders.DATE, HttpDate.now());
    if (content.kind() != ResponseContent.Kind.NONE) {
      response.putHeader(HttpHeaders.CONTENT_TYPE, content.kind().type());
    }
    RefusalCode refusal = content.refusal();
    if (refusal != null) {
      response.putHeader(RefusalCode.HEADER, refusal.label());
    }
    if (content.kind() == ResponseContent.Kind.RAW) {
      response.putHeader(POLICY, "sandbox");
      response.putHeader(SNIFF, "nosniff");
    }
  }

  /** Whether the caller of {@link Response#end} has to compress a whole body. */
  public static boolean mustCompress(Request request) {
    return wantsGzip(request) && !request.response().encodesWholeBody();
  }

  public static boolean wantsGzip(Request request) {
    @Nullable String accepted = request.getHeader(HttpHeaders.ACCEPT_ENCODING);
    return accepted != null && accepted.contains("gzip") && !accepted.contains("gzip;q=0");
  }

  public static byte[] compressed(byte[] bytes) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length / 2 + 32);
    try (GZIPOutputStream gzip = new FastGzip(out)) {
      gzip.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory failed", e);
    }
    return out.toByteArray();
  }

  /** Compresses with the lowest level: on the event loop, time matters more than size. */
  static final class FastGzip extends GZIPOutputStream {
    FastGzip(ByteArrayOutputStream out) throws IOException {
      super(out);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
