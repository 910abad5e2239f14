package io.discovery.rpc;

import io.discovery.os.vertx.NettyChannels;
import io.discovery.runtime.retry.Backoff;
import io.discovery.tls.Tls;
import io.vertx.core.Context;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Connects to one address, one attempt at a time. The first attempt is made at once; the pause
 * grows while attempts fail. Used by the event loop.
 */
final class ReconnectingDialer {
  /** Pause between two attempts at first, and while a call is waiting, ms. */
  private static final long FIRST_PAUSE_MILLIS = 50;

  private static final long NO_TIMER = -1;

  private final String address;
  private final Backoff pauses;
  private final Connector connector;
  private final Context loop;
  private final Connector.Callback connected;
  private boolean connecting;
  private long notBefore;
  private long securingSince = Long.MIN_VALUE;

  /** Timer of the next attempt, if one is scheduled. */
  private long next = NO_TIMER;

  private boolean closed;
  private boolean refusedCertificate;

  /** The connection whose handshake is in progress. */
  private @Nullable NetSocket securing;

  /**
   * @param connected called once for each attempt
   */
  ReconnectingDialer(
      String address, long maxPauseMillis, Connector connector, Connector.Callback connected) {
    this.address = address;
    pauses = new Backoff(Duration.ofMillis(FIRST_PAUSE_MILLIS), Duration.ofMillis(maxPauseMillis));
    this.connector = connector;
    this.loop = connector.loop();
    this.connected = connected;
  }

  /** Starts an attempt to connect. */
  void dial() {
    if (connecting || closed) {
      return;
    }
    connecting = true;
    long wait = notBefore - PeerConnections.millis();
    if (wait > 0) {
      next = loop.owner().setTimer(wait, _ -> attempt());
    } else {
      attempt();
    }
  }

  /**
   * Shortens the pause before the next attempt. A caller may have another server to call, for
   * example a new leader, and must not wait as long as the consensus can.
   */
  void retrySoon() {
    long soon = PeerConnections.millis() + FIRST_PAUSE_MILLIS;
    if (notBefore > soon) {
      notBefore = soon;
      if (loop.owner().cancelTimer(next)) {
        next = loop.owner().setTimer(FIRST_PAUSE_MILLIS, _ -> attempt());
      }
    }
  }

  private void attempt() {
    next = NO_TIMER;
    if (!closed) {
      connector.connect(address, this::securing, this::connected);
    }
  }

  private void securing(NetSocket socket) {
    securing = socket;
    securingSince = PeerConnections.millis();
  }

  /**
   * Whether a handshake has begun a short time ago. A server that is slow then is busy with the
   * handshakes of others, and so are the other servers: a second one would add to their work.
   */
  boolean deservesPatience(long millis) {
    return PeerConnections.millis() < securingSince + millis;
  }

  /** Whether the attempt has got as far as TLS, but not to the peer's first frame. */
  boolean isSecuring() {
    return !closed && securingSince != Long.MIN_VALUE;
  }

  /** Whether the last attempt has failed because this agent refuses the peer's certificate. */
  boolean hasRefusedCertificate() {
    return refusedCertificate;
  }

  private void connected(@Nullable NetSocket socket, String why) {
    connecting = false;
    refusedCertificate = securing != null && Tls.hasRefusedCertificate(NettyChannels.of(securing));
    securing = null;
    if (closed && socket != null) {
      var _ = socket.close();
    } else {
      connected.accept(socket, why);
    }
  }

  /** Resets the pause after a successful connection. */
  void reached() {
    securingSince = Long.MIN_VALUE;
    pauses.reset();
  }

  /** Schedules the pause before the next attempt, after a failed attempt or a lost connection. */
  void failed() {
    securingSince = Long.MIN_VALUE;
    notBefore = PeerConnections.millis() + pauses.next().toMillis();
  }

  /** Removes the pause before the next attempt. */
  void retryAtOnce() {
    notBefore = PeerConnections.millis();
  }

  /** Makes no further attempts, and spares the server a handshake that still waits. */
  void close() {
    closed = true;
    if (securing != null) {
      NettyChannels.abort(securing);
    }
  }
}
