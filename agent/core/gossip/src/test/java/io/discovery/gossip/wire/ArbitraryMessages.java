package io.discovery.gossip.wire;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfMessage.Filter;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.message.StreamMessage;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Generates random valid messages. Lengths and numbers are often at the limit of an encoding.
 * Subclasses choose names, addresses and numbers that fit the receivers.
 */
public class ArbitraryMessages {
  private static final int[] LENGTHS = {0, 1, 3, 15, 16, 31, 32, 33, 200, 255};
  private static final String LETTERS = "aZ0-._ äλ€";

  protected final Random random;

  public ArbitraryMessages(long seed) {
    random = new Random(seed);
  }

  final Message message() {
    return switch (random.nextInt(8)) {
      case 0 -> ping();
      case 1 ->
          new Message.IndirectPing(
              number(32), endpoint(), text(), random.nextBoolean(), source(), text());
      case 2 -> ack();
      case 3 -> new Message.Nack(number(32));
      case 4 -> alive();
      case 5 -> new Message.Suspect(number(32), name(), text());
      case 6 -> new Message.Dead(number(32), name(), text());
      default -> new Message.User(serf());
    };
  }

  final SerfMessage serf() {
    return random.nextInt(6) == 0
        ? new SerfMessage.Relay(endpoint(), text(), unrelayed())
        : unrelayed();
  }

  public final StreamMessage streamMessage() {
    return switch (random.nextInt(5)) {
      case 0 -> new StreamMessage.StreamPing(ping());
      case 1 -> new StreamMessage.Pong(ack());
      case 2 -> new StreamMessage.OneWay(serf());
      case 3 -> new StreamMessage.Refused(text());
      default ->
          new StreamMessage.PushPull(
              random.nextBoolean(), many(this::known), random.nextInt(4) == 0 ? null : state());
    };
  }

  final StreamMessage.Known known() {
    return new StreamMessage.Known(alive(), StreamMessageWriter.CONDITIONS.get(random.nextInt(4)));
  }

  public final List<Message> messages() {
    List<Message> messages = new ArrayList<>(many(this::message));
    messages.add(message());
    return messages;
  }

  /** Returns a random number of up to that many bits. */
  protected long number(int bits) {
    return random.nextLong() >>> (63 - random.nextInt(bits));
  }

  final byte[] bytes(int most) {
    byte[] bytes = new byte[Math.min(most, LENGTHS[random.nextInt(LENGTHS.length)])];
    random.nextBytes(bytes);
    return bytes;
  }

  final Map<String, String> tags() {
    Map<String, String> tags = new HashMap<>();
    many(() -> tags.put(text(), text()));
    return tags;
  }

  protected ProtocolVersions versions() {
    return new ProtocolVersions(octet(), octet(), octet(), octet(), octet(), octet());
  }

  protected Endpoint endpoint() {
    byte[] address = new byte[random.nextBoolean() ? 4 : 16];
    random.nextBytes(address);
    try {
      return new Endpoint(InetAddress.getByAddress(address), 1 + random.nextInt(0xffff));
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns a random text of up to 255 bytes, which may be empty. */
  protected String text() {
    int bytes = LENGTHS[random.nextInt(LENGTHS.length)];
    StringBuilder text = new StringBuilder();
    while (bytes > 2) {
      char letter = LETTERS.charAt(random.nextInt(LETTERS.length()));
      text.append(letter);
      bytes -= letter < 0x80 ? 1 : letter < 0x800 ? 2 : 3;
    }
    return text.append("x".repeat(bytes)).toString();
  }

  protected String name() {
    String name = text();
    return name.isEmpty() ? "one" : name;
  }

  final <T> List<T> many(Supplier<T> one) {
    List<T> many = new ArrayList<>();
    for (int left = random.nextInt(20); left > 0; left--) {
      many.add(one.get());
    }
    return many;
  }

  private Message.Ping ping() {
    return new Message.Ping(number(32), text(), source(), text());
  }

  private Message.Alive alive() {
    return new Message.Alive(number(32), name(), endpoint(), meta(), versions());
  }

  private Message.Ack ack() {
    return new Message.Ack(number(32), bytes(Limits.PACKET_BYTES));
  }

  /** Returns the encoded tags of a member. */
  protected byte[] meta() {
    return bytes(Limits.TAGS_BYTES);
  }

  private int octet() {
    return random.nextInt(0x100);
  }

  private @Nullable Endpoint source() {
    return random.nextBoolean() ? null : endpoint();
  }

  private SerfMessage unrelayed() {
    return switch (random.nextInt(5)) {
      case 0 -> new SerfMessage.LeaveIntent(number(63), name(), random.nextBoolean());
      case 1 -> new SerfMessage.JoinIntent(number(63), name());
      case 2 ->
          new SerfMessage.Event(
              number(63), text(), bytes(Limits.EVENT_BYTES), random.nextBoolean());
      case 3 ->
          new SerfMessage.Response(
              number(63), number(32), text(), random.nextBoolean(), bytes(Limits.QUERY_BYTES));
      default ->
          new SerfMessage.Query(
              number(63),
              number(32),
              endpoint(),
              text(),
              many(this::filter),
              random.nextBoolean(),
              random.nextBoolean(),
              octet(),
              number(63),
              text(),
              bytes(Limits.QUERY_BYTES));
    };
  }

  private Filter filter() {
    return random.nextBoolean()
        ? new Filter.Nodes(many(this::text))
        : new Filter.Tag(text(), text());
  }

  private SerfState state() {
    Map<String, SerfState.MemberState> members = new HashMap<>();
    for (String node : many(this::text)) {
      members.put(node, new SerfState.MemberState(node, number(63), random.nextBoolean()));
    }
    return new SerfState(
        number(63),
        List.copyOf(members.values()),
        number(63),
        many(() -> new SerfState.Events(number(63), many(this::eventData))),
        number(63));
  }

  private SerfState.EventData eventData() {
    return new SerfState.EventData(text(), bytes(Limits.EVENT_BYTES));
  }
}
