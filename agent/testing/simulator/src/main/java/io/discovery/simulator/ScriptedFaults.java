package io.discovery.simulator;

import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sequences of faults that are dangerous in this order. Each one exposes a bug that systems of this
 * kind have had. Independent random faults would seldom form such a sequence.
 */
final class ScriptedFaults {
  private static final long MILLI = 1_000_000L;

  /** An election timeout. */
  private static final long ELECTION = Cluster.TIMING.electionNanos();

  /**
   * More entries than a leader keeps for slow followers, so that a follower that was disconnected
   * needs a snapshot.
   */
  private static final int MANY_WRITES = 70;

  enum Script {
    ISOLATED_LEADER,
    PAUSED_LEADER,
    FORGOTTEN_LEADER,
    DIVERGING_LOG,
    SLOW_FOLLOWER,
    LEADERSHIP_TRANSFER,
    SUCCESSIVE_LEADERS,
    RESTARTED_FOLLOWERS,
    ISOLATED_REMOVAL,
    BLOCKED_DISK,
    REMOVED_SUCCESSOR,
    LOST_PROMOTION,
    TORN_TAIL
  }

  private final List<Script> scripts;
  private final Cluster cluster;
  private final List<Client> clients;
  private final Partitions partitions;
  private final World world;
  private final RandomSource random;
  private final MembershipFaults changes;
  private boolean stopped;

  ScriptedFaults(
      Cluster cluster, List<Client> clients, Partitions partitions, List<Script> scripts) {
    this.scripts = scripts;
    this.cluster = cluster;
    this.clients = clients;
    this.partitions = partitions;
    world = cluster.world;
    random = world.random();
    changes = new MembershipFaults(cluster, clients, partitions, this::later);
  }

  /** Starts a random sequence. Returns how long it takes, ns; 0 if it is not possible now. */
  long start() {
    Server leader = cluster.leader();
    List<Server> others = others(leader);
    if (leader == null || others.isEmpty()) {
      return 0;
    }
    return switch (random.of(scripts)) {
      case ISOLATED_LEADER -> isolatedLeader(leader, others);
      case PAUSED_LEADER -> pausedLeader(leader, others);
      case FORGOTTEN_LEADER -> forgottenLeader(leader, others);
      case DIVERGING_LOG -> divergingLog(leader, others);
      case SLOW_FOLLOWER -> slowFollower(leader, others);
      case LEADERSHIP_TRANSFER -> leadershipTransfer(leader, others);
      case SUCCESSIVE_LEADERS -> successiveLeaders();
      case RESTARTED_FOLLOWERS -> restartedFollowers(others);
      case ISOLATED_REMOVAL -> changes.isolatedRemoval(leader);
      case BLOCKED_DISK -> blockedDisk(leader, others);
      case REMOVED_SUCCESSOR -> changes.removedSuccessor(leader, others);
      case LOST_PROMOTION -> changes.lostPromotion(leader, others);
      case TORN_TAIL -> tornTail(leader, others);
    };
  }

  /** The running voters except the leader, in random order. */
  private List<Server> others(@Nullable Server leader) {
    List<Server> found = new ArrayList<>();
    for (Server each : cluster.voters()) {
      if (each != leader && each.isUp()) {
        found.add(each);
      }
    }
    return random.shuffled(found);
  }

  private void log(String what) {
    world.log(() -> "scripted faults: " + what);
  }

  private void later(long nanos, Runnable what) {
    world.after(
        nanos,
        () -> {
          if (!stopped) {
            what.run();
          }
        });
  }

  /** Cancels the remaining faults of all sequences. */
  void stop() {
    stopped = true;
  }

  /** Half of the clients read from one server; the others write through another one. */
  private void watch(Server server, Server other, long nanos) {
    for (int i = 0; i < clients.size(); i++) {
      if (i % 2 == 0) {
        clients.get(i).behave(Client.Workload.WATCH, server.slot, nanos);
      } else {
        clients.get(i).behave(Client.Workload.ANYTHING, other.slot, 0);
      }
    }
  }

