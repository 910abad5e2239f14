package io.discovery.datacenters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.backend.LargeCatalog;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.AuditLog;
import io.discovery.federation.Announcement;
import io.discovery.federation.Directory;
import io.discovery.federation.Reachability;
import io.discovery.rpc.PeerConnections;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server reports to its client agents while it starts. */
class ServerDatacentersTest {
  private static final AccessConfig ACCESS =
      new AccessConfig(
          true,
          Set.of(),
          false,
          List.of(),
          Set.of(),
          Set.of(),
          Set.of(),
          AccessConfig.MAX_STALE,
          new AccessConfig.Acl(false, true, false, false, "", Map.of(), false),
          null);

  @Test
  void storedDatacentersAreListedBeforeTheStart(@TempDir Path data) throws IOException {
    List<String> seeds = List.of("192.0.2.1:8300");
    var server = new Announcement.Server("p1", seeds.getFirst(), true);
    new DirectoryFile(data)
        .save(
            Directory.of("home", seeds)
                .learn("paris", new Announcement("", List.of(server), Map.of())));
    var settings =
        new ServerDatacenters.Settings(
            "home", "", "", seeds, null, List.of("consul"), "consul", Duration.ZERO, data);
    var access =
        new AccessControl(
            ACCESS,
            ManyRemoteSubscribersTest.WITHOUT_ACLS,
            new AgentTokens(ACCESS.acl(), data),
            new AuditLog(Scheduler.SYSTEM, null, data));
    var peers = new PeerConnections(Assertions::fail, "", Assertions::fail, null);

    try (var restarted =
        new ServerDatacenters(
            settings, Assertions::fail, Assertions::fail, peers, new LargeCatalog(), access)) {
      assertEquals(List.of("paris"), restarted.reach().stream().map(Reachability::name).toList());
    }
  }
}
