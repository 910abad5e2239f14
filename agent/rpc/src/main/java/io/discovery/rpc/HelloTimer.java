package io.discovery.rpc;

import io.discovery.tls.Tls;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Ends a connection that sends no hello in time. The time for which its handshake waits for this
 * server does not count. Used by the event loop.
 */
final class HelloTimer {
  private final Vertx vertx;
  private final Channel channel;
  private final Duration limit;
  private final Consumer<String> refuse;
  private long timer;

  HelloTimer(Vertx vertx, Channel channel, Duration limit, Consumer<String> refuse) {
    this.vertx = vertx;
    this.channel = channel;
    this.limit = limit;
    this.refuse = refuse;
    timer = vertx.setTimer(limit.toMillis(), _ -> expired(0));
  }

  private void expired(long addedMillis) {
    long waited = Tls.waited(channel).toMillis();
    if (waited > addedMillis) {
      timer = vertx.setTimer(waited - addedMillis, _ -> expired(waited));
    } else {
      refuse.accept("no handshake was received within %d ms".formatted(limit.toMillis()));
    }
  }

  void cancel() {
    vertx.cancelTimer(timer);
  }
}
