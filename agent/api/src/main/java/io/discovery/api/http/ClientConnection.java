package io.discovery.api.http;

import io.discovery.acl.Caller;
import io.discovery.acl.Identity;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.LocalUsers;
import io.discovery.tls.PeerCertificate;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What an HTTP connection proves about its client. Belongs to the connection's event loop. */
public final class ClientConnection {
  private final Channel channel;
  private final AccessControl access;
  private final boolean tls;
  private final boolean readOnly;
  private Caller caller;
  private @Nullable Identity lastLogin;

  /** Called with the first request, when a TLS handshake is complete. */
  public ClientConnection(Channel channel, boolean tls, AccessControl access) {
    this(
        channel,
        tls,
        access,
        identify(channel, tls ? PeerCertificate.of(channel) : null, access),
        false);
  }

  private ClientConnection(
      Channel channel, boolean tls, AccessControl access, Caller caller, boolean readOnly) {
    this.channel = channel;
    this.access = access;
    this.tls = tls;
    this.caller = caller;
    this.readOnly = readOnly;
  }

  /** A connection to the port {@code ui}, where the client's address and user prove nothing. */
  public static ClientConnection readOnly(Channel channel, Caller caller, AccessControl access) {
    return new ClientConnection(channel, false, access, caller, true);
  }

  /** The IP address of the client; null on a Unix socket. */
  public @Nullable InetAddress remoteAddress() {
    return channel.remoteAddress() instanceof InetSocketAddress client ? client.getAddress() : null;
  }

  /** The same as text; empty on a Unix socket. */
  String address() {
    InetAddress client = remoteAddress();
    return client == null ? "" : client.getHostAddress();
  }

  boolean isReadOnly() {
    return readOnly;
  }

  private static Caller identify(
      Channel channel, @Nullable PeerCertificate certificate, AccessControl access) {
    if (certificate != null) {
      return new Caller.Certificate(
          certificate.certname(),
          certificate.role(),
          certificate.authRole(),
          channel.remoteAddress() instanceof InetSocketAddress from
              ? from.getAddress().getHostAddress()
              : "");
    }
    if (!(channel.localAddress() instanceof InetSocketAddress server)) {
      return Caller.LocalUser.UNKNOWN;
    }
    if (!(channel.remoteAddress() instanceof InetSocketAddress client)) {
      return new Caller.Host("unknown", false);
    }
    boolean trusted = access.isTrusted(client.getAddress());
    return !trusted && LocalUsers.isLocal(client, server)
        ? Caller.LocalUser.UNKNOWN
        : new Caller.Host(client.getAddress().getHostAddress(), trusted);
  }

  /** The client. A local user is unknown until {@link #lookUpUser} is done. */
  public Caller caller() {
    return caller;
  }

  /** Finds the local user; completes on the event loop. */
  CompletableFuture<?> lookUpUser() {
    CompletableFuture<Caller.LocalUser> user = LocalUsers.of(channel, access);
    return user.thenAcceptAsync(
        found -> caller = found, user.isDone() ? Runnable::run : channel.eventLoop());
  }

  /**
   * Records the use of a token, as {@link AccessControl#allowsLogin} does. A client that repeats a
   * valid token guesses nothing, and so does not take the lock that all event loops share.
   */
  @SuppressWarnings("ReferenceEquality") // a token has one identity until the policies change
  boolean allowsLogin(Caller client, String secret, Identity token) {
    if (token == lastLogin) {
      return true;
    }
    boolean allowed = access.allowsLogin(client, secret, token);
    if (allowed && token.isKnown()) {
      lastLogin = token;
    }
    return allowed;
  }

  /** Whether a browser can reach it under any name: it is neither HTTPS nor a Unix socket. */
  boolean isPlainTcp() {
    return !tls && channel.localAddress() instanceof InetSocketAddress;
  }
}