  /** The leader is cut off from the other servers, but not from the clients that read from it. */
  private long isolatedLeader(Server leader, List<Server> others) {
    log("isolated leader");
    long takes = 2 * ELECTION + random.between(0, 2 * ELECTION);
    partitions.isolate(leader, takes);
    watch(leader, others.getFirst(), takes);
    return takes;
  }

  /**
   * The leader is paused for longer than its lease. Best is a pause right after a round of
   * heartbeats: then it finds the answers, and the reads that arrived in the meantime, when it
   * resumes. In runs with sessions, the pause can be longer than the time after which the next
   * leader ends them.
   */
  private long pausedLeader(Server leader, List<Server> others) {
    log("paused leader");
    long most = cluster.kind.lockClients > 0 ? 8 * ELECTION : 3 * ELECTION;
    long takes = ELECTION + random.between(0, most);
    watch(leader, others.getFirst(), takes + ELECTION);
    later(random.between(0, ELECTION / 2), () -> leader.pauseAfter(random.below(12), takes));
    return takes + ELECTION / 2;
  }

  /**
   * The followers that can reach the leader restart and forget it, while a server that cannot reach
   * the leader runs for election. There are no writes before, so that the log of the candidate is
   * complete.
   */
  private long forgottenLeader(Server leader, List<Server> others) {
    if (others.size() < 2) {
      return 0;
    }
    log("forgotten leader");
    long settled = ELECTION / 2;
    long quiet = settled + 2 * ELECTION + random.between(0, ELECTION);
    long takes = quiet + 2 * ELECTION;
    Server candidate = others.getFirst();
    cluster.pauseOperator(takes);
    for (int i = 0; i < clients.size(); i++) {
      Client.Workload workload = i % 2 == 0 ? Client.Workload.WATCH : Client.Workload.SLEEP;
      clients.get(i).behave(workload, leader.slot, i % 2 == 0 ? takes : quiet);
    }
    later(settled, () -> partitions.cutSome(leader, List.of(candidate), takes));
    if (random.oneIn(3)) {
      // In this variant, the candidate only starts one election after the other.
      return takes;
    }
    later(
        quiet,
        () -> {
          partitions.isolate(leader, 2 * ELECTION);
          for (Server each : others) {
            if (each != candidate) {
              each.crash(false);
              each.restartNow();
            }
          }
          clients.get(1).behave(Client.Workload.ANYTHING, candidate.slot, 2 * ELECTION);
        });
    return takes;
  }

  /**
   * A leader that is cut off appends entries that no follower receives. The other servers write
   * more than they keep. When the leader returns, its log is longer than the snapshot that it
   * receives, and diverges from it.
   */
  private long divergingLog(Server leader, List<Server> others) {
    log("diverging log");
    long takes = 5 * ELECTION;
    partitions.isolate(leader, takes);
    clients.getFirst().writeMany(leader.slot, 2 * MANY_WRITES);
    if (random.nextBoolean()) {
      later(3 * ELECTION + ELECTION / 2, () -> writeManyAtLeader(others, MANY_WRITES));
      later(4 * ELECTION, () -> writeManyAtLeader(others, MANY_WRITES));
    } else {
      // Its log is the longest but not the newest, and there is no leader.
      later(
          takes,
          () -> {
            for (Server each : others) {
              if (each.leads()) {
                each.crash(false);
              }
            }
          });
    }
    return takes + ELECTION;
  }

  /**
   * A leader that is cut off writes to a disk that does not respond. When the disk resumes, other
   * entries have taken the places of those in the log. The late confirmation refers to the old
   * ones: the core must not count it for the new ones.
   */
  private long blockedDisk(Server leader, List<Server> others) {
    log("blocked disk");
    long takes = 3 * ELECTION + random.between(0, ELECTION);
    partitions.isolate(leader, takes);
    leader.machine.block(takes + random.between(0, ELECTION / 4));
    clients.getFirst().writeMany(leader.slot, MANY_WRITES);
    if (random.oneIn(3)) {
      later(takes, () -> leader.machine.fill(leader.disk(), 0, ELECTION));
    } else {
      leader.machine.slow(true);
      later(takes, () -> requireReturning(leader, others));
      world.after(takes + ELECTION / 2, () -> leader.machine.slow(false));
    }
    return takes + ELECTION / 2;
  }

