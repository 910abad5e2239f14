package io.discovery.gossip.simulation;

import static io.discovery.fixtures.Texts.assertContains;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.gossip.Member;
import io.discovery.gossip.Member.Status;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.Output;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.Changed;
import io.discovery.gossip.Settings;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import io.discovery.world.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the checker accepts the failure of a live member, in histories that few seeds produce. */
class PoolCheckerTest {
  private final World world = new World(1, new World.Observer() {});
  private final PoolChecker checker = new PoolChecker(world);
  private final Machine a = start("A");
  private final Machine b = start("B");
  private final Machine c = start("C");
  private Machine accused = start("D");

  @BeforeEach
  void allKnowTheAccused() {
    List.of(a, b, c).forEach(each -> report(each, Change.JOINED));
    run(100);
  }

  @Test
  void aSuspicionFromAPartitionMayEndInAFailureAfterIt() {
    report(b, Change.SUSPECTED);
    endPartition();
    run(15);
    assertFailureAccepted(a);
  }

  @Test
  void aSuspicionFromAfterAPartitionMayNot() {
    endPartition();
    run(5);
    report(b, Change.SUSPECTED);
    run(10);
    assertFailureRefused(a, "which answers");
  }

  @Test
  void aMemberThatAcceptsAnOldFailureMayPassItOnAfterTheAccuserHasTheRefutation() {
    report(b, Change.SUSPECTED);
    endPartition();
    run(15);
    report(a, Change.FAILED);
    report(b, Change.CLEARED);
    assertFailureAccepted(c);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.001})
  void anOldFailureMayBeInFlightWhenItsSenderReadsTheRefutation(double afterPause) {
    report(b, Change.SUSPECTED);
    world.pause(b, 20 * World.SECOND);
    run(20 + afterPause);
    for (Machine each : List.of(a, c)) {
      checker.sent(
          b, new Output.Packet(each.endpoint, false, List.of(new Message.Dead(1, "D", "B"))));
    }
    report(b, Change.CLEARED);
    assertFailureAccepted(a);
    report(a, Change.JOINED);
    run(2);
    assertFailureRefused(c, "which answers");
  }

  @Test
  void aPausedSuccessorMayFailByTheSuspicionOfItsPredecessor() {
    world.kill(accused);
    accused = start("D");
    run(2);
    world.pause(accused, 3 * World.SECOND);
    assertFailureAccepted(a);
    run(20);
    world.pause(accused, 3 * World.SECOND);
    assertFailureRefused(c, "after only");
  }

  @Test
  void aRestartedMemberMayFailUntilItsJoinArrives() {
    world.kill(accused);
    world.start(accused);
    run(0.001);
    assertFailureAccepted(a);
    run(2);
    assertFailureRefused(c, "which answers");
  }

  private Machine start(String name) {
    Machine machine =
        world.machine(endpoint ->
            Settings.lan(name, endpoint, Map.of(), 1, Keyring.NONE, MembershipPolicy.OPEN));
    checker.setOwner(machine);
    world.start(machine);
    return machine;
  }

  private void run(double seconds) {
    world.runUntil(world.now() + (long) (seconds * World.SECOND));
  }

  private void endPartition() {
    checker.changedAt = world.now();
  }

  private void report(Machine at, Change change) {
    Member self = requireNonNull(requireNonNull(accused.core).member(accused.name()));
    Status status = change == Change.FAILED ? Status.FAILED : Status.ALIVE;
    boolean suspected = change == Change.SUSPECTED;
    Member seen =
        new Member(self.name(), self.endpoint(), self.tags(), status, suspected, self.versions());
    checker.reported(at, new Changed(change, seen));
  }

  private void assertFailureAccepted(Machine at) {
    assertDoesNotThrow(() -> report(at, Change.FAILED));
  }

  private void assertFailureRefused(Machine at, String why) {
    Violation violation = assertThrows(Violation.class, () -> report(at, Change.FAILED));
    assertContains(violation.getMessage(), why);
  }
}
