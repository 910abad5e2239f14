package io.discovery.acl;

import static io.discovery.acl.SampleState.STATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Permissions.BuiltIn;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PermissionsTest {
  private static RuleSet reading(Resource resource) {
    return new RuleSet(List.of(new AclRule(resource, "", true, Level.READ)), false);
  }

  @Test
  void aMachineOwnsItsNodeAndAgentButNothingElseOfThatName() {
    Permissions own = new Permissions.OwnNode("n");
    for (Resource each : Resource.values()) {
      boolean owned = Set.of(Resource.NODE, Resource.AGENT).contains(each);
      assertEquals(owned, own.allows(Requirement.write(each, "n")), each.name());
      assertEquals(
          owned || each == Resource.SERVICE,
          own.allows(new Requirement.Any(each, Level.WRITE)),
          each.name());
      assertFalse(own.allows(Requirement.write(each, "other")), each.name());
    }
  }

  @Test
  void anIntersectionAllowsOnlyWhatBothAllow() {
    Permissions both = BuiltIn.READ_ONLY.and(new Permissions.OwnNode("n"));
    assertTrue(both.allows(Requirement.read(Resource.NODE, "n")));
    assertFalse(both.allows(Requirement.write(Resource.NODE, "n")));
    assertFalse(both.allows(Requirement.read(Resource.NODE, "other")));
  }

  @Test
  void otherMachinesReadTheSettingsOfAnAgentButNotItsLog() {
    assertTrue(BuiltIn.PUBLIC.allows(Requirement.read(Resource.AGENT, "n")));
    assertFalse(BuiltIn.MEMBER.allows(new Requirement.Diagnostics("n")));
    assertTrue(BuiltIn.READ_ONLY.allows(new Requirement.Diagnostics("n")));
  }

  @Test
  void theUnfilteredRegistryNeedsAllNodesAndAllServices() {
    assertFalse(reading(Resource.NODE).readsRegistry());
    assertFalse(reading(Resource.SERVICE).readsRegistry());
    assertTrue(reading(Resource.NODE).or(reading(Resource.SERVICE)).readsRegistry());
  }

  @Test
  void instancesAreHiddenWithTheirNodeButNamesOfServicesAreNot() {
    Topic web = new Topic.OfService("web");
    assertTrue(showsWeb(Visibility.of(STATE, web, BuiltIn.PUBLIC)));
    assertFalse(showsWeb(Visibility.of(STATE, web, reading(Resource.NODE))));
    assertFalse(showsWeb(Visibility.of(STATE, web, reading(Resource.SERVICE))));
    assertTrue(showsWeb(Visibility.ofServiceNames(STATE, reading(Resource.SERVICE))));
    assertFalse(showsWeb(Visibility.ofServiceNames(STATE, reading(Resource.NODE))));
  }

  private static boolean showsWeb(FilteredState state) {
    return state.snapshot().registry().service("web").isPresent();
  }
}
