package io.discovery.localstate.policy;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclTemplate;
import io.discovery.document.Problems;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RuleReaderTest {
  private static List<AclRule> read(String text) {
    Problems problems = new Problems("f");
    List<AclRule> rules = RuleReader.read(text, problems);
    assertEquals(List.of(), problems.all());
    return rules;
  }

  private static void assertRefused(String text, String message) {
    Problems problems = new Problems("f");
    RuleReader.read(text, problems);
    assertContains(problems.all().toString(), message);
  }

  @Test
  void hclAndBothFormsOfJsonGiveTheSameRules() {
    List<AclRule> expected =
        List.of(
            new AclRule(AclRule.Resource.KEY, "a_b", true, AclRule.Level.LIST),
            new AclRule(AclRule.Resource.KEY, "AB", true, AclRule.Level.DENY),
            new AclRule(AclRule.Resource.OPERATOR, "", true, AclRule.Level.READ));
    for (String text :
        List.of(
            "key_prefix 'a_b' { policy = 'list' } operator = 'READ' key_prefix AB { Policy = 'deny'"
                + " }",
            "{'key_prefix': {'a_b': {'policy': 'list'}, 'AB': {'policy': 'deny'}}, 'operator':"
                + " 'read'}",
            "{'key_prefix': [{'a_b': [{'policy': 'list'}]}, {'AB': [{'policy': 'deny'}]}],"
                + " 'operator': 'read'}")) {
      assertEquals(expected, read(text.replace('\'', '"')));
    }
  }

  @Test
  void meshRulesHaveNoEffect() {
    assertEquals(
        List.of(new AclRule(AclRule.Resource.SERVICE, "w", false, AclRule.Level.READ)),
        read(
            "mesh = \"write\" peering = \"read\" acl = \"\" service w { policy = \"read\""
                + " intentions = \"write\" } identity w { policy = \"deny\" }"
                + " identity_prefix \"\" { policy = \"write\" intentions = \"read\" }"));
  }

  @Test
  void theTextsOfBuiltInPoliciesMatchTheirRules() {
    AclState.EMPTY
        .allPolicies()
        .forEach(each -> assertEquals(each.value().rules(), read(each.value().text())));
  }

  @Test
  void noNameAddsARuleToTheTextOfATemplate() {
    for (AclTemplate template : AclTemplate.values()) {
      List<AclRule> rules = template.rules("a\\\" { policy = \"read\" } acl = \"write\" #");
      assertEquals(Set.copyOf(rules), Set.copyOf(read(AclRule.text(rules))));
    }
  }

  @Test
  void mistakesAreRefusedWithTheirLine() {
    assertRefused("\nkey_prefx a { policy = \"deny\" }", "f:2:1: key_prefx");
    assertRefused(
        "node a {\npolicy = \"list\" }", "f:2:10: node.policy: is not an access level (\"list\")");
    assertRefused("key a {}", "key.policy: is missing");
    assertRefused("key { policy = \"read\" }", "needs a name and a policy");
    assertRefused("operator { policy = \"read\" }", "not a string");
    assertRefused("key a {", "f:1:7: the bracket is never closed");
    assertRefused(
        "key a { policy = \"read\" }".repeat(RuleReader.MAX_RULES + 1), "split the policy");
  }

  @Test
  void anUnknownKeyInsideARuleIsRefused() {
    assertRefused("key a { policy = \"write\" except = \"a/secret\" }", "key.except");
  }

  @Test
  void listIsSuggestedOnlyForKeys() {
    assertRefused("key a { policy = \"all\" }", "\"list\"");
    assertRefused("node a { policy = \"all\" }", "\"read\", \"write\"");
  }

  @Test
  void aPolicyMayHaveTheMaximumNumberOfRules() {
    assertEquals(
        RuleReader.MAX_RULES,
        read("key a { policy = \"read\" }".repeat(RuleReader.MAX_RULES)).size());
  }
}
