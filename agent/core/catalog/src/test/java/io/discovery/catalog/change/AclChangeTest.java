package io.discovery.catalog.change;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.apply.RestoredAcls;
import io.discovery.catalog.values.FeatureLevel;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Updates, unique names and secrets, and what a restore keeps. */
class AclChangeTest {
  private static final Command.Acl BOOTSTRAP = Command.initialManagement("root", "root-secret", 1);

  private static Snapshot after(Command.Acl... commands) {
    History history = new History();
    for (Command each : commands) {
      assertEquals(Command.Result.DONE, history.apply(each).result());
    }
    return history.now();
  }

  private static void refused(Snapshot state, Command.Acl command, String why) {
    String found =
        assertInstanceOf(Command.Result.Refused.class, AclChange.apply(state, command).result())
            .why();
    assertContains(found, why);
  }

  private static Command.Acl token(String id, String secret) {
    return new Command.TokenCreate(AclToken.management(id, secret, "", 1));
  }

  private static Command.Acl role(String id, String name, boolean create) {
    return new Command.RoleSet(new AclRole(id, name, "", AclGrants.NONE), create);
  }

  private static Command.Acl policy(String name) {
    return new Command.PolicySet(
        new AclPolicy("p", name, "", "", List.of(), List.of(), CertificateSelector.NONE, ""), true);
  }

  private static Command.DeclarePolicies file(String name) {
    return new Command.DeclarePolicies(
        "s1",
        List.of(AclPolicy.ofFile(name, "", "", List.of(), CertificateSelector.NONE, "f.json")),
        List.of());
  }

  private static Command.Acl management(String text, List<AclRule> rules, String... datacenters) {
    return new Command.PolicySet(
        new AclPolicy(
            AclPolicy.MANAGEMENT_ID,
            "renamed",
            "",
            text,
            rules,
            List.of(datacenters),
            CertificateSelector.NONE,
            ""),
        false);
  }

  @Test
  void anUpdateTakesPermissionsFromATokenAndKeepsItsSecret() {
    AclState acl = after(token("t", "s"), new Command.TokenUpdate("t", "", AclGrants.NONE)).acl();
    assertEquals(
        AclGrants.NONE, Objects.requireNonNull(acl.tokenByHash(AclToken.hash("s"))).grants());
  }

  @Test
  void noTwoTokensShareASecretOrAnAccessor() {
    refused(after(token("t", "s")), token("other", "s"), "SecretID");
    refused(after(token("t", "s")), token("t", "other"), "AccessorID");
  }

  @Test
  void aConfiguredTokenEndsBootstrappingEvenIfItExists() {
    assertTrue(after(token("t", "root-secret"), BOOTSTRAP).acl().isBootstrapped());
  }

  @Test
  void theManagementPolicyCanBeRenamedButNotRestricted() {
    AclPolicy all = AclPolicy.management();
    assertNotNull(after(management(all.text(), all.rules())).acl().policyByName("renamed"));
    refused(after(), management("", all.rules()), "cannot be changed");
    refused(after(), management(all.text(), List.of()), "cannot be changed");
    refused(after(), management(all.text(), all.rules(), "other"), "cannot be changed");
  }

  @Test
  void aRoleKeepsItsNameInAnUpdateButCannotTakeThatOfAnother() {
    Snapshot state = after(role("a", "ops", true), role("b", "dev", true), role("a", "ops", false));
    refused(state, role("b", "OPS", false), "already exists");
    refused(state, role("a", "new", true), "already exists");
    refused(state, role("c", "new", false), "cannot find");
  }

  @Test
  void aNameRefersToThePolicyOfTheApiBeforeThatOfAFile() {
    AclState acl = after(policy("web"), file("web")).acl();
    assertEquals("p", Objects.requireNonNull(acl.policyByName("WEB")).value().id());
    assertNotNull(acl.policyByName(AclPolicy.READ_ONLY_NAME));
    assertNull(acl.policyByName("unknown"));
  }

  @Test
  void aTokenMayHave256Links() {
    AclGrants most = AclGrants.NONE.withLinks(Collections.nCopies(256, "p"), List.of());
    assertEquals(
        Command.Result.DONE,
        AclChange.apply(
                after(policy("web")), new Command.TokenUpdate(AclToken.ANONYMOUS_ID, "", most))
            .result());
  }

  @Test
  void policyFilesWithoutReservationsDoNotWaitForNewerServers() {
    assertEquals(FeatureLevel.ACCESS_CONTROL, AclChange.since(file("web")));
  }

  static Stream<Command.Acl> entries() {
    return Stream.of(token("t", "s"), role("r", "ops", true), policy("web"));
  }

  @ParameterizedTest
  @MethodSource("entries")
  void anArchiveFromBeforeBootstrappingIsRestoredUnlessTheClusterIsBootstrapped(Command.Acl entry) {
    AclState archived = after(entry).acl();
    AclState restored = RestoredAcls.at(9, AclState.EMPTY, archived);
    assertEquals(archived.tokens().keySet(), restored.tokens().keySet());
    assertEquals(archived.roles().keySet(), restored.roles().keySet());
    assertEquals(archived.policies().keySet(), restored.policies().keySet());
    assertFalse(restored.isBootstrapped());
    AclState bootstrapped = after(BOOTSTRAP).acl();
    assertEquals(bootstrapped, RestoredAcls.at(9, bootstrapped, archived));
  }

  @Test
  void anArchiveWithOnlyPoliciesOfFilesRemovesNoToken() {
    AclState present = after(token("t", "s")).acl();
    assertEquals(present, RestoredAcls.at(9, present, after(file("web")).acl()));
  }

  @Test
  void aRestoreRemovesNewerApiPoliciesAndKeepsWhatServersHaveDeclared() {
    AclState restored =
        RestoredAcls.at(
            9, after(policy("newer"), file("present")).acl(), after(BOOTSTRAP, file("old")).acl());
    assertNull(restored.policyByName("newer"));
    assertTrue(file("present").isDeclaredIn(restored));
    assertFalse(file("old").isDeclaredIn(restored));
  }
}
