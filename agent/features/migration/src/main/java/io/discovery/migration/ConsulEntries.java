package io.discovery.migration;

import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Node;
import io.discovery.catalog.Service;
import io.discovery.catalog.ServiceAddress;
import io.discovery.catalog.Weights;
import io.discovery.document.Value;
import io.discovery.localstate.CheckOutput;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads nodes, services and checks in Consul's JSON. Consul has accepted them, so nothing is
 * refused: what is missing reads as empty, and a number that DNS cannot carry as the nearest one.
 */
final class ConsulEntries {
  /** Ports and weights are 16-bit numbers in SRV records. */
  private static final int MAX_NUMBER = 65_535;

  private ConsulEntries() {}

  static Node node(@Nullable Value of) {
    return new Node(
        text(of, "Node"),
        text(of, "ID"),
        text(of, "Address"),
        map(member(of, "TaggedAddresses"), ConsulEntries::text),
        map(member(of, "Meta"), ConsulEntries::text));
  }

  static Service service(@Nullable Value of) {
    Value weights = member(of, "Weights");
    return new Service(
        text(of, "ID"),
        text(of, "Service"),
        items(member(of, "Tags")).stream().map(ConsulEntries::text).toList(),
        text(of, "Address"),
        number(of, "Port"),
        map(
            member(of, "TaggedAddresses"),
            each -> new ServiceAddress(text(each, "Address"), number(each, "Port"))),
        map(member(of, "Meta"), ConsulEntries::text),
        weights instanceof Value.Obj
            ? new Weights(number(weights, "Passing"), number(weights, "Warning"))
            : Weights.DEFAULT,
        member(of, "EnableTagOverride") instanceof Value.Bool flag && flag.value());
  }

  /** Without its {@code Definition}: a monitor that reads it here would compete with the mirror. */
  static Check check(Value of) {
    return new Check(
        text(of, "CheckID"),
        text(of, "Name"),
        CheckStatus.ofWireName(text(of, "Status")).orElse(CheckStatus.CRITICAL),
        CheckOutput.head(text(of, "Notes")),
        CheckOutput.head(text(of, "Output")),
        text(of, "ServiceID"),
        "",
        List.of(),
        text(of, "Type"),
        Check.NO_DEFINITION);
  }

  static @Nullable Value member(@Nullable Value of, String key) {
    Value.Member member = of instanceof Value.Obj object ? object.members().get(key) : null;
    return member == null ? null : member.value();
  }

  static List<Value> items(@Nullable Value value) {
    return value instanceof Value.Arr list ? list.items() : List.of();
  }

  static String text(@Nullable Value of, String key) {
    return text(member(of, key));
  }

  private static String text(@Nullable Value value) {
    return value instanceof Value.Text text ? text.text() : "";
  }

  private static int number(@Nullable Value of, String key) {
    return member(of, key) instanceof Value.Num number
        ? (int) Math.clamp(Double.parseDouble(number.digits()), 0, MAX_NUMBER)
        : 0;
  }

  static <T> SortedMap<String, T> map(@Nullable Value value, Function<Value, T> reader) {
    SortedMap<String, T> map = new TreeMap<>();
    if (value instanceof Value.Obj object) {
      object.members().forEach((key, member) -> map.put(key, reader.apply(member.value())));
    }
    return map;
  }
}
