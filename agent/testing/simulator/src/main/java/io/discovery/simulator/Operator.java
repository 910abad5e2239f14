package io.discovery.simulator;

import io.discovery.raft.MemberChange;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the operator: adds and removes servers, transfers leadership, installs newer versions,
 * and removes lost servers. The timing is random, but no action can make the loss of the cluster
 * legitimate.
 */
final class Operator {
  private static final long MIN_PAUSE_NANOS = 100_000_000;
  private static final long MAX_PAUSE_NANOS = 4_000_000_000L;

  /** How often the removal of a lost server is tried, ns. */
  private static final long REMOVAL_RETRY_NANOS = 300_000_000;

  private static final int MAX_MEMBERS = 7;

  /** How many feature levels the newest version adds. */
  private static final int NEW_LEVELS = 3;

  private final Cluster cluster;
  private final World world;
  private final RandomSource random;
  private final int preferred;
  private final int maxVoters;
  private boolean stopped;

  /**
   * @param preferred the approximate number of voters
   */
  Operator(Cluster cluster, int preferred, int maxVoters) {
    this.maxVoters = maxVoters;
    this.cluster = cluster;
    this.preferred = preferred;
    world = cluster.world;
    random = world.random();
  }

  void scheduleNext() {
    world.after(random.between(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS), this::act);
  }

  /** From now on, only lost servers are removed. */
  void stop() {
    stopped = true;
  }

  private void act() {
    if (stopped) {
      return;
    }
    if (!cluster.hasLostVoter() && !cluster.isOperatorPaused()) {
      switch (random.below(12)) {
        case 0, 1, 2, 3, 4 -> changeMembers();
        case 5, 6 -> transfer();
        case 7 -> upgrade();
        case 8 -> loseVoter();
        case 9 -> wipeSpare();
        default -> {}
      }
    }
    scheduleNext();
  }

  /** A server that considers itself leader; it may have been deposed. */
  private @Nullable Server someLeader() {
    List<Server> leaders = new ArrayList<>();
    for (Server each : cluster.servers) {
      if (each.leads()) {
        leaders.add(each);
      }
    }
    return leaders.isEmpty() ? null : random.of(leaders);
  }

  private void changeMembers() {
    Server leader = someLeader();
    ServerProcess process = leader == null ? null : leader.running();
    if (leader == null || process == null) {
      return;
    }
    Configuration configuration = process.configuration();
    int voters = configuration.voters().size();
    MemberChange change =
        random.below(2 * preferred) >= voters || (voters == 1 && random.nextBoolean())
            ? addition(configuration)
            : removal(configuration, leader);
    if (change != null) {
      leader.endpoint.change(change);
    }
  }

  private @Nullable MemberChange addition(Configuration configuration) {
    List<Member> learners = new ArrayList<>();
    for (Member each : configuration.members()) {
      if (each.suffrage() == Member.Suffrage.LEARNER) {
        learners.add(each);
      }
    }
    boolean mayVote = configuration.voters().size() < maxVoters;
    if (mayVote && !learners.isEmpty() && random.nextBoolean()) {
      return new MemberChange.Promote(random.of(learners).id());
    }
    List<Server> spares = new ArrayList<>();
    for (Server each : cluster.servers) {
      if (configuration.find(each.id()) == null) {
        spares.add(each);
      }
    }
    if (spares.isEmpty() || configuration.members().size() >= MAX_MEMBERS) {
      return null;
    }
    return new MemberChange.Add(random.of(spares).id(), "", mayVote && !random.oneIn(3));
  }

  private @Nullable MemberChange removal(Configuration configuration, Server leader) {
    List<Member> members = configuration.members();
    if (configuration.voters().size() <= 1) {
      return null;
    }
    UUID id = random.oneIn(4) ? leader.id() : random.of(members).id();
    if (random.oneIn(8)) {
      return new MemberChange.Readdress(id, "address-" + random.below(100));
    }
    return new MemberChange.Remove(id);
  }

  private void transfer() {
    Server leader = someLeader();
    if (leader != null) {
      leader.endpoint.transfer(random.of(cluster.servers).id());
    }
  }

  private void upgrade() {
    Server server = random.of(cluster.servers);
    if (server.features() < Cluster.FIRST_LEVEL + NEW_LEVELS) {
      server.upgrade();
    }
  }

  /** Deletes the data of a machine that is not a member. */
  private void wipeSpare() {
    for (Server each : cluster.servers) {
      if (isUnknown(each.id()) && random.nextBoolean()) {
        each.wipe();
        each.restartNow();
        return;
      }
    }
  }

  /** Whether no server, running or not, can consider this one a member. */
  private boolean isUnknown(UUID id) {
    return cluster.isSettled() && !cluster.mayNeed(id);
  }

  /**
   * Deletes the data of a voter. The other voters are enough; no other fault affects them until the
   * voter is removed.
   */
  private void loseVoter() {
    if (cluster.voters().size() < 3 || !cluster.isSettled()) {
      return;
    }
    Server lost = random.of(cluster.voters());
    cluster.fragile();
    lost.wipe();
    lost.restartNow();
    removeLost();
  }

  /** Removes lost servers from the cluster. */
  void removeLost() {
    if (!cluster.hasLostVoter()) {
      return;
    }
    Server leader = cluster.leader();
    if (leader != null) {
      for (UUID id : cluster.checks.history().configuration().voters()) {
        Server server = cluster.find(id);
        if (server == null || !server.id().equals(id)) {
          leader.endpoint.change(new MemberChange.Remove(id));
        }
      }
    }
    world.after(REMOVAL_RETRY_NANOS, this::removeLost);
  }
}
