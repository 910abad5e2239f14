package io.discovery.api.http;

import io.discovery.api.json.JsonPieces;
import io.discovery.catalog.Command;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.telemetry.metrics.Exposition;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Status and body of an answer.
 *
 * @param rest what follows the bytes if the body is long, or null; it can be sent only once
 * @param refusal the code of an error, or null
 */
public record ResponseContent(
    int status, Kind kind, byte[] bytes, @Nullable JsonPieces rest, @Nullable RefusalCode refusal) {
  /** An answer whose body is complete. */
  public ResponseContent(int status, Kind kind, byte[] bytes) {
    this(status, kind, bytes, null, null);
  }

  /** The same error with its code. */
  public ResponseContent withRefusal(RefusalCode code) {
    return new ResponseContent(status, kind, bytes, rest, code);
  }

  /** Type of the body. */
  public enum Kind {
    JSON("application/json"),
    /** JSON for one client, which is not cached. */
    PRIVATE_JSON("application/json"),
    TEXT("text/plain; charset=utf-8"),
    /** A message for one client, which is not cached. */
    PRIVATE_TEXT("text/plain; charset=utf-8"),
    /** Text for programs. */
    PLAIN("text/plain"),
    /** Bytes that a client has stored: a browser must never execute them. */
    RAW("text/plain"),
    /** Metrics for Prometheus. */
    METRICS(Exposition.TYPE),
    HTML("text/html; charset=utf-8"),
    SCRIPT("text/javascript; charset=utf-8"),
    STYLE("text/css; charset=utf-8"),
    SVG("image/svg+xml"),
    NONE("");

    private final String type;

    Kind(String type) {
      this.type = type;
    }

    /** The {@code Content-Type}; empty if there is no body. */
    public String type() {
      return type;
    }
  }

  private static final byte[] NOTHING = {};

  /** Success without a body. */
  public static final ResponseContent EMPTY = new ResponseContent(200, Kind.NONE, NOTHING);

  /** The requested object does not exist; without a body. */
  public static final ResponseContent ABSENT = new ResponseContent(404, Kind.NONE, NOTHING);

  public static final ResponseContent TRUE = json("true".getBytes(StandardCharsets.UTF_8));
  static final ResponseContent FALSE = json("false".getBytes(StandardCharsets.UTF_8));

  public static ResponseContent json(byte[] bytes) {
    return new ResponseContent(200, Kind.JSON, bytes);
  }

  /**
   * The value as JSON. What exceeds {@link HttpLimits#BUFFERED_ANSWER} is encoded while it is sent.
   */
  public static ResponseContent json(
      int status, Kind kind, @Nullable Object value, boolean pretty) {
    JsonPieces json = new JsonPieces(value, pretty);
    byte[] first = json.next(HttpLimits.BUFFERED_ANSWER);
    return new ResponseContent(status, kind, first, json.isComplete() ? null : json, null);
  }

  /** Whether a conditional write has taken effect. */
  public static ResponseContent of(
      Command.Result result, Function<String, HttpProblem> whenRefused) {
    if (result instanceof Command.Result.Refused refused) {
      throw whenRefused.apply(refused.why());
    }
    return result instanceof Command.Result.Done ? TRUE : FALSE;
  }

  /** A text for programs. */
  public static ResponseContent plain(int status, String text) {
    return new ResponseContent(status, Kind.PLAIN, text.getBytes(StandardCharsets.UTF_8));
  }

  /** A message for users. */
  public static ResponseContent text(int status, String text) {
    return new ResponseContent(status, Kind.TEXT, text.getBytes(StandardCharsets.UTF_8));
  }
}
