package io.discovery.serf;

import io.discovery.document.shell.ShellWords;
import io.discovery.gossip.Output;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.os.Enforcement;
import io.discovery.os.SocketOwners;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose messages reach the core while unencrypted gossip is accepted. Only the gossip
 * thread uses it.
 */
final class SenderPolicy {
  /**
   * A new member sends messages before all others have learned of it. So an unknown sender is
   * reported only if it is still unknown after this time, ns, or if it tries to join.
   */
  static final long GRACE_NANOS = 10_000_000_000L;

  /** Limit of unknown senders that are remembered, the most recent ones. */
  private static final int MAX_UNKNOWN = 1_024;

  private static final byte[] NOTHING = {};

  private final GossipSettings settings;
  private final Enforcement enforcement;
  private final KnownAddresses known;
  private final Runnable joinRefused;
  private final SequencedMap<InetAddress, Long> unknownSince = new LinkedHashMap<>();

  /**
   * @param joinRefused called when an unknown address tries to join
   */
  SenderPolicy(
      GossipSettings settings,
      Enforcement enforcement,
      KnownAddresses known,
      Runnable joinRefused) {
    this.settings = settings;
    this.enforcement = enforcement;
    this.known = known;
    this.joinRefused = joinRefused;
  }

  /** Returns whether a packet may reach the core. */
  boolean admitsPacket(long now, Endpoint from) {
    if (known.isRunningMember(from)) {
      unknownSince.remove(from.address());
      return true;
    }
    return admits(
        now,
        from.address(),
        false,
        () -> SocketOwners.ofUdp(socket(from), socket(settings.advertised())));
  }

  /**
   * Returns whether a message on a stream may reach the core.
   *
   * @param local this agent's end of the stream
   */
  boolean admitsStream(long now, Endpoint from, InetSocketAddress local, StreamMessage message) {
    boolean joins = message instanceof StreamMessage.PushPull state && state.join();
    return admits(now, from.address(), joins, () -> SocketOwners.ofTcp(socket(from), local));
  }

  private boolean admits(long now, InetAddress from, boolean joins, LongSupplier owner) {
    // Every user of this machine can send from its addresses, so these prove nothing.
    boolean local = isLocal(from);
    if (enforcement.isTrusted(from)
        || (local ? SocketOwners.isRootOrOwn(owner.getAsLong()) : known.contains(from))) {
      unknownSince.remove(from);
      return true;
    }
    long since = unknownSince.computeIfAbsent(from, _ -> now);
    if (unknownSince.size() > MAX_UNKNOWN) {
      unknownSince.pollFirstEntry();
    }
    if (joins) {
      joinRefused.run();
    } else if (now - since < GRACE_NANOS) {
      return !enforcement.isEnforcing();
    }
    return enforcement.tolerates(
        local ? "local process" : "host " + from.getHostAddress(), "gossip", remedy(from));
  }

  private boolean isLocal(InetAddress address) {
    return address.isLoopbackAddress()
        || address.equals(settings.advertised().address())
        || address.equals(settings.listen().getAddress());
  }

  private String remedy(InetAddress from) {
    String address = from.getHostAddress();
    return isLocal(from)
        ? "run both agents as the same user, or add %s to access.trusted_addresses"
            .formatted(address)
        : ("give that agent a certificate or an agent token and have it join a server, or add %1$s"
                + " to access.trusted_addresses of the servers, or run `%2$s` on a server")
            .formatted(address, ShellWords.of("discovery", "join", address));
  }

  /**
   * Returns the answer to a refused packet, or null. A probe with this member's name is answered,
   * because a new member would suspect this one otherwise.
   */
  Output.@Nullable Packet answer(Endpoint from, List<Message> refused) {
    for (Message each : refused) {
      if (each instanceof Message.Ping ping && ping.node().equals(settings.node())) {
        return new Output.Packet(from, false, List.of(new Message.Ack(ping.sequence(), NOTHING)));
      }
    }
    return null;
  }

  /** Returns the answer to a refused message on a stream. */
  StreamMessage answer(Endpoint from, StreamMessage refused) {
    return refused instanceof StreamMessage.StreamPing(Message.Ping ping)
            && ping.node().equals(settings.node())
        ? new StreamMessage.Pong(new Message.Ack(ping.sequence(), NOTHING))
        : new StreamMessage.Refused(
            "the agent at %s is not admitted; %s"
                .formatted(from.address().getHostAddress(), remedy(from.address())));
  }

  private static InetSocketAddress socket(Endpoint endpoint) {
    return new InetSocketAddress(endpoint.address(), endpoint.port());
  }
}
