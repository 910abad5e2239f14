package io.discovery.serf;

import io.discovery.gossip.Input;
import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.os.SocketOwners;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks the member on another machine which user there has opened a connection to this one, as in
 * RFC 1413. Every user of a machine can send from its address, but only the agent has its gossip
 * port. Only the gossip thread uses an instance.
 *
 * <p>The question is a probe on a stream, with {@link #QUESTION} as the sender's name, the client's
 * port as its number, and the server's end of the connection as its source. The answer's payload is
 * the id of a user who is neither root nor the agent's own. A member that does not know the
 * question answers it like any probe, without a payload.
 */
final class ConnectionOwners {
  /** Time for the answer, ns. Connections wait that long while a firewall drops gossip. */
  static final long TIMEOUT_NANOS = 1_000_000_000L;

  private static final String QUESTION = "_connection_owner";
  private static final int MAX_PORT = 0xffff;

  /** By the id of the call. Each belongs to a connection, so the server port limits them. */
  private final Map<Long, CompletableFuture<OptionalLong>> waiting = new HashMap<>();

  /** The ids are negative, and those of the core are not. */
  private long lastId;

  /**
   * Returns the member to ask about an address, or null. A second agent there may be a member, too,
   * but cannot have the usual port.
   */
  static @Nullable Endpoint memberAt(InetAddress address, int usualPort, List<Member> members) {
    Endpoint found = null;
    for (Member each : members) {
      Endpoint at = each.endpoint();
      if (at.address().equals(address) && (found == null || at.port() == usualPort)) {
        found = at;
      }
    }
    return found;
  }

  static StreamMessage question(InetSocketAddress client, InetSocketAddress server) {
    Endpoint source = new Endpoint(server.getAddress(), server.getPort());
    return new StreamMessage.StreamPing(new Message.Ping(client.getPort(), "", source, QUESTION));
  }

  /** Returns the call that completes the result. */
  Output.Call call(
      Endpoint member, StreamMessage question, long now, CompletableFuture<OptionalLong> result) {
    waiting.put(--lastId, result);
    return new Output.Call(lastId, member, question, now + TIMEOUT_NANOS);
  }

  /** Returns whether the input is the end of such a call. */
  boolean ends(Input input) {
    return switch (input) {
      case Input.Answered(long id, StreamMessage answer) -> complete(id, strangerIn(answer));
      case Input.Unanswered(long id, String _) -> complete(id, OptionalLong.empty());
      default -> false;
    };
  }

  private boolean complete(long id, OptionalLong stranger) {
    CompletableFuture<OptionalLong> result = waiting.remove(id);
    if (result != null) {
      result.complete(stranger);
    }
    return result != null;
  }

  static OptionalLong strangerIn(StreamMessage answer) {
    return answer instanceof StreamMessage.Pong(Message.Ack ack)
            && ack.payload().length == Long.BYTES
        ? OptionalLong.of(ByteBuffer.wrap(ack.payload()).getLong())
        : OptionalLong.empty();
  }

  /**
   * Returns the answer, or null if the message is no such question. A connection that the kernel
   * does not list may be this agent's own, behind a translation of addresses.
   *
   * @param own the address at which the question has arrived
   * @param owners see {@link SocketOwners#ofTcp}
   */
  static @Nullable StreamMessage answer(
      StreamMessage message,
      InetAddress own,
      ToLongBiFunction<InetSocketAddress, InetSocketAddress> owners) {
    if (!(message instanceof StreamMessage.StreamPing(Message.Ping ping))
        || !ping.sourceNode().equals(QUESTION)) {
      return null;
    }
    Endpoint server = ping.source();
    if (server == null || ping.sequence() < 0 || ping.sequence() > MAX_PORT) {
      return null;
    }
    long owner =
        owners.applyAsLong(
            new InetSocketAddress(own, (int) ping.sequence()),
            new InetSocketAddress(server.address(), server.port()));
    byte[] payload =
        owner == SocketOwners.UNKNOWN || SocketOwners.isRootOrOwn(owner)
            ? new byte[0]
            : ByteBuffer.allocate(Long.BYTES).putLong(owner).array();
    return new StreamMessage.Pong(new Message.Ack(ping.sequence(), payload));
  }
}
