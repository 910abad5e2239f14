package io.discovery.api;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a cached answer that is sent again and again. Vert.x validates and encodes a
 * read-only map of headers only once, which saves a tenth of such a request. Belongs to one event
 * loop.
 */
final class SharedHeaders {
  /** Approximate memory of the headers, as objects and encoded, bytes. */
  static final int BYTES = 1024;

  /** Everything that the headers depend on, besides the answer itself. */
  record Inputs(CharSequence date, boolean knownLeader, long lastContactMillis, boolean gzip) {}

  private @Nullable Inputs inputs;
  private @Nullable MultiMap readOnly;

  /** Sets the headers of a response, if they are known for these inputs. Returns whether it did. */
  boolean copyTo(MultiMap response, Inputs now) {
    if (readOnly == null || !now.equals(inputs)) {
      return false;
    }
    // The response copies them only if it adds a header, such as Connection.
    response.setAll(readOnly);
    return true;
  }

  /**
   * Records the headers of a response. They are kept only the second time, because the copy costs
   * more than it saves for an answer that few clients ask for.
   */
  void sent(MultiMap response, Inputs now, int bodyBytes) {
    if (now.equals(inputs)) {
      readOnly = response.set(HttpHeaders.CONTENT_LENGTH, Integer.toString(bodyBytes)).copy(false);
    } else {
      inputs = now;
      readOnly = null;
    }
  }
}
