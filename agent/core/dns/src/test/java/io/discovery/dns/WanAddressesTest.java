package io.discovery.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address that an instance has for another datacenter. */
class WanAddressesTest {
  @ParameterizedTest
  @CsvSource({
    "wan, 10.0.0.1, '', '', 10.0.0.1 80",
    "wan, 192.0.2.1, '', '', 192.0.2.1 80",
    "wan_ipv4, 192.0.2.1, '', '', 192.0.2.1 80",
    "wan_ipv6, 2001:db8::1, '', '', 10.0.0.1 80",
    "wan, 2001:db8::1, '', '', 2001:db8::1 80",
    "wan, gate.example.test, '', '', gate.example.test 80",
    "wan, 192.0.2.1, 10.0.0.2, '', 10.0.0.2 80",
    "wan, 192.0.2.1, not..a..name, '', not..a..name 80",
    "wan, 192.0.2.1, 10.0.0.2, 192.0.2.2, 192.0.2.2 8080",
    "wan, 192.0.2.1, '', 192.0.2.2, 192.0.2.2 8080"
  })
  void isThatOfItsSrvRecord(
      String role, String ofNode, String own, String ownWan, String expected) {
    Node node = new Node("n", "", "10.0.0.1", new TreeMap<>(Map.of(role, ofNode)), new TreeMap<>());
    Map<String, ServiceAddress> tagged =
        ownWan.isEmpty() ? Map.of() : Map.of("wan", new ServiceAddress(ownWan, 8080));
    Service service = Samples.tagged(tagged, Samples.at(own, Samples.service("web")));
    Instance found =
        WanAddresses.of(
            new Instance(new Versioned<>(node, 1, 1), new Versioned<>(service, 1, 1), List.of()));
    assertEquals(expected, found.effectiveAddress() + " " + found.service().value().port());
  }
}