  /**
   * The current leader has a majority only together with the returning server, and has much to
   * write.
   */
  private void requireReturning(Server returning, List<Server> others) {
    Server leader = cluster.leader();
    if (leader != null && leader != returning) {
      List<Server> rest = new ArrayList<>(others);
      rest.remove(leader);
      int enough = Math.clamp(cluster.voters().size() / 2 - 1, 0, rest.size());
      partitions.cutSome(leader, rest.subList(enough, rest.size()), ELECTION / 2);
      clients.forEach(each -> each.behave(Client.Workload.WRITE, leader.slot, ELECTION / 2));
    }
  }

  private void writeManyAtLeader(List<Server> among, int writes) {
    for (Server each : among) {
      if (each.leads()) {
        clients.getFirst().writeMany(each.slot, writes);
      }
    }
  }

  /**
   * A follower is disconnected for longer than the leader keeps entries. Then another fault
   * follows.
   */
  private long slowFollower(Server leader, List<Server> others) {
    log("slow follower");
    Server follower = others.getFirst();
    long away = ELECTION;
    partitions.isolate(follower, away);
    clients.getLast().writeMany(leader.slot, 2 * MANY_WRITES);
    later(
        away + random.between(0, ELECTION),
        () -> {
          switch (random.below(4)) {
            case 0 -> follower.crash(true);
            case 1 -> leader.crash(random.nextBoolean());
            case 2 -> follower.endAfter(random.below(200));
            default -> partitions.isolate(follower, ELECTION / 2);
          }
        });
    return 2 * away;
  }

  /** A leader transfers leadership, and is cut off before it learns of its successor. */
  private long leadershipTransfer(Server leader, List<Server> others) {
    log("leadership transfer");
    Server to = others.getFirst();
    long takes = 2 * ELECTION;
    if (random.oneIn(3)) {
      // The successor receives the request only much later.
      to.pause(ELECTION + random.between(0, ELECTION));
    } else {
      later(random.between(0, 20 * MILLI), () -> partitions.isolate(leader, takes));
    }
    leader.endpoint.transfer(to.id());
    watch(leader, to, takes);
    return takes;
  }

  /** Each new leader fails soon: figure 8 of the Raft paper. */
  private long successiveLeaders() {
    log("successive leaders");
    long takes = 6 * ELECTION;
    long end = world.now() + takes;
    endNextLeader(end);
    return takes;
  }

  private void endNextLeader(long end) {
    if (world.now() > end) {
      return;
    }
    Server leader = cluster.leader();
    if (leader != null) {
      List<Server> others = others(leader);
      if (others.size() > 1) {
        // Its entries reach only a few servers.
        partitions.cutSome(leader, others.subList(1, others.size()), 100 * MILLI);
      }
      later(
          random.between(0, 60 * MILLI),
          () -> {
            leader.crash(random.nextBoolean());
            leader.restartNow();
          });
    }
    later(random.between(50 * MILLI, 300 * MILLI), () -> endNextLeader(end));
  }

  /**
   * All servers except the leader restart at once. None of them has received anything from the
   * leader since.
   */
  private long restartedFollowers(List<Server> others) {
    log("restarted followers");
    for (Server each : others) {
      each.crash(random.nextBoolean());
      if (random.nextBoolean()) {
        each.restartNow();
      }
    }
    return ELECTION;
  }

  /**
   * Two servers lack acknowledged entries: one was disconnected, the other has a torn tail.
   * Together they are a majority, but must not elect a leader.
   */
  private long tornTail(Server leader, List<Server> others) {
    if (others.size() < 2 || cluster.hasLostVoter()) {
      return 0;
    }
    log("torn tail");
    long takes = 3 * ELECTION;
    Server away = others.get(0);
    Server victim = others.get(1);
    partitions.isolate(away, takes);
    clients.getFirst().writeMany(leader.slot, 5);
    later(
        random.between(100 * MILLI, 400 * MILLI),
        () -> {
          victim.tear();
          partitions.isolate(leader, takes);
        });
    return takes;
  }
}
