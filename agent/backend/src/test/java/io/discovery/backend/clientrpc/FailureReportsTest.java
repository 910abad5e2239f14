package io.discovery.backend.clientrpc;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.catalog.registry.CheckStatus.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.acl.Caller;
import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.rpc.PeerIdentity;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What counts of a denied registration of the node web1, whose check has a warning. */
class FailureReportsTest {
  private static final UUID ID = new UUID(1, 1);
  private static final Node NODE = Node.ofAgent("web1", ID.toString(), "192.0.2.1");
  private static final Caller ITS_MACHINE = new Caller.Host("192.0.2.1", true);
  private static final Snapshot STATE =
      Samples.after(
          Snapshot.EMPTY,
          new Command.Register(
              NODE, false, List.of(), List.of(check("disk", WARNING), Samples.alive())));

  private static Check check(String id, CheckStatus status) {
    return Samples.check(id, "", "tcp", status);
  }

  private static @Nullable Command accepted(Caller caller, UUID id, Check... checks) {
    Node moved = Node.ofAgent("web1", id.toString(), "192.0.2.9");
    return FailureReports.in(
        new Command.Register(moved, false, List.of(Samples.service("new")), List.of(checks)),
        new PeerIdentity(id, null, "home", "web1", true, caller),
        STATE);
  }

  @Test
  void onlyTheWorseResultOfARegisteredCheckCounts() {
    Check redefined = Samples.check("disk", "new", "http", PASSING).withResult(CRITICAL, "full");
    assertEquals(
        new Command.Register(
            NODE, true, List.of(), List.of(check("disk", PASSING).withResult(CRITICAL, "full"))),
        accepted(ITS_MACHINE, ID, redefined, check("unknown", CRITICAL)));
    assertNull(accepted(ITS_MACHINE, ID, check("disk", PASSING)));
    assertNull(accepted(ITS_MACHINE, ID, check("disk", WARNING)));
    assertNull(accepted(ITS_MACHINE, ID, check(Check.SERF_HEALTH, CRITICAL)));
  }

  @Test
  void nobodyElseCanFailTheCheck_evenWithTheNameAndIdOfTheNode() {
    for (Caller other :
        List.of(
            new Caller.Host("192.0.2.9", true),
            new Caller.Host("192.0.2.1", false),
            new Caller.LocalUser("nobody", false),
            new Caller.Certificate("db1", "", "", "192.0.2.9"))) {
      assertNull(accepted(other, ID, check("disk", CRITICAL)));
    }
    assertNull(accepted(ITS_MACHINE, new UUID(2, 2), check("disk", CRITICAL)));
  }
}
