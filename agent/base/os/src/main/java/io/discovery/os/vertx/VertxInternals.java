package io.discovery.os.vertx;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoopGroup;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.FutureInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.net.impl.pkcs1.PrivateKeyParser;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;

/** What Vert.x does not offer publicly, apart from {@link NettyChannels}. */
public final class VertxInternals {
  private VertxInternals() {}

  /** Creates an event loop context, which Vert.x otherwise gives only to a deployed verticle. */
  public static Context newContext(Vertx vertx) {
    return ((VertxInternal) vertx).createEventLoopContext();
  }

  /** Returns the event loops, which no public method lists. */
  public static EventLoopGroup eventLoops(Vertx vertx) {
    return ((VertxInternal) vertx).eventLoopGroup();
  }

  /** The same for the loop that accepts connections. */
  public static EventLoopGroup acceptors(Vertx vertx) {
    return ((VertxInternal) vertx).acceptorEventLoopGroup();
  }

  /** On this thread, handles what the listener of a future without a context throws. */
  public static void onListenerFailure(Handler<Throwable> handler) {
    FutureInternal.exceptionHandler(Thread.currentThread(), handler);
  }

  /**
   * Wraps the bytes, which must not change any more. The public API would copy one answer for each
   * of a thousand readers.
   */
  public static Buffer wrapped(byte[] bytes) {
    return BufferInternal.buffer(Unpooled.wrappedBuffer(bytes));
  }

  /**
   * Decodes a PEM block with that label. The public API reads keys only together with their
   * certificates, and the JDK reads neither of the formats of OpenSSL.
   */
  public static PrivateKey privateKey(String label, byte[] der) throws GeneralSecurityException {
    return switch (label) {
      case "RSA PRIVATE KEY" ->
          KeyFactory.getInstance("RSA").generatePrivate(PrivateKeyParser.getRSAKeySpec(der));
      case "EC PRIVATE KEY" ->
          KeyFactory.getInstance("EC").generatePrivate(PrivateKeyParser.getECKeySpec(der));
      default ->
          KeyFactory.getInstance(PrivateKeyParser.getPKCS8EncodedKeyAlgorithm(der))
              .generatePrivate(new PKCS8EncodedKeySpec(der));
    };
  }
}
