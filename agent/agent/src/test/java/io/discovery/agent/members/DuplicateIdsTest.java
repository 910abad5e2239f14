package io.discovery.agent.members;

import static io.discovery.agent.members.DuplicateIds.GRACE_NANOS;
import static io.discovery.agent.members.DuplicateIds.NEVER;
import static io.discovery.agent.members.DuplicateIds.REPEAT_NANOS;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.ProtocolVersions;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When members that share a node id are reported. */
class DuplicateIdsTest {
  private static final DuplicateIds.Output QUIET = new DuplicateIds.Output(List.of(), NEVER);

  private final DuplicateIds server = new DuplicateIds("own", true);
  private final Member first = alive("a", 1, "x");

  private static Member alive(String name, int host, String id) {
    return member(name, host, id, Member.Status.ALIVE, false);
  }

  private static Member member(
      String name, int host, String id, Member.Status status, boolean suspected) {
    Endpoint endpoint = new Endpoint(InetAddress.ofLiteral("192.0.2." + host), 8301);
    ProtocolVersions versions = new ProtocolVersions(1, 5, 2, 2, 5, 5);
    return new Member(name, endpoint, Map.of(Member.ID, id), status, suspected, versions);
  }

  @Test
  void aSharedIdIsReportedAfterAWhileAndThenAtIntervals() {
    List<Member> members = List.of(first, alive("b", 2, "x"), alive("c", 3, "y"));
    assertEquals(new DuplicateIds.Output(List.of(), GRACE_NANOS), server.step(0, members));
    String warning = server.step(GRACE_NANOS, members).warnings().getFirst();
    assertContains(warning, "a@192.0.2.1:8301,b@192.0.2.2:8301");
    long again = GRACE_NANOS + REPEAT_NANOS;
    assertEquals(new DuplicateIds.Output(List.of(), again), server.step(again - 1, members));
    assertEquals(List.of(warning), server.step(again, members).warnings());
  }

  @Test
  void aRenamedMachineIsNotReported() {
    assertEquals(QUIET, server.step(0, List.of(first, alive("b", 1, "x"))));
    assertEquals(GRACE_NANOS, server.step(0, List.of(first, alive("b", 2, "x"))).wakeAt());
    Member suspected = member("b", 2, "x", Member.Status.ALIVE, true);
    assertEquals(QUIET, server.step(GRACE_NANOS, List.of(first, suspected)));
    Member failed = member("b", 2, "x", Member.Status.FAILED, false);
    assertEquals(QUIET, server.step(GRACE_NANOS, List.of(first, failed)));
  }

  @Test
  void membersWithoutAnIdAndTheIdsOfOtherClientsAreNotReported() {
    assertEquals(QUIET, server.step(0, List.of(alive("a", 1, ""), alive("b", 2, ""))));
    assertEquals(QUIET, new DuplicateIds("own", false).step(0, List.of(first, alive("b", 2, "x"))));
  }
}
