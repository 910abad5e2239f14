package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Identity;
import io.discovery.backend.access.AccessMode;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.forwarding.AccessCodec;
import io.discovery.backend.forwarding.AgentAccess;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.rpc.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new server learns the access mode of its cluster before it has the log. */
class JoinedModeTest {
  /** The answer of the last version without access control. */
  private static final Reply OLDER =
      Reply.refused(RefusalCode.UNKNOWN_METHOD, "a call of unknown method 12");

  @TempDir Path root;

  @Test
  void onlyAnOlderOrPermissiveServerMakesANewServerPermissive() throws IOException {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      Fleet.Server empty = fleet.start(0);
      assertFalse(enforcesAfter(OLDER, empty));
      assertFalse(enforcesAfter(mode(false), empty));
      assertTrue(enforcesAfter(mode(true), empty));
      assertTrue(enforcesAfter(Reply.of(Reply.Status.REFUSED, "Permission denied"), empty));
      assertTrue(enforcesAfter(Reply.of(Reply.Status.NOT_LEADER, "No cluster leader"), empty));
    }
  }

  @Test
  void theLogHasPriority() throws IOException {
    try (Fleet fleet = new Fleet(root, 1, 1)) {
      Fleet.Server server = fleet.start(0);
      // A write may be applied before the leader has raised the level of a new cluster.
      fleet.await(
          "a feature level", () -> server.catalog.published().snapshot().featureLevel() > 0);
      assertTrue(enforcesAfter(OLDER, server));
    }
  }

  private static Reply mode(boolean enforcing) {
    AgentAccess access =
        new AgentAccess(1, Fleet.ACCESS.settings(enforcing), Identity.TRUSTED, Identity.UNKNOWN);
    return new Reply(Reply.Status.DONE, AccessCodec.encode(access));
  }

  private boolean enforcesAfter(Reply reply, Fleet.Server server) throws IOException {
    Path data = Files.createTempDirectory(root, "data");
    AccessMode mode = new AccessMode(null, data);
    // The mode is stored by another thread, which must not write while JUnit cleans up.
    Files.delete(data.resolve("access-mode"));
    Files.delete(data);
    new ServerIdentities(
            server.catalog, "dc1", Fleet.ACCESS, mode, new AgentTokens(Fleet.ACCESS.acl(), data))
        .learnMode(_ -> CompletableFuture.completedStage(reply));
    return mode.isEnforcing();
  }
}
