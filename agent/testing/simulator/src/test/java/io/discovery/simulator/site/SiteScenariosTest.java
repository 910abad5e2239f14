package io.discovery.simulator.site;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.Registry;
import io.discovery.history.promises.Facts;
import io.discovery.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Combinations of faults in which random runs have found bugs. The same rules are checked. */
@Tag("extended")
@ExtendWith(OnSimulatedHosts.class)
@SuppressWarnings("NullAway.Init") // the extension creates another instance
class SiteScenariosTest {
  private Path directory;
  private Site site;

  @BeforeEach
  void startThreeServersWithAcls(@TempDir Path temporary) {
    directory = temporary;
    site = start(3, /* acls= */ true);
  }

  private Site start(int servers, boolean acls) {
    Site started =
        new Site(new World(1, false), directory.resolve(servers + "-" + acls), servers, 3, acls);
    started.facts.condition(Facts.Condition.DISTURBED, true);
    started.run(80);
    return started;
  }

  @Test
  void namesStayWhileRebuiltServersLackTheTokensOfAgents() {
    site.rebuild();
    site.withholdAgentTokens(45);
    site.run(90);
  }

  @Test
  void namesStayWhileRebuiltServersDoNotKnowTheVersionOfOne() {
    site.rebuild();
    site.inject(site.servers.subList(1, 2), Host.Fault.PARTITIONED, 80);
    while (site.servers.stream()
        .anyMatch(it -> it.agent == null || it.agent.catalog().log() == null)) {
      site.world.runUntil(site.world.now() + Site.MILLI);
    }
    site.inject(site.servers.subList(2, 3), Host.Fault.PARTITIONED, 100);
    site.run(90);
  }

  @Test
  void anAgentRegistersAgainAfterARevertThatAlsoChangesItsPermissions() {
    Host client = site.clients.getLast();
    Runnable revert = site.backUp();
    site.toggle(client.instances.getFirst());
    site.run(20);
    site.inject(List.of(client), Host.Fault.AGENT_TOKEN_REVOKED, 10);
    site.run(10);
    revert.run();
    site.run(170);
  }

  @Test
  void anAgentThatMissesTheOutageNoticesARevertThatReachesTheSameIndexes() {
    List<Runnable> reverts = site.servers.stream().map(_ -> site.backUp(() -> 1)).toList();
    for (int i = 0; i < reverts.size(); i++) {
      // Each history has an election, and the failure of another instance.
      ServiceInstance failing = site.servers.get(i).instances.getFirst();
      site.toggle(failing);
      site.inject(site.clients, Host.Fault.PAUSED, 9);
      reverts.get(i).run();
      site.run(40);
      site.toggle(failing);
    }
  }

  @Test
  void aClientAgentReportsItsLastRunAgainAfterARevert() {
    Runnable revert = site.backUp();
    site.head = new Puppet.Commit("second", Puppet.Effect.NONE);
    var _ = site.clients.getLast().puppet.start(Puppet.Mode.WHOLE);
    site.run(120);
    revert.run();
    site.run(90);
    var fleet = site.clients.getLast().request("GET", "/v1/fleet/puppet");
    site.run(1);
    assertContains(fleet.join().text(), "client6\",\"Version\":\"second");
  }

  @Test
  void anInstanceThatDiedWithItsAgentLeavesOnceTheAgentHasItsTokenAgain() {
    Host client = site.clients.getLast();
    site.inject(List.of(client), Host.Fault.AGENT_KILLED, 130);
    site.toggle(client.instances.getFirst());
    site.run(120);
    site.withholdAgentTokens(20);
    site.run(160);
  }

  @Test
  void aCopyThatRevokedTokensHaveEmptiedIsNotKeptAfterARebuild() {
    site.inject(site.clients, Host.Fault.AGENT_TOKEN_REVOKED, 40);
    site.inject(site.clients, Host.Fault.DNS_TOKEN_REVOKED, 40);
    site.run(40);
    site.rebuild();
    site.run(70);
  }

  @Test
  void heartbeatsFromDuringAPauseDoNotMakeAReplicaYounger() {
    List<Host> follower =
        site.servers.stream().filter(it -> it.agent != site.leader()).limit(1).toList();
    site.inject(follower, Host.Fault.PAUSED, 90);
    site.run(2);
    site.inject(follower, Host.Fault.PARTITIONED, 120);
    site.toggle(site.clients.getLast().web());
    site.run(120);
  }

  @Test
  void aLeaderThatResumesCountsItsAgeFromBeforeThePause() {
    AgentProcess leader = Objects.requireNonNull(site.leader());
    site.inject(List.of(leader.process.host), Host.Fault.PAUSED, 30);
    site.inject(List.of(leader.process.host), Host.Fault.PARTITIONED, 60);
    site.run(40);
    assertTrue(leader.catalog().lastContactMillis() >= 39_000);
  }

  @Test
  void noPollStaysAtAServerThatWasTheOnlyOneToTakeIt() {
    Host apart = site.servers.getFirst();
    List<Host> restarted = site.servers.subList(1, 3);
    restarted.forEach(each -> site.cut(apart, each, 100));
    site.cut(restarted.getFirst(), restarted.getLast(), 20);
    site.inject(restarted, Host.Fault.AGENT_KILLED, 1);
    site.run(40);
    site.toggle(site.instances.getLast());
    site.run(50);
  }

  @Test
  void machinesLeaveThatHangBeforeTheGossipOfRebuiltServersHasReachedThem() {
    site.inject(site.hosts, Host.Fault.GOSSIP_BLOCKED, 60);
    site.rebuild();
    while (site.leader() == null) {
      site.run(1);
    }
    site.run(10);
    site.inject(List.of(site.servers.getLast(), site.clients.getLast()), Host.Fault.PAUSED, 200);
    site.run(340);
  }

