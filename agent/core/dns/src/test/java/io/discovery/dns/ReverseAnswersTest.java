package io.discovery.dns;

import static io.discovery.dns.DnsClient.answers;
import static io.discovery.dns.DnsClient.section;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Type;

/** Reverse lookups. */
class ReverseAnswersTest {
  private final DnsClient client = DnsClient.home();
  private final TestCatalog cluster = new TestCatalog();

  private static String name(String address) {
    return ReverseMap.fromAddress(InetAddress.ofLiteral(address)).toString();
  }

  private Message ask(String address) {
    return client.ask(cluster, name(address), Type.PTR);
  }

  private String reverse(String address) {
    Message answer = ask(address);
    return answer.getRcode() == Rcode.REFUSED ? "refused" : String.join(", ", answers(answer));
  }

  @Test
  void aNodeIsFoundByItsAddressWhateverItsHealth() {
    cluster.node("pm.example.lan", "10.0.0.1").check("pm.example.lan", "", CheckStatus.CRITICAL);
    cluster.node("six", "FD00:0::1");

    assertEquals("PTR pm.example.lan.node.home.discovery.", reverse("10.0.0.1"));
    assertEquals("PTR six.node.home.discovery.", reverse("fd00::1"));
    assertEquals("refused", reverse("10.0.0.2"));
    assertEquals("refused", reverse("fd00::2"));
  }

  @Test
  void aServiceIsFoundByTheAddressItIsRegisteredWith() {
    cluster.node("n1", "10.0.0.1").service("n1", TestCatalog.at("10.1.0.1", "Web", 80));

    assertEquals("PTR Web.service.home.discovery.", reverse("10.1.0.1"));
    cluster.node("n2", "10.1.0.1");
    assertEquals("PTR n2.node.home.discovery.", reverse("10.1.0.1"));
  }

  @Test
  void ofSeveralOwnersTheFirstByNameIsAnswered() {
    for (String node : List.of("b", "c", "a")) {
      cluster.node(node, "10.0.0.1");
      cluster.service(node, TestCatalog.at("10.1.0.1", "on-" + node, 80));
    }

    for (int i = 0; i < 9; i++) {
      assertEquals("PTR a.node.home.discovery.", reverse("10.0.0.1"));
      assertEquals("PTR on-a.service.home.discovery.", reverse("10.1.0.1"));
    }
  }

  @Test
  void theNextAnswerContainsAChange() {
    assertEquals("refused", reverse("10.0.0.1"));
    cluster.node("b", "10.0.0.1");
    assertEquals("PTR b.node.home.discovery.", reverse("10.0.0.1"));
    cluster.node("a", "10.0.0.1");
    assertEquals("PTR a.node.home.discovery.", reverse("10.0.0.1"));
    cluster.node("a", "10.0.0.2");
    assertEquals("PTR b.node.home.discovery.", reverse("10.0.0.1"));
    assertEquals("PTR a.node.home.discovery.", reverse("10.0.0.2"));
    cluster.withoutNode("b").service("a", TestCatalog.at("10.0.0.1", "web", 80));
    assertEquals("PTR web.service.home.discovery.", reverse("10.0.0.1"));
    cluster.withoutService("a", "web");
    assertEquals("refused", reverse("10.0.0.1"));
  }

  @Test
  void reverseLookupsHaveTheTtlsOfNodesAndServices() {
    ServiceTtls ttls = new ServiceTtls(Map.of("web", 7), 1);
    DnsClient other =
        new DnsClient(new DnsSettings("home", "consul.", "", "consul", false, ttls, 5, 1, false));
    cluster.node("n1", "10.0.0.1").service("n1", TestCatalog.at("10.1.0.1", "web", 80));

    assertEquals(5, other.ask(cluster, name("10.0.0.1"), Type.PTR).getSection(1).get(0).getTTL());
    assertEquals(7, other.ask(cluster, name("10.1.0.1"), Type.PTR).getSection(1).get(0).getTTL());
  }

  @Test
  void aKnownAddressHasNoOtherRecords() {
    cluster.node("n1", "10.0.0.1");
    String name = name("10.0.0.1");

    Message answer = client.ask(cluster, name, Type.A);
    assertEquals(Rcode.NOERROR, answer.getRcode());
    assertEquals(List.of(), answers(answer));
    String authority = "SOA ns.discovery. hostmaster.discovery. 1 3600 600 86400 1";
    assertEquals(List.of(name + " " + authority), section(answer, 2));
    assertEquals(List.of(authority), answers(client.ask(cluster, name, Type.SOA)));
  }

  @Test
  void lookupsOfUnknownAddressesAreForwarded() {
    cluster.node("n1", "10.0.0.1");
    DnsResponder forwarding = new DnsResponder(DnsSettings.of("home"), true);
    for (int i = 0; i < 2; i++) {
      assertTrue(respond(forwarding, DnsClient.query(name("10.0.0.1"), Type.PTR)) > 0);
      Message query = DnsClient.query(name("10.0.0.2"), Type.PTR);
      assertEquals(DnsResponder.FOREIGN, respond(forwarding, query));
      query.getHeader().unsetFlag(Flags.RD);
      assertTrue(respond(forwarding, query) > 0);
    }
    assertFalse(ask("10.0.0.2").getHeader().getFlag(Flags.AA));
  }

  private int respond(DnsResponder responder, Message query) {
    ByteBuffer out = ByteBuffer.allocate(DnsResponder.MAX_UDP);
    ByteBuffer in = ByteBuffer.wrap(query.toWire());
    return responder.respond(_ -> cluster.registry(), in, out, Transport.UDP, 1);
  }
}
