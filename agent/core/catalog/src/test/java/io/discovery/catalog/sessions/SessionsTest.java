package io.discovery.catalog.sessions;

import static io.discovery.catalog.History.acquire;
import static io.discovery.catalog.History.check;
import static io.discovery.catalog.History.node;
import static io.discovery.catalog.History.register;
import static io.discovery.catalog.History.session;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Topic;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How sessions begin and end. */
class SessionsTest {
  private static final Service WEB = Service.of("web-1", "web", 80);
  private final History history = new History();

  @BeforeEach
  void aNodeWithChecks() {
    history.apply(
        register(
            "n1",
            WEB,
            check("alive", "", CheckStatus.PASSING),
            check("own", "web-1", CheckStatus.WARNING)));
  }

  private void status(String check, String serviceId, CheckStatus status) {
    history.apply(
        new Command.Register(
            node("n1", "127.0.0.1"), true, List.of(), List.of(check(check, serviceId, status))));
  }

  private boolean exists(String id) {
    return history.now().sessions().get(id).isPresent();
  }

  private String refusal(Command command) {
    Sessions before = history.now().sessions();
    ApplyResult applied = history.apply(command);
    assertSame(before, history.now().sessions());
    assertEquals(Set.of(), applied.changed());
    return assertInstanceOf(Command.Result.Refused.class, applied.result()).why();
  }

  private static Command create(Session session) {
    return new Command.SessionCreate(session);
  }

  @Test
  void aSessionExistsFromItsCreationToItsDestruction() {
    ApplyResult created = history.apply(create(session("s", "n1", "alive")));
    assertInstanceOf(Command.Result.Done.class, created.result());
    assertEquals(
        Set.of(new Topic.AllSessions(), new Topic.SessionsOf("N1"), new Topic.OfSession("s")),
        created.changed());
    assertEquals(
        List.of("s"),
        history.now().sessions().onNode("N1").stream().map(s -> s.value().id()).toList());
    ApplyResult destroyed = history.apply(new Command.SessionDestroy("s"));
    assertInstanceOf(Command.Result.Done.class, destroyed.result());
    assertEquals(created.changed(), destroyed.changed());
    assertFalse(exists("s"));
    assertEquals(List.of(), history.now().sessions().onNode("n1"));
  }

  @Test
  void destroyingAnUnknownSessionSucceedsAndChangesNothing() {
    Sessions before = history.now().sessions();
    ApplyResult applied = history.apply(new Command.SessionDestroy("s"));
    assertInstanceOf(Command.Result.Done.class, applied.result());
    assertSame(before, history.now().sessions());
  }

  @Test
  void aSessionNeedsARegisteredNode() {
    String why = refusal(create(session("s", "n9")));
    assertTrue(why.startsWith("Missing node registration"), why);
    assertContains(why, "\"n9\"");
  }

  @Test
  void aSessionNeedsExistingChecksThatAreNotCritical() {
    String missing = refusal(create(session("s", "n1", "alive", "none")));
    assertTrue(missing.startsWith("Missing check 'none' registration"), missing);
    status("alive", "", CheckStatus.CRITICAL);
    String critical = refusal(create(session("s", "n1", "alive")));
    assertTrue(critical.startsWith("Check 'alive' is in critical state"), critical);
    history.apply(create(session("s", "n1", "own")));
    assertTrue(exists("s"));
  }

  @Test
  void aSessionIdThatIsInUseIsRefused() {
    history.apply(create(session("s", "n1")));
    assertTrue(refusal(create(session("s", "n1"))).contains("in use"));
  }

  @Test
  void theNumberOfSessionsIsBounded() {
    for (int i = 0; i < Sessions.MAX_SESSIONS; i++) {
      history.apply(create(session("s" + i, "n1")));
    }
    String why = refusal(create(session("one more", "n1")));
    assertContains(why, "too many sessions: " + Sessions.MAX_SESSIONS);
    history.apply(new Command.SessionDestroy("s7"));
    history.apply(create(session("one more", "n1")));
    assertTrue(exists("one more"));
  }

  @Test
  void aSessionEndsWithItsNode() {
    history.apply(create(session("s", "n1")));
    ApplyResult applied = history.apply(new Command.DeregisterNode("N1"));
    assertFalse(exists("s"));
    assertTrue(applied.changed().contains(new Topic.OfSession("s")));
  }

  @Test
  void aSessionEndsWhenOneOfItsChecksBecomesCritical() {
    history.apply(create(session("bound", "n1", "alive")));
    history.apply(create(session("free", "n1")));
    history.apply(create(session("other", "n1", "own")));
    status("alive", "", CheckStatus.WARNING);
    assertTrue(exists("bound"));
    status("alive", "", CheckStatus.CRITICAL);
    assertFalse(exists("bound"));
    assertTrue(exists("free"));
    assertTrue(exists("other"));
  }

  @Test
  void aSessionEndsWhenOneOfItsChecksIsRemoved() {
    history.apply(create(session("s", "n1", "alive")));
    history.apply(new Command.DeregisterCheck("n1", "own"));
    assertTrue(exists("s"));
    history.apply(new Command.DeregisterCheck("n1", "alive"));
    assertFalse(exists("s"));
  }

  @Test
  void aSessionEndsWhenTheServiceOfOneOfItsChecksIsRemoved() {
    history.apply(create(session("s", "n1", "own")));
    history.apply(new Command.DeregisterService("n1", "web-1"));
    assertFalse(exists("s"));
  }

  @Test
  void changesOfOtherNodesDoNotEndASession() {
    history.apply(register("n2", WEB, check("alive", "", CheckStatus.PASSING)));
    history.apply(create(session("s", "n1", "alive")));
    history.apply(new Command.DeregisterNode("n2"));
    assertTrue(exists("s"));
  }

  @Test
  void anExpiryHasNoEffectInALaterTerm() {
    history.led();
    long before = history.now().termStart();
    history.apply(create(session("s", "n1")));
    long created = history.now().index();
    history.led();
    ApplyResult late = history.apply(new Command.SessionExpire("s", created, before));
    assertInstanceOf(Command.Result.Conflict.class, late.result());
    assertTrue(exists("s"));
    history.apply(new Command.SessionExpire("s", created, history.now().termStart()));
    assertFalse(exists("s"));
  }

  @Test
  void theKeysOfAnEndedSessionAreReleasedOrDeleted() {
    history.apply(create(session("s", "n1")));
    Session deleting = session("d", "n1");
    history.apply(
        create(
            new Session(
                "d",
                deleting.name(),
                "n1",
                List.of(),
                List.of(),
                List.of(),
                Duration.ZERO,
                Session.Behavior.DELETE,
                "",
                Duration.ZERO)));
    history.apply(acquire("kept", "s"));
    history.apply(acquire("gone", "d"));
    history.apply(acquire("gone too", "d"));
    ApplyResult applied = history.apply(new Command.DeregisterNode("n1"));
    Versioned<KvEntry> kept = history.now().kv().get("kept").orElseThrow();
    assertEquals("", kept.value().session());
    assertEquals(1, kept.value().lockIndex());
    assertEquals(history.now().index(), kept.modifyIndex());
    assertTrue(history.now().kv().get("gone").isEmpty());
    assertTrue(
        applied
            .changed()
            .containsAll(
                Set.of(new Topic.Key("kept"), new Topic.Key("gone"), new Topic.Key("gone too"))));
  }
}
