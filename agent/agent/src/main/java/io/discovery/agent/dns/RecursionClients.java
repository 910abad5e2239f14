package io.discovery.agent.dns;

import io.discovery.config.address.InterfaceAddress;
import io.discovery.gossip.Member;
import io.discovery.os.AddressRange;
import io.discovery.os.Failures;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The clients whose queries are forwarded to the recursors: those in this machine's own networks,
 * the members, and those in configured networks. A resolver for everybody would amplify attacks,
 * and reveal the names of the site. Any thread; {@link #test} does not block.
 */
public final class RecursionClients implements Predicate<InetAddress> {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /** Age at which a query makes the interfaces be read again, ns: a new bridge soon counts. */
  private static final long MAX_AGE_NANOS = Duration.ofSeconds(5).toNanos();

  /** Reads the addresses of this machine. */
  @FunctionalInterface
  public interface Interfaces {
    List<InterfaceAddress> read() throws IOException;
  }

  private record Addresses(List<Member> of, Set<InetAddress> all) {}

  private final Scheduler scheduler;
  private final Interfaces interfaces;
  private final Supplier<List<Member>> members;
  private final List<AddressRange> configured;
  private final WarnOnChange failure = new WarnOnChange(LOG);
  private volatile List<AddressRange> own = List.of();
  private volatile Addresses ofMembers = new Addresses(List.of(), Set.of());
  private long readAt;

  /**
   * Reads the interfaces for the first time.
   *
   * @param members returns the same list until the members change
   */
  public RecursionClients(
      Scheduler scheduler,
      Interfaces interfaces,
      Supplier<List<Member>> members,
      List<AddressRange> configured) {
    this.scheduler = scheduler;
    this.interfaces = interfaces;
    this.members = members;
    this.configured = List.copyOf(configured);
    readAt = scheduler.nanos();
    readInterfaces();
  }

  @Override
  public boolean test(InetAddress client) {
    if (client.isLoopbackAddress()) {
      return true;
    }
    if (isReadDue()) {
      scheduler.shared().execute(this::readInterfaces);
    }
    return contains(own, client) || contains(configured, client) || isMember(client);
  }

  private synchronized boolean isReadDue() {
    long now = scheduler.nanos();
    if (now - readAt < MAX_AGE_NANOS) {
      return false;
    }
    readAt = now;
    return true;
  }

  private void readInterfaces() {
    try {
      own =
          interfaces.read().stream()
              .map(each -> new AddressRange(each.address(), each.bits()))
              .filter(each -> each.bits() > 0)
              .toList();
      failure.clear();
    } catch (IOException e) {
      failure.warnFirst(
          "cannot list this machine's networks (%s), so recursion serves those that were last known"
              .formatted(Failures.reason(e)));
    }
  }

  private static boolean contains(List<AddressRange> networks, InetAddress client) {
    return networks.stream().anyMatch(each -> each.contains(client));
  }

  @SuppressWarnings("ReferenceEquality") // comparing thousands of members would slow each query
  private boolean isMember(InetAddress client) {
    List<Member> current = members.get();
    Addresses known = ofMembers;
    if (known.of() != current) {
      known =
          new Addresses(
              current,
              current.stream()
                  .filter(each -> each.status() != Member.Status.LEFT)
                  .map(each -> each.endpoint().address())
                  .collect(Collectors.toUnmodifiableSet()));
      ofMembers = known;
    }
    return known.all().contains(client);
  }
}
