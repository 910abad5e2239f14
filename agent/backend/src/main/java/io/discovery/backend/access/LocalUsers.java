package io.discovery.backend.access;

import io.discovery.acl.Caller;
import io.discovery.os.SocketOwners;
import io.discovery.os.UserDatabase;
import io.discovery.runtime.Threads;
import io.discovery.tls.ProtectedKey;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * Finds the user at the other end of a connection within this machine. Any thread; returns at once.
 */
public final class LocalUsers {
  /** Look-ups that wait for the user database; the users of further connections stay unknown. */
  private static final int MAX_WAITING = 4_096;

  /** Time for a look-up, s. */
  private static final long TIMEOUT_SECONDS = 5;

  /** The user database may be on the network, so no event loop asks it. */
  private static final Executor LOOKUPS = Threads.droppingPool("users", MAX_WAITING);

  /** The last entry of each user. It holds while the database hangs, or TTL checks would expire. */
  private static final Map<Long, UserDatabase.User> LAST_FOUND = new ConcurrentHashMap<>();

  /** How long a user with such an entry waits for the database, s. */
  private static final long KNOWN_SECONDS = 1;

  private LocalUsers() {}

  /** Whether a TCP connection comes from this machine. */
  public static boolean isLocal(InetSocketAddress client, InetSocketAddress server) {
    return client.getAddress().isLoopbackAddress()
        || client.getAddress().equals(server.getAddress());
  }

  /**
   * The user with an id of {@link SocketOwners}, without the user database: only root and the
   * agent's user are privileged.
   */
  public static Caller.LocalUser byId(long id) {
    if (id == SocketOwners.UNKNOWN) {
      return Caller.LocalUser.UNKNOWN;
    }
    if (id == 0) {
      return new Caller.LocalUser("root", true);
    }
    return id == SocketOwners.OWN_USER
        ? new Caller.LocalUser(System.getProperty("user.name"), true)
        : new Caller.LocalUser(Long.toString(id), false);
  }

  /**
   * Whether a client is root or the agent's own user, who can read the agent's files anyway. Other
   * privileged users may not be able to.
   */
  public static boolean isRootOrAgent(Caller caller) {
    return caller.equals(byId(0)) || caller.equals(byId(SocketOwners.OWN_USER));
  }

  /**
   * The users who may act for the machine.
   *
   * @param named names or ids of further users
   * @param ownUserCounts whether the agent's user is one of them without being named
   */
  record Trusted(Set<String> named, long ownUser, int ownGroup, boolean ownUserCounts) {
    /**
     * The programs of checks and watches run as the agent's user. Where they cannot read the
     * private key of a server, the API must not give them the same power.
     */
    static Trusted of(AccessControl access) {
      boolean confined = ProtectedKey.isUsed() && access.identities() instanceof ServerIdentities;
      return new Trusted(
          access.config().trustedUsers(), SocketOwners.OWN_USER, SocketOwners.OWN_GROUP, !confined);
    }

    /** Whether the id is enough, so that the user database is not needed. */
    boolean includes(long id) {
      return id == 0 || (id == ownUser && ownUserCounts);
    }

    boolean includes(UserDatabase.User user) {
      return includes(user.id())
          || (user.id() != ownUser && user.groups().contains(ownGroup))
          || named.contains(user.name())
          || named.contains(Long.toString(user.id()));
    }
  }

  /** Completes with the user of a local TCP connection or of a Unix socket; never fails. */
  public static CompletableFuture<Caller.LocalUser> of(Channel channel, AccessControl access) {
    Trusted trusted = Trusted.of(access);
    if (channel.remoteAddress() instanceof InetSocketAddress client
        && channel.localAddress() instanceof InetSocketAddress server) {
      long id = SocketOwners.ofTcp(client, server);
      return trusted.includes(id) || id == SocketOwners.UNKNOWN
          ? CompletableFuture.completedFuture(byId(id))
          : byIdInDatabase(id, trusted);
    }
    return lookUp(() -> {
      UnixDomainPrincipal peer =
          channel.config().getOption(NioChannelOption.of(ExtendedSocketOptions.SO_PEERCRED));
      return caller(peer == null ? null : UserDatabase.byName(peer.user().getName()), trusted);
    });
  }

  private static CompletableFuture<Caller.LocalUser> byIdInDatabase(long id, Trusted trusted) {
    UserDatabase.User last = LAST_FOUND.get(id);
    CompletableFuture<Caller.LocalUser> found =
        lookUp(() -> {
          UserDatabase.User user = UserDatabase.byId(id);
          if (user == null || LAST_FOUND.size() >= MAX_WAITING) {
            LAST_FOUND.remove(id);
          } else {
            LAST_FOUND.put(id, user);
          }
          return caller(user, trusted);
        });
    return last == null
        ? found
        : found.completeOnTimeout(caller(last, trusted), KNOWN_SECONDS, TimeUnit.SECONDS);
  }

  private static CompletableFuture<Caller.LocalUser> lookUp(Supplier<Caller.LocalUser> lookup) {
    return CompletableFuture.supplyAsync(lookup, LOOKUPS)
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(_ -> Caller.LocalUser.UNKNOWN);
  }

  private static Caller.LocalUser caller(UserDatabase.@Nullable User user, Trusted trusted) {
    return user == null
        ? Caller.LocalUser.UNKNOWN
        : new Caller.LocalUser(user.name(), trusted.includes(user));
  }
}
