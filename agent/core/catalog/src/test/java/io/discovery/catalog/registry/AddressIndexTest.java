package io.discovery.catalog.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whom a reverse lookup finds. */
class AddressIndexTest {
  private final History history = new History();

  private void node(String name, String address, String tagged) {
    Node node =
        new Node(
            name,
            "",
            address,
            new TreeMap<>(Map.of("lan_ipv6", tagged, "wan_ipv6", "::f")),
            new TreeMap<>());
    history.apply(new Command.Register(node, false, List.of(), List.of()));
  }

  private void service(String address, String tagged) {
    Command command =
        History.register(
            "host",
            Samples.tagged(
                Map.of("lan_ipv6", new ServiceAddress(tagged, 80)),
                Samples.at(address, Samples.service("web"))));
    history.apply(History.readBack(command));
  }

  /** The node and the service at each address, separated by a slash. */
  private List<String> owners(String... addresses) {
    return Stream.of(addresses).map(this::owner).toList();
  }

  private String owner(String address) {
    Versioned<Node> node = history.now().registry().nodeAt(address);
    Versioned<Service> service = history.now().registry().serviceAt(address);
    return (node == null ? "" : node.value().name())
        + "/"
        + (service == null ? "" : service.value().name());
  }

  @Test
  void aNodeIsFoundOnlyAtItsCurrentLanAddresses() {
    node("n", "::1", "::2");
    assertEquals(List.of("n/", "n/", "/"), owners("0::01", "::2", "::f"));
    node("n", "::3", "");
    assertEquals(List.of("/", "/", "n/"), owners("::1", "::2", "::3"));
    history.apply(new Command.DeregisterNode("n"));
    assertEquals("/", owner("::3"));
  }

  @Test
  void aServiceIsFoundOnlyAtItsCurrentOwnAddresses() {
    service("::1", "::2");
    assertEquals(List.of("/web", "/web", "host/"), owners("::1", "::2", "127.0.0.1"));
    service("::3", "");
    assertEquals(List.of("/", "/", "/web"), owners("::1", "::2", "::3"));
    history.apply(new Command.DeregisterService("host", "web"));
    assertEquals("/", owner("::3"));
  }

  @Test
  void aTaggedAddressCountsOnlyWithoutAnotherOwner() {
    node("a", "::1", "::2");
    service("::2", "::1");
    assertEquals(List.of("a/", "/web"), owners("::1", "::2"));
  }
}
