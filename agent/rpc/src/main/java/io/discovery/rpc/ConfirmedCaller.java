package io.discovery.rpc;

import io.discovery.acl.Caller;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Lets a hello wait for {@link RpcHandler#confirm}. Used by the event loop of the server port. */
final class ConfirmedCaller {
  private ConfirmedCaller() {}

  /**
   * @param then gets the caller on the event loop: at once if possible, and never if the connection
   *     has closed in the meantime
   */
  static void await(
      RpcHandler handler, Channel channel, Context loop, Caller caller, Consumer<Caller> then) {
    if (!(caller instanceof Caller.Host host)) {
      then.accept(caller);
      return;
    }
    InetSocketAddress client = (InetSocketAddress) channel.remoteAddress();
    InetSocketAddress server = (InetSocketAddress) channel.localAddress();
    CompletableFuture<Caller> confirmed =
        handler.confirm(host, client, server).toCompletableFuture();
    if (confirmed.isDone()) {
      then.accept(confirmed.join());
      return;
    }
    var _ =
        confirmed.thenAccept(found ->
            loop.runOnContext(_ -> {
              if (channel.isActive()) {
                then.accept(found);
              }
            }));
  }
}
