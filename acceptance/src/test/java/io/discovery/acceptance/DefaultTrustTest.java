package io.discovery.acceptance;

import static io.discovery.acceptance.CertifiedMachines.address;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * A cluster whose configuration names no certname: the servers are joined by address, and the
 * certnames of the other machines are unrelated to their node names.
 */
class DefaultTrustTest extends Scenario {
  private static final String SERVER = "'server': true, 'performance': {'raft_multiplier': 3}";
  private static final String JOINS = "'retry_join': ['" + address(1) + "']";
  private static final String WEB = JOINS + ", 'services': [{'name': 'web'}]";

  private final CertifiedMachines machines = closeAtEnd(new CertifiedMachines("default-trust"));

  @Test
  @Order(1)
  @Prerequisite
  void emptyServersAreJoinedByAddressAndCreateAGossipKey() throws IOException {
    for (int i = 1; i <= 3; i++) {
      server(i);
    }
    for (int i = 1; i <= 3; i++) {
      awaitLog(i, "gossip listening");
    }
    machines.get(1).command("join", address(1), address(2), address(3)).check();
    machines.get(1).ready();
    machines.awaitOneGossipKey(3);
    assertEquals("true", machines.get(2).http().put("/v1/kv/secret", "word").body().strip());
  }

  @Test
  @Order(2)
  @Prerequisite
  void aMachineRegistersItsOwnNodeUnderAnyName() {
    start(4, "i-4", "web", WEB);
    awaitWebAt(4);
  }

  @Test
  @Order(3)
  void itsRootNeitherReadsNorWritesKeysAndIsToldThePolicy() throws IOException {
    Http api = machines.get(4).http();
    assertContains(
        api.get("/v1/kv/secret").body(),
        ": {certnames: \"i-4\", rules: {key: {\"secret\": {policy: read}}}}");
    assertEquals(403, api.put("/v1/kv/secret", "mine").status());
    assertEquals(403, api.put("/v1/catalog/deregister", "{\"Node\": \"s1\"}").status());
  }

  @Test
  @Order(4)
  void anotherCertificateDoesNotGetTheNameOfAMachineThatIsOff() {
    machines.get(4).close();
    start(5, "i-5", "web", WEB);
    awaitLog(5, "belongs to the certificate i-4");
    assertFalse(answers().contains(address(5)));
    machines.get(5).close();
    start(4, "i-4", "web", WEB);
    awaitWebAt(4);
  }

  @Test
  @Order(5)
  @Prerequisite
  void aMachineBecomesAServerOnlyWhenRootOnAnyServerJoinsIt() throws IOException {
    start(6, "i-6", "s6", SERVER + ", " + JOINS);
    awaitLog(6, "the certificate of i-6 is not that of a server");
    assertEquals(3, machines.get(1).voters().size());

    int follower =
        machines.get(1).http().get("/v1/status/leader").body().contains(address(2)) ? 3 : 2;
    machines.get(follower).command("join", address(6)).check();
    Eventually.awaitTrue(
        "it has the store",
        () -> machines.get(6).http().get("/v1/kv/secret?raw&stale").body().equals("word"));
  }

  @Test
  @Order(6)
  void theServersKnowEachOtherAfterARestartOfAll() {
    for (int i : List.of(1, 2, 3, 6)) {
      machines.get(i).kill();
    }
    for (int i = 1; i <= 3; i++) {
      server(i);
    }
    Eventually.awaitTrue(
        "a write succeeds",
        () -> machines.get(3).command("kv", "put", "again", "1").run().status() == 0);
    awaitWebAt(4);
  }

  private void server(int number) {
    start(number, "s" + number + ".example.test", "s" + number, SERVER + ", 'bootstrap_expect': 3");
  }

  private void start(int machine, String certname, String node, String keys) {
    machines.start(Distribution.BUILT, machine, certname, node, keys);
  }

  private void awaitLog(int machine, String text) {
    Eventually.await("the log has " + text, machines.get(machine)::logged, it -> it.contains(text));
  }

  private List<String> answers() {
    return machines.get(1).dig().brief("web.service.consul", "A");
  }

  private void awaitWebAt(int machine) {
    Eventually.await("web is in DNS", this::answers, List.of(address(machine))::equals);
  }
}
