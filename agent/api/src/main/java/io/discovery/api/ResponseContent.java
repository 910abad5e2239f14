package io.discovery.api;

import io.discovery.telemetry.metrics.Exposition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Status and body of an answer. */
record ResponseContent(int status, Kind kind, byte[] bytes) {
  /** Type of the body. */
  enum Kind {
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
    String type() {
      return type;
    }
  }

  private static final byte[] NOTHING = {};

  /** Success without a body. */
  static final ResponseContent EMPTY = new ResponseContent(200, Kind.NONE, NOTHING);

  /** The requested object does not exist; without a body. */
  static final ResponseContent ABSENT = new ResponseContent(404, Kind.NONE, NOTHING);

  static final ResponseContent TRUE = json("true".getBytes(StandardCharsets.UTF_8));
  static final ResponseContent FALSE = json("false".getBytes(StandardCharsets.UTF_8));

  static ResponseContent json(byte[] bytes) {
    return new ResponseContent(200, Kind.JSON, bytes);
  }

  static ResponseContent json(JsonText text) throws IOException {
    return new ResponseContent(200, text.isShared() ? Kind.JSON : Kind.PRIVATE_JSON, text.finish());
  }

  /** A text for programs. */
  static ResponseContent plain(int status, String text) {
    return new ResponseContent(status, Kind.PLAIN, text.getBytes(StandardCharsets.UTF_8));
  }

  /** A message for users. */
  static ResponseContent text(int status, String text) {
    return new ResponseContent(status, Kind.TEXT, text.getBytes(StandardCharsets.UTF_8));
  }
}
