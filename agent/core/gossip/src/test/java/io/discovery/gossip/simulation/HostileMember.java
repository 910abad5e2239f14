package io.discovery.gossip.simulation;

import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.wire.ArbitraryMessages;
import io.discovery.gossip.wire.Payloads;
import java.util.List;
import java.util.Map;

/**
 * Generates messages of an attacker who knows the protocol and the members of a pool. Names and
 * addresses are mostly those of members, and numbers are mostly close to the current ones. Lamport
 * times are recent ones, the latest valid ones, or arbitrary ones.
 */
final class HostileMember extends ArbitraryMessages {
  private static final ProtocolVersions DEFAULT_VERSIONS = new ProtocolVersions(1, 5, 2, 2, 5, 5);

  /** Incarnations at which a number can overflow. */
  private static final long[] EDGES = {0, 0x7fff_ffffL, 0x8000_0000L, 0xffff_fffeL, 0xffff_ffffL};

  /** Times after which a clock could not advance. */
  private static final long[] LAST_TIMES = {(1L << 62) - 1, Long.MAX_VALUE - 1, Long.MAX_VALUE};

  private static final List<String> INVENTED = List.of("one", "two", "three");
  private static final List<String> QUERIES =
      List.of("_serf_ping", "_serf_conflict", "_serf_install-key", "_serf_use-key", "load");

  /** Times near the latest valid one are at most this much before it, µs. */
  private static final int MAX_EARLIER_MICROS = 10_000;

  /** Numbers of this many bits are incarnations or ids of queries. */
  private static final int INCARNATION_BITS = 32;

  private final World world;
  private final List<Machine> members;
  private final List<Machine> addresses;

  /**
   * @param members the attacked members
   */
  HostileMember(long seed, World world, List<Machine> members) {
    super(seed);
    this.world = world;
    this.members = members;
    this.addresses = world.machines;
  }

  private <T> T pick(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  @Override
  protected String text() {
    return switch (random.nextInt(8)) {
      case 0 -> super.text();
      case 1 -> pick(QUERIES);
      default -> name();
    };
  }

  @Override
  protected String name() {
    return random.nextInt(4) == 0 ? pick(INVENTED) : pick(members).name();
  }

  @Override
  protected Endpoint endpoint() {
    return pick(addresses).endpoint;
  }

  @Override
  protected long number(int bits) {
    if (random.nextInt(8) == 0) {
      return super.number(bits);
    }
    if (bits > INCARNATION_BITS) {
      return switch (random.nextInt(16)) {
        case 0 -> LAST_TIMES[random.nextInt(LAST_TIMES.length)];
        case 1 -> world.timeOfDay() - random.nextInt(MAX_EARLIER_MICROS);
        default -> random.nextInt(600);
      };
    }
    if (random.nextInt(8) == 0) {
      return EDGES[random.nextInt(EDGES.length)];
    }
    var core = pick(members).core;
    long incarnation = core == null ? 1 : core.snapshot().incarnation();
    return (incarnation + random.nextInt(-1, 3)) & 0xffff_ffffL;
  }

  @Override
  protected ProtocolVersions versions() {
    return random.nextInt(8) == 0 ? super.versions() : DEFAULT_VERSIONS;
  }

  @Override
  protected byte[] meta() {
    String id = String.valueOf(pick(members).settings.tags().get(Member.ID));
    return random.nextInt(4) == 0 ? super.meta() : Payloads.tags(Map.of(Member.ID, id));
  }
}
