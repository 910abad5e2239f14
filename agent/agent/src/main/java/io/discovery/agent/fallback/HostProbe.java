package io.discovery.agent.fallback;

import io.discovery.checks.PuppetServers;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.dns.wire.RecordType;
import io.discovery.os.Resolver;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Examines the conditions of the host: it looks names up as any program does. Blocks. */
final class HostProbe {
  /** Longer than the agent's DNS waits for a server before it answers from its disk. */
  private static final int TIMEOUT_MILLIS = 3_000;

  private static final int HEADER_BYTES = 12;
  private static final int ANSWER_COUNT_OFFSET = 6;
  private static final int MAX_PACKET_BYTES = 512;
  private static final int MAX_NAME_LENGTH = 253;
  private static final short CLASS_IN = 1;

  private final Resolver resolver = new Resolver("fallback-names");
  private final AgentConfig config;
  private final List<String> formerDomains;

  /**
   * @param formerDomains that the agent answered before; a resolver may still have their names
   */
  HostProbe(AgentConfig config, List<String> formerDomains) {
    this.config = config;
    this.formerDomains = formerDomains;
  }

  static List<String> domains(AgentConfig config) {
    return config.get(DnsKeys.DOMAINS).stream().map(it -> it.toLowerCase(Locale.ROOT)).toList();
  }

  /**
   * @param forwarding whether to test the forwarding. Where there is none, that takes a timeout
   */
  Map<Condition, Boolean> examine(PuppetServers puppet, boolean forwarding) {
    List<String> forwarded = forwarding ? forwardedDomains() : List.of();
    Map<Condition, Boolean> met = new EnumMap<>(Condition.class);
    if (forwarding) {
      met.put(Condition.RESOLVER, !forwarded.isEmpty());
    }
    List<String> names = Stream.concat(puppet.srvName().stream(), puppet.hosts().stream()).toList();
    if (!names.isEmpty()) {
      boolean found =
          puppet.srvName().stream().anyMatch(it -> isIn(it, forwarded) && has(it, RecordType.SRV))
              || puppet.hosts().stream().anyMatch(it -> resolves(it, forwarding));
      met.put(Condition.PUPPET, found);
      met.put(Condition.PUPPET_DOMAIN, found || names.stream().anyMatch(it -> isIn(it, forwarded)));
    }
    return met;
  }

  /** A random address of 198.18.0.0/16 is in no cache, and no resolver filters it as private. */
  private List<String> forwardedDomains() {
    String name = "c612%04x.addr.".formatted(ThreadLocalRandom.current().nextInt(1 << 16));
    Map<String, CompletableFuture<Boolean>> lookups = new TreeMap<>();
    domains(config).forEach(each -> lookups.put(each, lookUp(name + each + ".")));
    lookups.values().removeIf(found -> !found.join());
    return List.copyOf(lookups.keySet());
  }

  /** The agent must know a name of its own, too, or the answer came from a cache. */
  private boolean resolves(String host, boolean forwarding) {
    boolean own =
        forwarding
            && config.get(DnsKeys.PORT) > 0
            && (isIn(host, domains(config)) || isIn(host, formerDomains));
    return (!own || has(host, RecordType.A) || has(host, RecordType.AAAA)) && lookUp(host).join();
  }

  private static boolean isIn(String name, List<String> domains) {
    return domains.stream().anyMatch(each -> name.endsWith("." + each));
  }

  private CompletableFuture<Boolean> lookUp(String name) {
    return resolver
        .resolve(name)
        .handle((_, failure) -> failure == null)
        .completeOnTimeout(false, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Asks the agent's own listener, without dnsjava, which an ordinary agent does not load. */
  private boolean has(String name, int type) {
    List<String> addresses = config.get(DnsKeys.ADDRESSES);
    if (config.get(DnsKeys.PORT) <= 0 || addresses.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      return false;
    }
    // RFC 1035 §4.1: id and flags are 0, and one question follows the header.
    ByteBuffer packet = ByteBuffer.allocate(MAX_PACKET_BYTES).putInt(0).putShort((short) 1);
    packet.position(HEADER_BYTES);
    for (String label : (name + ".").split("\\.", -1)) {
      packet.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
    }
    packet.putShort((short) type).putShort(CLASS_IN);
    InetAddress bound = InetAddress.ofLiteral(addresses.getFirst());
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(
          bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound,
          config.get(DnsKeys.PORT));
      socket.send(new DatagramPacket(packet.array(), packet.position()));
      socket.receive(new DatagramPacket(packet.array(), MAX_PACKET_BYTES));
      return packet.getShort(ANSWER_COUNT_OFFSET) != 0;
    } catch (IOException e) {
      return false;
    }
  }
}
