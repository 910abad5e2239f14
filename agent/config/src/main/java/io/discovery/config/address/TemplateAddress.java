package io.discovery.config.address;

import io.discovery.config.address.AddressChange.Action;
import io.discovery.config.address.AddressChoice.Choice;
import io.discovery.config.address.AddressChoice.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An address that a template has selected. Only its successor replaces it: while the address is
 * gone, the template may match a bridge or a virtual IP.
 *
 * @param template evaluates it; throws {@link IllegalArgumentException} if nothing matches
 */
public record TemplateAddress(
    InterfaceAddress current, Function<List<InterfaceAddress>, String> template)
    implements OwnAddress {

  @Override
  public String text() {
    return current.text();
  }

  @Override
  public Optional<Watch> watch(boolean singleServer, long started) {
    AddressChange change = new AddressChange(current, singleServer, started);
    return Optional.of((now, joined) -> {
      InterfaceAddress wanted = wanted(InterfaceAddress.ofHost());
      return change.step(now, new Choice(wanted, Reason.ONLY), current, joined) == Action.MOVE
          ? Optional.of(wanted.text())
          : Optional.empty();
    });
  }

  InterfaceAddress wanted(List<InterfaceAddress> host) {
    if (host.stream().anyMatch(current::is)) {
      return current;
    }
    try {
      String selected = template.apply(host);
      return host.stream()
          .filter(each -> each.text().equals(selected) && each.succeeds(current))
          .findFirst()
          .orElse(current);
    } catch (IllegalArgumentException e) {
      return current;
    }
  }
}
