package io.discovery.timeline.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Permissions;
import io.discovery.acl.RuleSet;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.timeline.core.Event.Counts;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EventVisibilityTest {
  private static final Counts COUNTS = new Counts(1, 1, 2);
  private static final Permissions TEAM =
      new RuleSet(
          List.of(
              new AclRule(Resource.NODE, "n1", false, Level.READ),
              new AclRule(Resource.SERVICE, "web", false, Level.READ),
              new AclRule(Resource.KEY, "", true, Level.READ),
              new AclRule(Resource.KEY, "hidden", true, Level.DENY)),
          false);

  private static @Nullable Event seen(Permissions reader, Event.Builder event) {
    return new EventVisibility(reader, false, "").of(event.build());
  }

  private static Stream<Event.Builder> allKinds() {
    return Stream.concat(
        Stream.of(EventKind.values()).map(kind -> Event.of(kind).subject("hidden")),
        Stream.of(OperatorAction.values())
            .map(it -> Event.of(EventKind.OPERATOR_ACTION).subject(it.label())));
  }

  @Test
  void noKindShowsAHiddenName() {
    allKinds()
        .forEach(event -> {
          assertNull(seen(Permissions.BuiltIn.NONE, event.node("n1").service("web")));
          assertNull(seen(TEAM, event.node("hidden")));
          Event shown = seen(TEAM, event.node("n1").service("hidden"));
          assertTrue(shown == null || shown.services().isEmpty(), () -> "" + shown);
        });
  }

  @Test
  void aSummaryWithoutNamesNeedsThePermissionForAll() {
    allKinds().forEach(event -> assertNull(seen(TEAM, event.subject("").repeated(9, 0))));
  }

  @Test
  void countsNeedAllMachines() {
    Event.Builder event = Event.of(EventKind.INSTANCE_LEFT).node("n1").service("web").text("down");
    assertEquals(event.build(), seen(TEAM, event.counts(COUNTS, COUNTS)));
    assertEquals(event.build(), seen(Permissions.BuiltIn.PUBLIC, event));
  }

  @Test
  void theReaderOfAKeySeesItsWriterButNotTheNameOfTheToken() {
    Event.Builder event = Event.of(EventKind.KEY_WRITTEN).subject("a").actor("certificate ci");
    assertEquals(event.build(), seen(TEAM, event.token("deploy")));
    assertNull(seen(Permissions.BuiltIn.PUBLIC, event));
    assertNull(new EventVisibility(TEAM, /* keyList= */ true, "").of(event.build()));
  }

  @Test
  void otherHostsSeeNoVersionsResourcesOrOperators() {
    Event.Builder run = Event.of(EventKind.PUPPET_CHANGED).node("n1");
    assertEquals(
        run.build(),
        seen(Permissions.BuiltIn.PUBLIC, run.version("3c4d").details(List.of("User[bob]"))));
    assertEquals(run.build(), seen(Permissions.BuiltIn.READ_ONLY, run));
    Permissions rootOfN2 = Permissions.BuiltIn.MEMBER.or(new Permissions.OwnNode("n2"));
    assertEquals(run.build(), new EventVisibility(rootOfN2, false, "n2").of(run.build()));
    Event.Builder pause =
        Event.of(EventKind.OPERATOR_ACTION).subject(OperatorAction.ROLLING_PAUSE.label());
    assertEquals(
        pause.build(), seen(Permissions.BuiltIn.PUBLIC, pause.actor("local user bob on n1")));
    assertNull(seen(Permissions.BuiltIn.READ_ONLY, pause.subject(OperatorAction.ACL.label())));
  }
}
