package io.discovery.api.http;

import io.discovery.api.json.Json;
import io.discovery.catalog.Command;
import io.discovery.telemetry.metrics.Exposition;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Status and body of an answer. */
public record ResponseContent(int status, Kind kind, byte[] bytes) {
  /** Type of the body. */
  public enum Kind {
    JSON("application/json"),
    /** JSON for one client, which is not cached. */
    PRIVATE_JSON("application/json"),
    TEXT("text/plain; charset=utf-8"),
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
   * The value as {@link Json} writes it; refuses one of more than {@link HttpLimits#MAX_ANSWER}
   * bytes.
   */
  public static ResponseContent json(
      int status, Kind kind, @Nullable Object value, boolean pretty) {
    byte[] json = Json.write(value, pretty, new LimitedBytes());
    if (pretty) {
      // Indented answers are read in a terminal, so their last line ends.
      json = Arrays.copyOf(json, json.length + 1);
      json[json.length - 1] = '\n';
    }
    return new ResponseContent(status, kind, json);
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

  private static final class LimitedBytes extends ByteArrayOutputStream {
    @Override
    public synchronized void write(byte[] more, int from, int length) {
      if (count + length > HttpLimits.MAX_ANSWER) {
        throw HttpProblem.bad(
            "answer refused: it has more than "
                + HttpLimits.MAX_ANSWER
                + " bytes; request less at once, with a longer prefix or ?keys");
      }
      super.write(more, from, length);
    }
  }
}
