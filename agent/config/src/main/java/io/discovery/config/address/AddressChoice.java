package io.discovery.config.address;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the address of an agent whose configuration names none. */
final class AddressChoice {
  /** Why an address was chosen. */
  enum Reason {
    LAST("the agent had it before"),
    NEXT("the agent has restarted for it"),
    ROUTE("it leads to the servers"),
    ONLY("the machine has no other"),
    GUESS("no route to a server is known; set bind_addr if other machines cannot reach it"),
    ABSENT("the agent had it before, and the machine has no replacement yet");

    final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  record Choice(InterfaceAddress address, Reason reason) {}

  /** The kernel sends packets for {@code server} from {@code source}. */
  record Route(InetAddress server, InetAddress source) {}

  private final List<InterfaceAddress> host;

  AddressChoice(List<InterfaceAddress> all) {
    host = all.stream().filter(InterfaceAddress::isAdvertisable).toList();
  }

  /**
   * Returns nothing if the host has no address and none is stored.
   *
   * @param current the address of the running agent; null at a start
   * @param routes to the servers; asked only if they matter, because names must be resolved
   */
  Optional<Choice> choose(
      StoredAddress stored, @Nullable InterfaceAddress current, Supplier<List<Route>> routes) {
    for (InterfaceAddress each : host) {
      if (each.up() && each.is(stored.last())) {
        return Optional.of(new Choice(each, Reason.LAST));
      }
    }
    return because(Reason.NEXT, find(stored.next()))
        .or(() -> because(Reason.LAST, stored.upgraded() ? ofRelease(routes) : Optional.empty()))
        .or(() -> because(Reason.ONLY, external().filter(_ -> host.size() == 1).findFirst()))
        .or(() ->
            because(
                Reason.ROUTE, routed(routes.get(), current).map(it -> lease(it, stored.last()))))
        .or(() -> because(Reason.LAST, find(stored.last())))
        .or(() -> because(Reason.GUESS, external().min(likeliest(stored.last(), current))))
        .or(() -> because(Reason.ABSENT, Optional.ofNullable(stored.last())))
        .or(() -> because(Reason.ABSENT, Optional.ofNullable(current)))
        .or(() -> because(Reason.GUESS, host.stream().min(likeliest(null, null))));
  }

  private static Optional<Choice> because(Reason reason, Optional<InterfaceAddress> address) {
    return address.map(each -> new Choice(each, reason));
  }

  private Optional<InterfaceAddress> find(@Nullable InterfaceAddress wanted) {
    return host.stream().filter(each -> each.is(wanted)).findFirst();
  }

  private Stream<InterfaceAddress> external() {
    return host.stream().filter(each -> !each.isHostInternal());
  }

  /**
   * Versions up to 0.4.0 took the only private IPv4 address. A bridge may have been added since, or
   * may have been taken although the servers are elsewhere.
   */
  private Optional<InterfaceAddress> ofRelease(Supplier<List<Route>> routes) {
    List<InterfaceAddress> found = external().filter(AddressChoice::suitedRelease).toList();
    if (found.isEmpty() && routed(routes.get(), null).isEmpty()) {
      found = host.stream().filter(AddressChoice::suitedRelease).toList();
    }
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  private static boolean suitedRelease(InterfaceAddress each) {
    return each.up()
        && !each.name().equals("lo")
        && each.isIpv4()
        && each.address().isSiteLocalAddress();
  }

  /** An entry of {@code retry_join} that is this host counts only if no other has a route. */
  private Optional<InterfaceAddress> routed(
      List<Route> routes, @Nullable InterfaceAddress current) {
    List<Route> toOthers = routes.stream().filter(each -> !isOwn(each.server())).toList();
    List<InetAddress> sources =
        (toOthers.isEmpty() ? routes : toOthers).stream().map(Route::source).toList();
    return host.stream()
        .filter(each -> sources.contains(each.address()))
        .map(this::privateIpv4)
        .map(this::permanent)
        .min(likeliest(null, current));
  }

  private boolean isOwn(InetAddress address) {
    return address.isLoopbackAddress()
        || host.stream().anyMatch(each -> each.address().equals(address));
  }

  /** Members with a private IPv4 address can be joined over IPv6, but gossip over IPv4. */
  private InterfaceAddress privateIpv4(InterfaceAddress source) {
    return source.isIpv4()
        ? source
        : host.stream()
            .filter(each -> each.name().equals(source.name()) && suitedRelease(each))
            .findFirst()
            .orElse(source);
  }

  /** The kernel prefers temporary IPv6 addresses as sources, and may take a virtual IP. */
  private InterfaceAddress permanent(InterfaceAddress source) {
    if (!source.temporary() && !source.isSingle()) {
      return source;
    }
    return host.stream()
        .filter(each -> each.name().equals(source.name()) && !each.temporary())
        .filter(each -> each.networkContains(source) || source.networkContains(each))
        .min(Comparator.comparing(InterfaceAddress::isSingle))
        .orElse(source);
  }

  /** A virtual IP that has outlasted a lease stays the kernel's source beside the next one. */
  private InterfaceAddress lease(InterfaceAddress source, @Nullable InterfaceAddress last) {
    return source.succeeds(last)
        ? source
        : host.stream()
            .filter(each -> each.leased() && !each.temporary())
            .filter(each -> each.isBeside(source) && each.succeeds(last))
            .findFirst()
            .orElse(source);
  }

  /** Of equal addresses the first is taken, which is the primary one of its interface. */
  private static Comparator<InterfaceAddress> likeliest(
      @Nullable InterfaceAddress last, @Nullable InterfaceAddress current) {
    return Comparator.comparing(InterfaceAddress::temporary)
        .thenComparing(each -> !each.succeeds(last))
        .thenComparing(each -> !each.is(current))
        .thenComparing(each -> !each.succeeds(current))
        .thenComparing(each -> !each.up())
        .thenComparing(each -> !each.isIpv4())
        .thenComparing(each -> !each.address().isSiteLocalAddress())
        .thenComparing(each -> !each.isDefault())
        .thenComparing(InterfaceAddress::isSingle);
  }
}
