package io.discovery.dns;

import static io.discovery.dns.DnsClient.answers;
import static io.discovery.dns.DnsClient.section;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.KnownDatacenter;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Type;

class TaggedAddressesTest {
  private static final String SIX = "fd00:0:0:0:0:0:0:1";

  private final DnsClient client = DnsClient.home();
  private final TestCatalog cluster = new TestCatalog();

  private String ask(String name, int type) {
    return String.join(", ", answers(client.ask(cluster, name, type)));
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1, lan_ipv6=fd00::1, A 10.0.0.1, AAAA " + SIX,
    "fd00::1, lan_ipv4=10.0.0.1, A 10.0.0.1, AAAA " + SIX,
    "10.0.0.1, lan_ipv4=10.0.0.2, A 10.0.0.2, ''",
    "10.0.0.1, lan=10.0.0.2 wan=10.0.0.3 wan_ipv6=fd00::1, A 10.0.0.1, ''",
    "10.0.0.1, lan_ipv4=fd00::1 lan_ipv6=host.example.org, A 10.0.0.1, ''",
    "db.example.org, lan_ipv4=10.0.0.1, A 10.0.0.1, ''",
    "db.example.org, lan_ipv6=fd00::1, CNAME db.example.org., AAAA " + SIX
  })
  void aTaggedAddressIsAnsweredForItsFamily(String address, String tagged, String a, String aaaa) {
    cluster
        .taggedNode("n", address, tagged)
        .taggedService("n", "inherits", "", "")
        .node("m", "10.9.9.9")
        .taggedService("m", "own", address, tagged);

    for (String name : List.of("n.node", "inherits.service", "own.service")) {
      assertEquals(a, ask(name + ".consul.", Type.A), name);
      assertEquals(aaaa, ask(name + ".consul.", Type.AAAA), name);
    }
  }

  @Test
  void anInstanceHasTheAddressesOfItsNodeOnlyWithoutOneOfItsOwn() {
    cluster
        .taggedNode("n", "10.0.0.1", "lan_ipv6=fd00::9")
        .taggedService("n", "own", "10.0.0.2", "")
        .taggedService("n", "added", "", "lan_ipv6=fd00::1");

    assertEquals("A 10.0.0.2", ask("own.service.consul.", Type.ANY));
    assertEquals("A 10.0.0.1, AAAA " + SIX, ask("added.service.consul.", Type.ANY));
    assertEquals("SRV 1 1 80 0a000001.addr.home.consul.", ask("added.service.consul.", Type.SRV));
  }

  @Test
  void theTargetsOfSrvAndNsRecordsHaveBothAddresses() {
    cluster.taggedNode("n", "10.0.0.1", "lan_ipv6=fd00::1").taggedService("n", "consul", "", "");
    List<String> both =
        List.of("n.node.home.consul. A 10.0.0.1", "n.node.home.consul. AAAA " + SIX);

    assertEquals(both, section(client.ask(cluster, "consul.service.consul.", Type.SRV), 3));
    assertEquals(both, section(client.ask(cluster, "consul.", Type.NS), 3));
    assertEquals("AAAA " + SIX, ask("ns.consul.", Type.AAAA));
  }

  @Test
  void reverseLookupsFindTaggedAddressesThatAreNobodysAddress() {
    cluster
        .taggedNode("a", "10.0.0.1", "lan_ipv6=FD00::1 lan_ipv4=10.0.0.2 wan=10.0.0.4")
        .taggedService("a", "web", "", "lan_ipv6=fd00::2");
    assertEquals("PTR a.node.home.discovery.", reverse("fd00::1"));
    assertEquals("PTR a.node.home.discovery.", reverse("10.0.0.2"));
    assertEquals("PTR web.service.home.discovery.", reverse("fd00::2"));
    assertEquals("", reverse("10.0.0.4"));

    cluster.taggedService("a", "db", "10.0.0.2", "").withoutService("a", "web");
    assertEquals("PTR db.service.home.discovery.", reverse("10.0.0.2"));
    assertEquals("", reverse("fd00::2"));
    cluster.node("a", "10.0.0.1");
    assertEquals("", reverse("fd00::1"));
  }

  /** Also asks the part of the catalog that a client agent gets. */
  private String reverse(String address) {
    String name = ReverseMap.fromAddress(InetAddress.ofLiteral(address)).toString();
    Registry part = TopicView.of(cluster.snapshot(), new Topic.OfAddress(address)).registry();
    Message ofPart = DnsClient.home().ask(part, DnsClient.query(name, Type.PTR), Transport.UDP);
    assertEquals(ask(name, Type.PTR), String.join(", ", answers(ofPart)));
    return ask(name, Type.PTR);
  }

  @ParameterizedTest
  @CsvSource({
    "'', A 10.0.0.1",
    "wan=192.0.2.1, A 192.0.2.1",
    "wan=192.0.2.1 lan_ipv4=10.0.0.1 wan_ipv4=10.0.0.1, A 192.0.2.1",
    "wan=192.0.2.1 wan_ipv4=192.0.2.2, A 192.0.2.2",
    "wan=10.0.0.1 wan_ipv6=fd00::1, 'A 10.0.0.1, AAAA " + SIX + "'",
    "wan=gateway.example.org wan_ipv4=10.0.0.1, CNAME gateway.example.org."
  })
  void otherDatacentersHaveTheirWanAddressesIfTheyAreTranslated(String tagged, String expected) {
    cluster
        .taggedNode("n", "10.0.0.1", tagged)
        .taggedService("n", "inherits", "", "")
        .taggedService("n", "own", "10.0.0.1", tagged);

    for (String name : List.of("n.node", "inherits.service", "own.service")) {
      assertEquals(expected, far(true, name + ".paris.consul.", Type.ANY), name);
      assertEquals("A 10.0.0.1", far(true, name + ".home.consul.", Type.ANY), name);
      assertEquals("A 10.0.0.1", far(false, name + ".paris.consul.", Type.ANY), name);
    }
  }

  @Test
  void translatedSrvRecordsHaveTheWanAddressAndPort() {
    cluster
        .taggedNode("n", "10.0.0.1", "wan=192.0.2.1")
        .taggedService("n", "inherits", "", "")
        .taggedService("n", "own", "10.0.0.2", "wan=192.0.2.2");

    assertEquals(
        Map.of(
            "inherits", "SRV 1 1 80 c0000201.addr.paris.consul.",
            "own", "SRV 1 1 8080 c0000202.addr.paris.consul."),
        Map.of(
            "inherits", far(true, "inherits.service.paris.consul.", Type.SRV),
            "own", far(true, "own.service.paris.consul.", Type.SRV)));
  }

  /** The datacenter paris has the same catalog. */
  private String far(boolean translate, String name, int type) {
    RegistrySource source =
        new RegistrySource() {
          @Override
          public Registry registry(Topic topic) {
            return cluster.registry();
          }

          @Override
          public List<KnownDatacenter> datacenters() {
            return List.of(new KnownDatacenter("paris", true));
          }
        };
    DnsSettings settings =
        new DnsSettings("home", "consul.", "", "consul", false, ServiceTtls.of(1), 1, 1, translate);
    ByteBuffer query = ByteBuffer.wrap(DnsClient.query(name, type).toWire());
    ByteBuffer out = ByteBuffer.allocate(DnsResponder.MAX_UDP);
    new DnsResponder(settings).respond(source, query, out, Transport.UDP, 1);
    return String.join(", ", answers(DnsClient.parsed(out.array())));
  }
}
