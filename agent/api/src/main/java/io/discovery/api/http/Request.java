package io.discovery.api.http;

import io.discovery.acl.Caller;
import io.discovery.acl.Credential;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * A request that has arrived over HTTP, or that an agent without a catalog has forwarded. Belongs
 * to one event loop.
 */
public interface Request {
  /** The header in which proxies and client agents name the client. */
  String FORWARDED_FOR = "X-Forwarded-For";

  /** The method, such as {@code GET}. */
  String method();

  /** Path and query as the client sent them. */
  String uri();

  /** The path as the client sent it; null if there is none. */
  @Nullable String path();

  /** The part after the question mark; null if there is none. */
  @Nullable String query();

  @Nullable String getHeader(CharSequence name);

  /** Whether the headers announce a body. */
  boolean hasBody();

  /**
   * Starts to receive the body, which waits until then.
   *
   * @param chunks receives each piece
   * @param whole runs once the whole body has arrived
   */
  void receive(Handler<Buffer> chunks, Runnable whole);

  /** Sends {@code 100 Continue} to a client that waits for it before it sends the body. */
  void writeContinue();

  /**
   * Name of the node whose agent received the request from the client; null for this agent's node.
   * An object that belongs to a node, but names none, belongs to that node.
   */
  default @Nullable String originNode() {
    return null;
  }

  /**
   * Whether the agent of another node requests data of this node. It may use only the routes of
   * {@link Route.Scope#ANY_AGENT}.
   */
  default boolean isFromRemoteAgent() {
    return false;
  }

  /** Closes the connection, without an answer or in the middle of it. */
  void abort();

  Response response();

  /** What the client's connection proves. */
  Caller caller();

  /**
   * The IP address that the client claims or has, only for sorting by distance; empty if it is
   * unknown.
   */
  default String sourceAddress() {
    String claimed = getHeader(FORWARDED_FOR);
    ClientConnection connection = connection();
    if (claimed != null) {
      return claimed.split(",", 2)[0].strip();
    }
    return connection == null ? "" : connection.address();
  }

  /** The client's connection; null if the request was forwarded. */
  default @Nullable ClientConnection connection() {
    return null;
  }

  /** Whether the request has arrived at the port {@code ui}, see {@link ReadOnlyListener}. */
  default boolean isReadOnly() {
    ClientConnection connection = connection();
    return connection != null && connection.isReadOnly();
  }

  /** The client agent that has forwarded the request, or null. */
  default Credential.@Nullable Agent via() {
    return null;
  }

  /** Holds the body back while the request waits before {@link #receive}, or lets it continue. */
  default void setPaused(boolean paused) {}
}
