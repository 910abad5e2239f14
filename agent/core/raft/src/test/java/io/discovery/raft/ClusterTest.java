package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import io.discovery.raft.persistent.Member;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Random runs of whole clusters. Whatever faults the network, the disks and the processes have, the
 * safety properties hold; once the faults end, the cluster works again. A failure names its seed,
 * which replays the run.
 */
class ClusterTest {

  /** The simulator tests whole servers in longer runs. */
  private static final Seeds SEEDS = Seeds.of("raft", 300);

  private static final long MILLI = Cluster.MILLI;

  private int elections;
  private int committed;
  private int reads;
  private int changes;
  private int installed;
  private int torn;
  private long steps;

  @Test
  void aClusterIsSafeDuringFaultsAndRecoversAfterThem() {
    SEEDS.each(this::run);
    long runs = SEEDS.count();
    if (runs >= 100) {
      assertTrue(elections > 2 * runs, "elections: " + elections);
      assertTrue(committed > 30 * runs, "committed: " + committed);
      assertTrue(reads > 10 * runs, "reads: " + reads);
      assertTrue(changes > runs, "changes of members: " + changes);
      assertTrue(installed > runs / 2, "snapshots at followers: " + installed);
      assertTrue(torn > runs / 10, "cut tails: " + torn);
      assertTrue(steps > 1000L * runs, "steps: " + steps);
    }
  }

  private void run(long seed) {
    Cluster cluster = new Cluster(seed % 3 == 0 ? 5 : 3, seed);
    cluster.faults = Cluster.Faults.ALL;
    for (int i = 0; i < 120; i++) {
      injectFault(cluster);
      for (int j = cluster.random.nextInt(4); j > 0; j--) {
        Server any = any(cluster);
        if (any.up()) {
          cluster.propose(any);
          cluster.read(any(cluster));
        }
      }
      Server leader = cluster.leader();
      if (leader != null) {
        cluster.propose(leader);
        cluster.properties.leaderIsComplete(leader);
      }
      cluster.run(cluster.random.nextLong(60 * MILLI));
      if (i % 10 == 0) {
        cluster.properties.logsMatch(cluster.servers.values());
      }
    }
    recover(cluster);
  }

  private static Server any(Cluster cluster) {
    return cluster.server(cluster.random.nextInt(cluster.ids.size()));
  }

  private void injectFault(Cluster cluster) {
    Server some = any(cluster);
    UUID other = any(cluster).id;
    switch (cluster.random.nextInt(32)) {
      case 0 -> some.crash();
      case 1 -> {
        Server leader = cluster.leader();
        if (leader != null) {
          leader.crash();
        }
      }
      case 2, 3, 4, 5 -> cluster.servers.values().forEach(ClusterTest::startIfDown);
      case 6 -> cluster.isolate(some.id);
      case 7 -> cluster.cut(some.id, other);
      case 8, 9, 10 -> cluster.healNetwork();
      case 11 -> some.full = true;
      case 12, 13 -> some.full = false;
      case 14 -> some.stuck = true;
      case 15, 16 -> cluster.servers.values().forEach(Server::unstick);
      case 17 -> some.step(new Input.Transfer(other));
      case 18, 19 -> {
        if (some.crashTorn()) {
          torn++;
        }
      }
      case 20, 21, 22, 23 -> members(cluster, some);
      case 24 -> {
        if (cluster.chance(300)) {
          cluster.servers.values().forEach(Server::crash);
        }
      }
      case 25 -> some.features = 1;
      default -> {}
    }
  }

  private void members(Cluster cluster, Server some) {
    Server leader = cluster.leader();
    if (leader == null) {
      return;
    }
    List<Member> members = leader.status().configuration().members();
    MemberChange change =
        switch (cluster.random.nextInt(4)) {
          case 0 -> new MemberChange.Remove(some.id);
          case 1 -> new MemberChange.Promote(some.id);
          default -> {
            boolean capacity = members.size() < 6 && cluster.ids.size() < 9;
            UUID id = capacity && cluster.chance(500) ? cluster.join().id : some.id;
            yield new MemberChange.Add(id, "", cluster.chance(700));
          }
        };
    if (change instanceof MemberChange.Remove && members.size() <= 3) {
      return;
    }
    cluster.change(leader, change);
    changes++;
  }

  private static void startIfDown(Server server) {
    if (!server.up()) {
      server.start();
    }
  }

  /**
   * Liveness: the faults end, and within a minute all members have the same state and accept
   * writes.
   */
  private void recover(Cluster cluster) {
    cluster.faults = Cluster.Faults.NONE;
    cluster.healNetwork();
    for (Server each : cluster.servers.values()) {
      each.full = false;
      each.features = 1;
      each.unstick();
      if (each.isOutdated()) {
        each.crash();
      }
      startIfDown(each);
    }
    cluster.elect();
    cluster.run(1_500 * MILLI);
    Server leader = cluster.elect();
    long last = cluster.propose(leader);
    long read = cluster.read(leader);
    cluster.until(
        "all members have applied the write",
        () -> cluster.properties.contains(last) && hasConverged(cluster));
    cluster.until("the read is answered", () -> leader.reads.containsKey(read));
    cluster.properties.logsMatch(cluster.servers.values());
    for (Server each : members(cluster)) {
      assertEquals(leader.state(), each.state());
    }
    for (Server each : cluster.servers.values()) {
      reads += each.reads.size();
      installed += (int) each.installed;
    }
    elections += cluster.properties.elections();
    committed += cluster.properties.committed();
    steps += cluster.steps;
  }

  private static List<Server> members(Cluster cluster) {
    Server leader = cluster.leader();
    return leader == null
        ? List.of()
        : leader.status().configuration().members().stream()
            .map(member -> cluster.server(member.id()))
            .toList();
  }

  /**
   * Whether all members have applied the same entries, none is joining, and the feature level has
   * risen.
   */
  private static boolean hasConverged(Cluster cluster) {
    long highest = cluster.properties.committed();
    Server leader = cluster.leader();
    return leader != null
        && leader.status().configuration().featureLevel() == 1
        && leader.status().configuration().members().stream()
            .noneMatch(member -> member.suffrage() == Member.Suffrage.JOINING)
        && members(cluster).stream().allMatch(each -> each.applied == highest);
  }
}