  @Test
  void aRestartedServerWithoutALeaderBringsBackNoRevokedToken() {
    Host behind = site.servers.getFirst();
    for (int i = 0; i < 30; i++) {
      // Enough entries for a snapshot, which a server applies without a leader.
      site.instances.forEach(site::toggle);
      site.run(6);
    }
    site.inject(List.of(behind), Host.Fault.POWERED_OFF, 60);
    site.inject(site.clients, Host.Fault.AGENT_TOKEN_REVOKED, 45);
    site.inject(site.clients, Host.Fault.DNS_TOKEN_REVOKED, 45);
    site.run(40);
    site.inject(site.servers.subList(1, 3), Host.Fault.POWERED_OFF, 100);
    site.run(100);
  }

  @Test
  void aServerThatOnlyGetsHeartbeatsAfterAnOutageKnowsThatItIsBehind() {
    Host leader = Objects.requireNonNull(site.leader()).process.host;
    Host behind = follower();
    site.cut(leader, behind, 220);
    for (int i = 0; i < 30; i++) {
      // Enough entries that it needs a snapshot, which the leader cannot read.
      site.instances.forEach(site::toggle);
      site.run(6);
    }
    site.toggle(site.instances.getLast());
    site.run(38);
    site.inject(List.of(leader, behind), Host.Fault.DISK_HANGS, 60);
    site.run(60);
  }

  @Test
  void agentsPauseBetweenRequestsToASingleServerWhoseDiskHangs() {
    Site small = start(1, /* acls= */ false);
    small.inject(small.servers, Host.Fault.DISK_HANGS, 95);
    small.rebuild();
    small.run(120);
  }

  @Test
  void aPausedLeaderKnowsTheAgeOfItsReplica() {
    Host leader = Objects.requireNonNull(site.leader()).process.host;
    site.inject(List.of(leader), Host.Fault.PAUSED, 50);
    site.inject(List.of(leader), Host.Fault.PARTITIONED, 80);
    site.toggle(site.instances.getLast());
    site.run(80);
  }

  @Test
  void agentsLeaveARebuiltServerThatDoesNotCatchUp() {
    site.toggle(site.instances.getLast());
    for (Host slow : site.servers) {
      site.inject(List.of(slow), Host.Fault.DISK_HANGS, 70);
      site.rebuild();
      site.run(100);
    }
  }

  @Test
  void serversThatAreDownAreNoStallingConnections() {
    site.inject(site.servers.subList(0, 2), Host.Fault.POWERED_OFF, 100);
    site.run(100);

    assertFalse(site.counts.containsKey("STALLING"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void rebuiltServersDenyNoNameWhileItsAgentsRegisterAgain(int servers) {
    Site rebuilt = start(servers, /* acls= */ false);
    rebuilt.counts.clear();
    rebuilt.rebuild();
    while (rebuilt.leader() == null) {
      rebuilt.inject(rebuilt.clients.subList(1, 3), Host.Fault.PAUSED, 8);
      rebuilt.run(1);
    }
    if (servers == 1) {
      // Until the first agent has joined and calls, it looks like a new server.
      while (Objects.requireNonNull(rebuilt.leader())
              .catalog()
              .published()
              .snapshot()
              .registry()
              .nodes()
              .size()
          < 2) {
        rebuilt.run(1);
      }
      rebuilt.run(3);
      rebuilt.counts.clear();
    }
    rebuilt.run(60);
    // A known failure: a single server denies names while late agents join it again.
    assertEquals(servers == 1, rebuilt.counts.containsKey("NXDOMAIN"));

    rebuilt.instances.forEach(rebuilt::toggle);
    rebuilt.counts.clear();
    rebuilt.run(20);
    assertTrue(rebuilt.counts.containsKey("NXDOMAIN"));
    assertFalse(rebuilt.counts.containsKey("SERVFAIL"));
  }

  @Test
  void anInstanceLeavesAndReturnsWhileAllAgentTokensAreRevoked() {
    site.inject(site.clients, Host.Fault.AGENT_TOKEN_REVOKED, 200);
    site.run(10);
    for (int i = 0; i < 2; i++) {
      site.toggle(site.instances.getLast());
      site.run(60);
      Registry shown =
          Objects.requireNonNull(site.leader()).catalog().published().snapshot().registry();
      site.instances.forEach(it -> assertEquals(it.works(), it.isListed(shown), it::toString));
    }
  }

  @Test
  void aNewCopyIsAsOldAsTheLaggingServerThatHasSentIt() {
    Host slow = site.servers.getFirst();
    site.inject(List.of(slow), Host.Fault.DISK_HANGS, 150);
    site.toggle(site.instances.getLast());
    site.run(70);
    site.inject(site.servers.subList(1, 3), Host.Fault.AGENT_KILLED, 60);
    site.inject(site.clients.subList(0, 1), Host.Fault.AGENT_KILLED, 1);
    site.run(40);
  }

  @Test
  void aFollowerWhoseClockIsAheadKeepsASilence() {
    var _ = follower().request("PUT", "/v1/notify/silence/service/web?reason=work");
    site.run(5);
    site.toggle(site.clients.getLast().web());
    follower().clockOffsetMillis = Duration.ofDays(1).toMillis();
    site.run(400);
    assertFalse(site.counts.containsKey("mail"));
  }

  private Host follower() {
    Host leader = Objects.requireNonNull(site.leader()).process.host;
    return site.servers.get((site.servers.indexOf(leader) + 1) % 3);
  }
}
