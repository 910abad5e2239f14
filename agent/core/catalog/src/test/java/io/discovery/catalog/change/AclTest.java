package io.discovery.catalog.change;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclTemplate;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.apply.RequiredLevel;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.codec.AclCodec;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.values.Versioned;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AclTest {
  private static final AclRule RULE =
      new AclRule(AclRule.Resource.KEY, "hosts/${certname}/", true, AclRule.Level.WRITE);
  private static final CertificateSelector WEB =
      new CertificateSelector(List.of("WEB*.example.lan"), List.of("web"), List.of());

  private final History history = new History();

  private AclState acl() {
    return history.now().acl();
  }

  /** Applies a command, and checks that it and the resulting state survive their encodings. */
  private Command.Result apply(Command command) {
    assertEquals(command, CommandCodec.submitted(CommandCodec.encode(1, command), Parts.NONE));
    Command.Result result = history.apply(command).result();
    assertEquals(acl(), History.readBack(history.now()).acl());
    return result;
  }

  private void done(Command command) {
    assertEquals(Command.Result.DONE, apply(command));
  }

  private void refused(Command command, String why) {
    AclState before = acl();
    assertContains(assertInstanceOf(Command.Result.Refused.class, apply(command)).why(), why);
    assertSame(before, acl());
  }

  private static AclToken token(String id, AclGrants grants, long now, long expiresAt) {
    return new AclToken(id, AclToken.hash("secret-" + id), "", grants, false, now, expiresAt);
  }

  private static AclPolicy policy(String id, String name) {
    return new AclPolicy(
        id, name, "", "", List.of(RULE), List.of("home"), CertificateSelector.NONE, "");
  }

  private static AclPolicy file(String name, String version) {
    return AclPolicy.ofFile(name, version, "", List.of(RULE), WEB, name + ".json");
  }

  private static Command.DeclarePolicies declare(String server, AclPolicy... policies) {
    return new Command.DeclarePolicies(server, List.of(policies), List.of());
  }

  private List<AclPolicy> filePolicies() {
    return acl().policies().values().stream()
        .map(Versioned::value)
        .filter(AclPolicy::isFromFile)
        .toList();
  }

  @Test
  void builtInEntriesAlwaysExistAndAddNoRecordsForOlderServers() {
    assertEquals(AclToken.ANONYMOUS, acl().tokenByHash(AclToken.hash("anonymous")));
    refused(new Command.TokenDelete(AclToken.ANONYMOUS_ID), "cannot be deleted");
    refused(new Command.PolicyDelete(AclPolicy.MANAGEMENT_ID), "cannot be deleted");
    refused(
        new Command.PolicySet(policy(AclPolicy.MANAGEMENT_ID, "x"), false), "cannot be changed");
    assertEquals(0, AclCodec.records(acl()).count());
  }

  @Test
  void bootstrapWorksOnceButAConfiguredTokenIsAlwaysCreated() {
    refused(Command.initialManagement("a", "local", 1), "reserved");
    refused(Command.initialManagement("a", "anonymous", 1), "reserved");
    done(new Command.AclBootstrap(AclToken.management("a", "first-secret", "", 1), false));
    done(new Command.TokenDelete("a"));
    assertEquals(
        Command.Result.CONFLICT,
        apply(new Command.AclBootstrap(AclToken.management("b", "s", "", 1), false)));
    done(Command.initialManagement("c", "second-secret", 1));
    done(Command.initialManagement("d", "second-secret", 1));
    assertEquals(Set.of(AclToken.ANONYMOUS_ID, "c"), acl().tokens().keySet());
    assertFalse(
        new String(RestoreSource.bytes(history.now()), StandardCharsets.ISO_8859_1)
            .contains("-secret"));
  }

  @Test
  void aTokenHasTheRulesOfItsRolesUntilTheyAreDeleted() {
    AclGrants grants =
        new AclGrants(
            List.of("p"),
            List.of(),
            List.of(new AclGrants.ServiceIdentity("web", List.of("other"))),
            List.of(new AclGrants.NodeIdentity("n", "third")),
            List.of());
    Command role = new Command.RoleSet(new AclRole("r", "role", "", grants), true);
    refused(role, "No such ACL policy");
    done(new Command.PolicySet(policy("p", "name"), true));
    refused(new Command.PolicySet(policy("q", "NAME"), true), "already exists");
    done(role);
    AclToken token = token("t", AclGrants.NONE.withLinks(List.of(), List.of("r")), 1, 0);
    done(new Command.TokenCreate(token));
    assertEquals(List.of(RULE), acl().rulesOf(token, "home"));
    assertEquals(AclTemplate.SERVICE.rules("web"), acl().rulesOf(token, "other"));
    assertEquals(AclTemplate.NODE.rules("n"), acl().rulesOf(token, "third"));
    done(new Command.PolicyDelete("p"));
    assertEquals(List.of(), acl().rulesOf(token, "home"));
    done(new Command.RoleDelete("r"));
    assertEquals(List.of(), acl().rulesOf(token, "other"));
    done(new Command.TokenDelete("t"));
    refused(new Command.TokenUpdate("t", "", AclGrants.NONE), "Cannot find token");
    assertEquals(0, StateSize.of(history.now()).total());
  }

  @Test
  void aTemplatedPolicyAppliesInItsDatacentersAndNeedsItsFeatureLevel() {
    var dns = new AclGrants.TemplatedPolicy(AclTemplate.DNS, "", List.of("other"));
    var node = new AclGrants.TemplatedPolicy(AclTemplate.NODE, "n", List.of());
    AclGrants grants =
        new AclGrants(List.of(), List.of(), List.of(), List.of(), List.of(dns, node));
    AclToken token = token("t", grants, 1, 0);
    for (Command each :
        List.of(
            new Command.TokenCreate(token),
            new Command.TokenUpdate("t", "", grants),
            new Command.RoleSet(new AclRole("r", "role", "", grants), true))) {
      assertEquals(9, RequiredLevel.of(each));
      done(each);
    }
    assertEquals(5, RequiredLevel.of(new Command.TokenUpdate("t", "", AclGrants.NONE)));
    assertEquals(AclTemplate.NODE.rules("n"), acl().rulesOf(token, "home"));
    assertTrue(acl().rulesOf(token, "other").containsAll(AclTemplate.DNS.rules("")));
  }

  @Test
  void theReadOnlyPolicyIsFixedAndSurvivesARestore() {
    String id = AclPolicy.READ_ONLY_ID;
    refused(new Command.PolicyDelete(id), "cannot be deleted");
    refused(new Command.PolicySet(policy(id, "x"), false), "cannot be changed");
    refused(new Command.PolicySet(policy(id, "x"), true), "cannot be changed");
    AclToken token = token("t", AclGrants.ofPolicies(id), 1, 0);
    done(new Command.TokenCreate(token));
    RestoreSource.commands(history.now(), 50).forEach(this::done);
    List<AclRule> rules = acl().rulesOf(token, "home");
    assertEquals(AclRule.Resource.values().length, rules.size());
    rules.forEach(
        each -> assertEquals(new AclRule(each.resource(), "", true, AclRule.Level.READ), each));
  }

  @Test
  void theReadOnlyPolicyIsLinkedOnlyOnceAllServersKnowIt() {
    Command link =
        new Command.TokenCreate(token("t", AclGrants.ofPolicies(AclPolicy.READ_ONLY_ID), 1, 0));
    ApplyResult mixed = Apply.apply(Apply.configured(Snapshot.EMPTY, 1, 8), 2, 1, link);
    String why = assertInstanceOf(Command.Result.Refused.class, mixed.result()).why();
    assertContains(why, "upgrade all servers");
    Snapshot upgraded = Apply.configured(History.readBack(mixed.next()), 3, 9);
    assertEquals(Command.Result.DONE, Apply.apply(upgraded, 4, 2, link).result());
  }

  @Test
  void aStoredPolicyKeepsTheNameOfTheReadOnlyPolicy() {
    AclPolicy own = policy("p", AclPolicy.READ_ONLY_NAME);
    done(new Command.PolicySet(own, true));
    assertEquals(acl().policy("p"), acl().policyByName(AclPolicy.READ_ONLY_NAME));
    assertEquals(3, acl().allPolicies().size());
  }

  @Test
  void expiredTokensDoNotAccumulate() {
    for (int now = 1; now <= 50; now++) {
      done(new Command.TokenCreate(token("t" + now, AclGrants.NONE, now, now + 2L)));
    }
    assertEquals(
        Set.of(AclToken.ANONYMOUS_ID, "t49", "t50"), Set.copyOf(acl().accessors().values()));
  }

  @Test
  void aChangeOfOneServersFilesIsNotUndoneByTheOthers() {
    done(declare("a", file("p", "1")));
    done(declare("b", file("p", "1")));
    done(declare("a", file("p", "2")));
    done(declare("b", file("p", "1")));
    Command.DeclarePolicies broken = new Command.DeclarePolicies("a", List.of(), List.of("p.json"));
    assertTrue(broken.isDeclaredIn(acl()));
    done(broken);
    assertEquals(List.of(file("p", "2")), filePolicies());
    refused(new Command.PolicySet(policy(AclPolicy.fileId("p"), "p"), false), "declared in p.json");
    done(declare("a"));
    done(declare("b", file("p", "1"), file("q", "1")));
    assertEquals(List.of(file("q", "1")), filePolicies());
  }

  @Test
  void aPolicySelectsCertificatesByWholeNamesAndRoles() {
    done(declare("a", file("p", "")));
    assertEquals(
        "hosts/web1.example.lan/", acl().rulesOf("web1.example.lan", "", "").getFirst().name());
    assertEquals(1, acl().rulesOf("db", "web", "").size());
    for (String other :
        List.of("xweb1.example.lan", "web1.example.lan.x", "web1-example.lan", "")) {
      assertEquals(List.of(), acl().rulesOf(other, "", "web"));
    }
    assertFalse(
        new CertificateSelector(List.of("a*a", "*a*a*"), List.of(""), List.of(""))
            .matches("a", "", ""));
  }

  @Test
  void linksAndDeclarationsAreBounded() {
    AclGrants many =
        AclGrants.NONE.withLinks(Collections.nCopies(AclLimits.MAX_GRANTS + 1, "p"), List.of());
    refused(new Command.TokenCreate(token("t", many, 1, 0)), "at most");
    for (int i = 0; i <= AclLimits.MAX_DECLARATIONS; i++) {
      done(declare("s" + i, file("p", "")));
    }
    assertEquals(AclLimits.MAX_DECLARATIONS, acl().declarations().size());
    assertEquals(List.of(), acl().declaredBy("s0"));
  }

  @Test
  void aFullStateStillAcceptsRevocations() {
    StateSizeLimit limit = new StateSizeLimit(1);
    StateSize full = new StateSize(0, 0, 0, 100);
    assertNotNull(
        limit.refusal(new Command.PolicySet(policy("p", "p"), true), history.now(), full));
    assertNull(limit.refusal(new Command.PolicySet(policy("p", "p"), false), history.now(), full));
    assertNull(limit.refusal(declare("a"), history.now(), full));
  }

  @Test
  void anArchiveWithoutAclsKeepsTheTokensAndTheModeOfTheCluster() {
    done(Command.initialManagement("a", "s", 1));
    AclState before = acl();
    RestoreSource.commands(Apply.configured(Snapshot.EMPTY, 1, 4), 50).forEach(this::done);
    assertSame(before, acl());
  }

  @Test
  void aClustersOwnArchiveBringsNoDeletedTokenBack() {
    done(Command.initialManagement("old", "s1", 1));
    Snapshot archived = history.now();
    done(new Command.TokenDelete("old"));
    done(Command.initialManagement("new", "s2", 1));
    RestoreSource.commands(archived, 50).forEach(this::done);
    assertEquals(Set.of(AclToken.ANONYMOUS_ID, "new"), acl().tokens().keySet());
  }

  @Test
  void anArchiveOfAnotherClusterReplacesTokensButNotThePoliciesOfFiles() {
    done(Command.initialManagement("old", "s1", 1));
    done(declare("a", file("removed", "")));
    Snapshot archived = history.now();
    done(new Command.TokenDelete("old"));
    done(Command.initialManagement("new", "s2", 1));
    done(declare("a", file("present", "")));
    for (Command each : RestoreSource.commands(archived, 50)) {
      done(
          each instanceof Command.RestoreEnd end
              ? new Command.RestoreEnd(end.id(), end.parts(), end.digest(), /* endSessions= */ true)
              : each);
      assertEquals(history.now(), History.readBack(history.now()));
    }
    assertEquals(Set.of(AclToken.ANONYMOUS_ID, "old"), acl().tokens().keySet());
    assertEquals(List.of(file("present", "")), filePolicies());
    assertTrue(acl().isBootstrapped());
    assertEquals(history.now().index(), history.now().indexOf(new Topic.Acls()));
    assertSame(AclState.EMPTY, TopicView.of(history.now(), new Topic.Nodes()).acl());
  }
}
