package io.discovery.acl;

import static io.discovery.acl.SampleState.after;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Node;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeClaimsTest {
  private static final String ID = "00000000-0000-0000-0000-000000000001";
  private static final NodeClaims CLAIMS = new NodeClaims(false);

  private Snapshot state = SampleState.STATE;

  @Test
  void aNameStaysWithItsFirstCertificateUntilTheMachineIsRetired() {
    assertTrue(writes(agent("i-1", "Shop")));
    claim(agent("i-1", "Shop"));
    assertTrue(writes(agent("I-1", "shop")));
    assertFalse(writes(agent("i-2", "shop")), "although no such node is registered");
    assertNull(CLAIMS.claim(agent("i-2", "shop"), false, state));
    assertNull(CLAIMS.claim(agent("i-1", "shop"), false, state), "it is recorded");

    state = after(state, new ExpectedCommands.Retire("shop", "root"));
    assertTrue(writes(agent("i-2", "shop")));
  }

  @Test
  void theCertificateWithThatNameOverridesAClaim() {
    claim(agent("i-1", "db.example.test"));
    Credential.Agent namesake = agent("db.example.test", "db.example.test");
    state = after(state, requireNonNull(CLAIMS.claim(namesake, true, state)));
    assertFalse(writes(agent("i-1", "db.example.test")));
  }

  @ParameterizedTest
  @CsvSource({
    "i-1,          192.0.2.7, '', false, true",
    "i-1,          192.0.2.7, '', true,  true",
    "db.other.lan, 192.0.2.9, '', false, true",
    "i-1,          192.0.2.9, " + ID + ", false, true",
    "i-1,          192.0.2.9, " + ID + ", true,  false",
    "db2.lan,      192.0.2.9, '', false, false"
  })
  void aNodeWithoutOwnerGoesOnlyToItsMachine(
      String certname, String address, String id, boolean listed, boolean expected) {
    register(Node.ofAgent("db", ID, "192.0.2.7"));
    var agent =
        new Credential.Agent(
            new Caller.Certificate(certname, "", "", address), "db", id, List.of());
    assertEquals(expected, new NodeClaims(listed).claim(agent, false, state) != null);
  }

  @Test
  void anExternalNodeIsNobodysOwn() {
    register(Node.ofAgent("printer", "", "192.0.2.9"));
    assertFalse(writes(agent("printer.example.test", "printer")));
  }

  @Test
  void aCertificateTakesANewNameOnceItsOldNodeIsGone() {
    claim(agent("i-1", "old"));
    register(Node.ofAgent("old", ID, "192.0.2.9"));
    assertNull(CLAIMS.claim(agent("i-1", "new"), false, state));
    state = after(state, new Command.DeregisterNode("old"));
    claim(agent("i-1", "new"));
    assertNull(state.owners().certnameOf("old"));
  }

  @Test
  void aServerThatReturnsAsAClientAgentIsNoServerAnyMore() {
    state = after(state, requireNonNull(NodeClaims.record("a", "a.lan", true, state)));
    Credential holder = new Credential.Certificate(new Caller.Certificate("a.lan", "", ""));
    assertEquals(Identity.SERVER, CLAIMS.extend(Identity.UNKNOWN, holder, state));
    claim(agent("a.lan", "a"));
    assertFalse(state.owners().isServer("a.lan"));
  }

  @Test
  void aRefusalGivesThePolicyAsHieraData() {
    assertEquals(
        "read-key-web1_lan: {certnames: \"web1.lan\", rules: {key: {\"a/\\x22%{literal('%')}{b}\":"
            + " {policy: read}}}}",
        advice("web1.lan", Requirement.read(Resource.KEY, "a/\"%{b}")));
    assertEquals(
        "write-operator-a: {certnames: \"a\", rules: {operator: write}}",
        advice("a", Requirement.write(Resource.OPERATOR, "")));
  }

  @Test
  void twoPoliciesOfAMachineHaveDifferentNames() {
    assertNotEquals(
        PolicyAdvice.of("a", Requirement.read(Resource.KEY, "x")).split(":", 2)[0],
        PolicyAdvice.of("a", Requirement.read(Resource.KEY, "y")).split(":", 2)[0]);
  }

  @ParameterizedTest
  @CsvSource({"jobs/a/.lock, jobs/a/", "discovery/watches/0123/by, discovery/watches/"})
  void onePolicyIsEnoughForALock(String key, String folder) {
    assertEquals(
        ("lock-a: {certnames: \"a\", rules: {key_prefix: {\"%s\": {policy: write}},"
                + " session_prefix: {\"\": {policy: write}}}}")
            .formatted(folder),
        advice("a", Requirement.read(Resource.KEY, key)));
  }

  private static String advice(String certname, Requirement lacking) {
    return PolicyAdvice.of(certname, lacking).replaceFirst("-\\p{XDigit}{8}:", ":");
  }

  private static Credential.Agent agent(String certname, String node) {
    return new Credential.Agent(
        new Caller.Certificate(certname, "", "", "192.0.2.9"), node, List.of());
  }

  private void register(Node node) {
    state = after(state, new Command.Register(node, false, List.of(), List.of()));
  }

  private void claim(Credential.Agent agent) {
    state = after(state, requireNonNull(CLAIMS.claim(agent, false, state)));
  }

  private boolean writes(Credential.Agent agent) {
    return CLAIMS
        .extend(Identity.UNKNOWN, agent, state)
        .withoutAcls()
        .allows(Requirement.write(Resource.NODE, agent.node()));
  }
}
