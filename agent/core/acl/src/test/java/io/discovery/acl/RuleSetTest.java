package io.discovery.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules are evaluated as Consul documents it. */
class RuleSetTest {
  private static AclRule prefix(String name, Level level) {
    return new AclRule(Resource.KEY, name, true, level);
  }

  private static boolean writes(RuleSet rules, String key) {
    return rules.allows(Requirement.write(Resource.KEY, key));
  }

  @Test
  void theExactNameDecidesBeforeTheLongestPrefix() {
    RuleSet rules =
        new RuleSet(
            List.of(
                prefix("", Level.READ),
                prefix("app/", Level.WRITE),
                prefix("app/db/", Level.DENY),
                new AclRule(Resource.KEY, "app/db/port", false, Level.WRITE)),
            false);
    assertTrue(writes(rules, "app/web"));
    assertTrue(writes(rules, "app/db/port"));
    assertFalse(writes(rules, "app/db/port2"));
    assertFalse(writes(rules, "application"));
    assertFalse(writes(rules, "APP/web"));
    assertTrue(rules.allows(Requirement.read(Resource.KEY, "other")));
  }

  @Test
  void denyWinsOverWriteAndWriteOverRead() {
    assertFalse(
        writes(new RuleSet(List.of(prefix("", Level.DENY), prefix("", Level.WRITE)), true), "a"));
    assertTrue(
        writes(new RuleSet(List.of(prefix("", Level.WRITE), prefix("", Level.READ)), false), "a"));
  }

  @Test
  void theDefaultPolicyNeverAllowsAcls() {
    RuleSet rules = new RuleSet(List.of(), true);
    assertTrue(writes(rules, "a"));
    assertFalse(rules.allows(Requirement.read(Resource.ACL, "")));
  }

  @Test
  void anotherCaseDoesNotEscapeARuleForAService() {
    RuleSet rules =
        new RuleSet(List.of(new AclRule(Resource.SERVICE, "Vault", false, Level.DENY)), true);
    assertFalse(rules.allows(Requirement.read(Resource.SERVICE, "VAULT")));
  }

  @Test
  void onlyNamesOfNodesAndServicesMatchInAnyCase() {
    Set<Resource> anyCase =
        Set.of(Resource.AGENT, Resource.NODE, Resource.SERVICE, Resource.SESSION);
    for (Resource resource : Stream.of(Resource.values()).filter(Resource::isNamed).toList()) {
      for (boolean prefix : List.of(false, true)) {
        for (Level level : List.of(Level.WRITE, Level.DENY)) {
          boolean denies = level == Level.DENY;
          RuleSet rules = new RuleSet(List.of(new AclRule(resource, "Web", prefix, level)), denies);
          assertEquals(!denies, rules.allows(Requirement.write(resource, "Web")));
          assertEquals(
              anyCase.contains(resource) != denies,
              rules.allows(Requirement.write(resource, "wEB")),
              resource + " " + level);
        }
      }
    }
  }

  @Test
  void aRuleThatDeniesWinsOverOneForAnotherSpelling() {
    List<AclRule> rules =
        List.of(
            new AclRule(Resource.SERVICE, "web", false, Level.WRITE),
            new AclRule(Resource.SERVICE, "WEB", false, Level.DENY));
    assertFalse(new RuleSet(rules, true).allows(Requirement.read(Resource.SERVICE, "web")));
  }

  /** Unfiltered answers and the deletion of trees rely on it. */
  @Test
  void aPrefixIsAllowedExactlyIfEveryNameBelowItIs() {
    List<String> ofRules = List.of("", "a", "b", "aa", "ab", "ba", "aab");
    List<String> names = ofRules.stream().flatMap(each -> Stream.of(each, each + "z")).toList();
    Random random = new Random(1);
    List<Level> levels = List.of(Level.values());
    for (int run = 0; run < 5_000; run++) {
      List<AclRule> given = new ArrayList<>();
      for (int i = random.nextInt(6); i > 0; i--) {
        given.add(
            new AclRule(
                Resource.KEY,
                ofRules.get(random.nextInt(ofRules.size())),
                random.nextBoolean(),
                levels.get(random.nextInt(levels.size()))));
      }
      RuleSet rules = new RuleSet(given, random.nextBoolean());
      for (String prefix : ofRules) {
        assertEquals(
            names.stream()
                .filter(each -> each.startsWith(prefix))
                .allMatch(each -> writes(rules, each)),
            rules.allows(new Requirement.Prefix(Resource.KEY, prefix, Level.WRITE)),
            given::toString);
      }
      assertEquals(
          names.stream().anyMatch(each -> writes(rules, each)),
          rules.allows(new Requirement.Any(Resource.KEY, Level.WRITE)),
          given::toString);
    }
  }

  /** Clients with equal permissions share answers. "Aa" and "BB" have the same hash code. */
  @Test
  void onlyTheSameRulesAndDefaultAreEqual() {
    RuleSet rules = new RuleSet(List.of(prefix("Aa", Level.READ)), false);
    assertEquals(rules, new RuleSet(rules.rules(), rules.defaultAllow()));
    assertNotEquals(rules, new RuleSet(rules.rules(), true));
    assertNotEquals(rules, new RuleSet(List.of(prefix("BB", Level.READ)), false));
  }
}
