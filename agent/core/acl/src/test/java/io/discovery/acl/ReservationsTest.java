package io.discovery.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.acl.Reservation;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.apply.RequiredLevel;
import io.discovery.catalog.codec.AclCodec;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReservationsTest {
  private static final Caller.Certificate WEB =
      new Caller.Certificate("a.lan", "web", "", "192.0.2.1");
  private static final Caller.Certificate LAB =
      new Caller.Certificate("a.lan", "lab", "", "192.0.2.1");
  private static final Node NODE = Node.ofAgent("a", "", "192.0.2.1");

  private static AclPolicy policy(String role, String service, boolean ownAddress) {
    return AclPolicy.ofFile(
            role,
            "",
            "",
            List.of(),
            new CertificateSelector(List.of(), List.of(role), List.of()),
            "file")
        .with(new Reservation(List.of(service), ownAddress));
  }

  private static Service service(String name, String address) {
    return Samples.at(address, Service.of("id", name, 80));
  }

  private static Command register(Node node, Service... services) {
    return new Command.Register(node, false, List.of(services), List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "web,WEB,true",
    "Web-*,web-eu,true",
    "web,web-eu,false",
    "*,db,true",
    "*,discovery-templates,false",
    "discovery-*,discovery-templates,true"
  })
  void onlyAReservedNameIsRefusedToAnotherRole(String pattern, String name, boolean refused) {
    Reservations rules = new Reservations(List.of(policy("web", pattern, false)));
    assertEquals(refused, rules.refusal(LAB, NODE, service(name, "")) != null);
    assertNull(rules.refusal(WEB, NODE, service(name, "192.0.2.99")));
  }

  @ParameterizedTest
  @CsvSource({"'',true", "192.0.2.1,true", "A.lan,true", "192.0.2.2,false", "b.lan,false"})
  void theOwnAddressIsThatOfTheConnection_orTheCertname(String address, boolean allowed) {
    Reservations rules =
        new Reservations(List.of(policy("web", "web", true), policy("lab", "web", false)));
    assertEquals(allowed, rules.refusal(WEB, NODE, service("web", address)) == null);
    assertNull(rules.refusal(LAB, NODE, service("web", address)));
  }

  @Test
  void aRegisteredInstanceCanBeDrained_butGetsNoOtherNameOrAddress() {
    Reservations rules = new Reservations(List.of(policy("web", "web*", true)));
    Service web = service("web", "");
    Snapshot state = Apply.apply(Snapshot.EMPTY, 1, 0, register(NODE, web)).next();
    assertNotNull(rules.refusal(LAB, register(NODE, web), Snapshot.EMPTY));
    assertNull(rules.refusal(LAB, register(NODE, web.withWeights(new Weights(0, 0))), state));
    assertNotNull(rules.refusal(LAB, register(NODE, service("web2", "")), state));
    assertNotNull(rules.refusal(WEB, register(Node.ofAgent("a", "", "192.0.2.2")), state));
  }

  @Test
  void aReservationWaitsForServersThatKnowIt_andSurvivesTheLog() {
    Command.Acl declared =
        new Command.DeclarePolicies("server", List.of(policy("web", "web", true)), List.of());
    assertEquals(FeatureLevel.RESERVATIONS, RequiredLevel.of(declared));
    assertEquals(declared, AclCodec.decode(AclCodec.encode(declared).build()));
  }
}
