package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Permissions;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.federation.source.Source;
import io.discovery.federation.source.SourceChoice;
import io.discovery.localstate.LocalView;
import io.discovery.runtime.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** DNS of an agent that has started without servers, from a file as it is really stored. */
class StoredAnswersTest {
  private static final Topic.OfService WEB = new Topic.OfService("web");
  private static final Service SERVICE = Service.of("web", "web", 80);
  private static final long HOUR = 3_600_000;

  private boolean leader;
  private Permissions permissions = Permissions.BuiltIn.ALL;
  private long confirmed = System.currentTimeMillis() - HOUR;
  private LocalView local = new LocalView(new TreeMap<>(), new TreeMap<>());
  private StoredAnswers stored = on("self");

  private StoredAnswers on(String node) {
    CatalogAccess servers =
        new CatalogAccess() {
          @Override
          public PublishedState published() {
            return new PublishedState(Snapshot.EMPTY, 0, leader ? "192.0.2.8:8300" : "");
          }

          @Override
          public CompletionStage<CatalogAccess.Applied> submit(Command command) {
            return CompletableFuture.failedFuture(CommandFailure.noLeader());
          }

          @Override
          public CatalogAccess.Watch watch(Topic topic, long index, Runnable wake) {
            return () -> {};
          }
        };
    return new StoredAnswers(
        Scheduler.SYSTEM,
        Runnable::run,
        new SourceChoice(0, Source.COPY, Duration.ofHours(2)),
        new StoredAnswers.Host(
            servers, this::lastKnown, Node.ofAgent(node, "", "192.0.2.9"), () -> local, Set.of()));
  }

  private LastKnown lastKnown() {
    try {
      return DnsCacheFile.decode(new ByteArrayInputStream(file())).lastKnown();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Check check(CheckStatus status) {
    return new Check("c", "c", status, "", "output", "web", "web", List.of(), "tcp", 0);
  }

  private byte[] file() throws IOException {
    Snapshot state = Snapshot.EMPTY;
    for (String name : List.of("up", "down")) {
      Check check = check(name.equals("up") ? CheckStatus.PASSING : CheckStatus.CRITICAL);
      state =
          Apply.apply(
                  state,
                  state.index() + 1,
                  0,
                  new Command.Register(
                      Node.ofAgent(name, "", "192.0.2.1"), false, List.of(SERVICE), List.of(check)))
              .next();
    }
    return new DnsCacheFile("home", confirmed, permissions, Map.of(WEB, TopicView.of(state, WEB)))
        .encode();
  }

  private boolean answers(Topic.Subscribable topic) {
    return !stored
        .unlessFetched(topic, CompletableFuture.failedFuture(CommandFailure.noLeader()))
        .toCompletableFuture()
        .isCompletedExceptionally();
  }

  private List<String> healthy() {
    return Objects.requireNonNull(stored.view(WEB)).registry().instances("web").stream()
        .filter(it -> it.status() == CheckStatus.PASSING)
        .map(it -> it.node().value().name())
        .toList();
  }

  private void runOwn(CheckStatus status) {
    local =
        new LocalView(
            new TreeMap<>(Map.of("web", SERVICE)), new TreeMap<>(Map.of("c", check(status))));
  }

  @Test
  void storedInstancesAndTheirNodesAreAnsweredUntilThereIsALeader() {
    assertNull(stored.view(WEB), "the servers are asked first");
    assertTrue(answers(WEB));
    assertEquals(List.of("up"), healthy());
    assertTrue(answers(new Topic.OfNode("up")));
    assertFalse(answers(new Topic.OfService("other")), "it may exist");
    leader = true;
    assertNull(stored.view(WEB));
    assertFalse(answers(WEB));
  }

  @Test
  void theOwnInstanceFollowsItsChecks() {
    runOwn(CheckStatus.PASSING);
    assertTrue(answers(WEB));
    assertEquals(List.of("self", "up"), healthy());
    runOwn(CheckStatus.CRITICAL);
    assertEquals(List.of("up"), healthy());
  }

  @Test
  void theStoredPermissionsAlsoHideTheOwnInstance() {
    permissions = Permissions.BuiltIn.NONE;
    runOwn(CheckStatus.PASSING);
    assertFalse(answers(WEB));
    assertFalse(answers(new Topic.OfNode("self")));
  }

  @Test
  void dataBeyondMaxStaleIsNotAnswered() {
    confirmed -= 2 * HOUR;
    assertFalse(answers(WEB));
  }

  @Test
  void aCutOrDamagedFileIsRefused() throws IOException {
    byte[] whole = file();
    for (int length = 0; length < whole.length; length++) {
      InputStream cut = new ByteArrayInputStream(whole, 0, length);
      assertThrows(IOException.class, () -> DnsCacheFile.decode(cut));
    }
    whole[whole.length / 2] ^= 1;
    assertThrows(IOException.class, () -> DnsCacheFile.decode(new ByteArrayInputStream(whole)));
  }

  @Test
  void aRemovedOrFailedOwnInstanceIsNeitherAnsweredNorDenied() {
    stored = on("up");
    assertFalse(answers(WEB));
    runOwn(CheckStatus.CRITICAL);
    assertFalse(answers(WEB));
  }
}
