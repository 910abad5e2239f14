package io.discovery.api.http;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/** The response to a request. Belongs to one event loop. */
public interface Response {
  void putHeader(CharSequence name, CharSequence value);

  /** The headers if they are sent as they are and none is set yet; else null. */
  default @Nullable MultiMap emptyHeaders() {
    return null;
  }

  void setStatusCode(int status);

  /**
   * Announces a body of unknown length, in several pieces; called before the first {@link #write}.
   */
  void begin();

  /**
   * Sends the headers before the first piece is ready, if the client can use them by themselves.
   */
  default void sendHead() {}

  /** Completes once the piece has been accepted, so that the next piece can be produced. */
  Future<Void> write(Buffer piece);

  /**
   * Sends the last piece. Completes once it has been accepted; fails if the client has
   * disconnected.
   */
  Future<Void> end(Buffer last);

  /** Ends the body. */
  default Future<Void> end() {
    return end(Buffer.buffer());
  }

  /** Whether nothing more can be sent: the answer is complete, or the client has disconnected. */
  boolean isOver();

  /**
   * Runs the task if the client disconnects before the answer is complete, perhaps more than once.
   * Replaces the task of an earlier call.
   */
  void onClose(Runnable gone);

  /** Whether a body that is given in one piece is compressed here, or replaced by a difference. */
  default boolean encodesWholeBody() {
    return false;
  }
}
