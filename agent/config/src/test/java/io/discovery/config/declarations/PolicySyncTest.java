package io.discovery.config.declarations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.Versioned;
import io.discovery.config.keys.PolicyFiles;
import io.discovery.rpc.wire.Applied;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Declarations of a server, with the real state machine and without threads. */
class PolicySyncTest implements CatalogAccess {
  private final Deque<Runnable> soon = new ArrayDeque<>();
  private final Deque<Runnable> later = new ArrayDeque<>();
  private final PolicySync sync = start(/* server= */ true);
  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.ACCESS_CONTROL);
  private Runnable aclsChanged = () -> {};
  private boolean hasLeader = true;
  private int submitted;

  private PolicySync start(boolean server) {
    return new PolicySync(this, "a", server, new DeclarationSync.Executors(soon::add, later::add));
  }

  @Override
  public PublishedState published() {
    return new PublishedState(state, 1, "127.0.0.1:8300");
  }

  @Override
  public CompletionStage<Applied> submit(Command command) {
    submitted++;
    if (!hasLeader) {
      return CompletableFuture.failedFuture(
          new CommandFailure(CommandFailure.Kind.NO_LEADER, "no leader"));
    }
    ApplyResult applied = Apply.apply(state, state.index() + 1, 0, command);
    state = applied.next();
    aclsChanged.run();
    return CompletableFuture.completedFuture(new Applied(state.index(), applied.result()));
  }

  @Override
  public CatalogAccess.Watch watch(Topic topic, long index, Runnable wake) {
    aclsChanged = wake;
    return () -> {};
  }

  private static AclPolicy policy(String name, String file) {
    return AclPolicy.ofFile(name, "", "", List.of(), CertificateSelector.NONE, file);
  }

  private static PolicyFiles.Declared files(String name) {
    return new PolicyFiles.Declared(List.of(policy(name, "/d/" + name)), Set.of());
  }

  private void assertInEffect(String... names) {
    while (!soon.isEmpty()) {
      soon.remove().run();
    }
    assertEquals(
        List.of(names),
        state.acl().policies().values().stream()
            .map(Versioned::value)
            .filter(AclPolicy::isFromFile)
            .map(AclPolicy::name)
            .toList());
  }

  @Test
  void aServerDeclaresEachChangeOnceAfterItHasCaughtUp() {
    sync.use(files("web"));
    assertInEffect();
    sync.caughtUp();
    sync.use(files("db"));
    assertInEffect("db");
    sync.use(files("db"));
    sync.use(new PolicyFiles.Declared(List.of(), Set.of()));
    assertInEffect();
    assertEquals(3, submitted);
  }

  @Test
  void clientAgentsAndServersWithoutPoliciesWriteNothing() {
    sync.caughtUp();
    sync.use(new PolicyFiles.Declared(List.of(), Set.of("/d/service.json")));
    PolicySync client = start(/* server= */ false);
    client.caughtUp();
    client.use(files("web"));
    assertEquals(0, submitted);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/d/web", "/d"})
  void aRestartWithABrokenFileOrDirectoryChangesNothing(String broken) {
    var _ = submit(new Command.DeclarePolicies("a", files("web").policies(), List.of()));
    sync.caughtUp();
    assertInEffect("web");
    sync.use(new PolicyFiles.Declared(List.of(), Set.of(broken)));
    assertInEffect("web");
    sync.use(new PolicyFiles.Declared(List.of(), Set.of()));
    assertInEffect();
  }

  @Test
  void aDeclarationWaitsForALeader() {
    hasLeader = false;
    sync.caughtUp();
    sync.use(files("web"));
    assertInEffect();
    hasLeader = true;
    later.remove().run();
    assertInEffect("web");
    assertTrue(later.isEmpty());
  }

  @Test
  void aDeclarationThatTheCatalogLostIsRepeated() {
    sync.caughtUp();
    sync.use(files("web"));
    assertInEffect("web");
    var _ = submit(new Command.DeclarePolicies("a", List.of(), List.of()));
    assertInEffect("web");
  }

  @Test
  void aRefusedDeclarationIsNotRepeated() {
    sync.caughtUp();
    sync.use(new PolicyFiles.Declared(List.of(policy("web", "")), Set.of()));
    assertInEffect();
    assertEquals(1, submitted);
    assertTrue(later.isEmpty());
  }
}
