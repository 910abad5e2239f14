package io.discovery.simulator;

import io.discovery.raft.MemberChange;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.List;
import java.util.function.BiConsumer;

/** The {@link ScriptedFaults} that occur during a change of members. */
final class MembershipFaults {
  private static final long MILLI = 1_000_000L;
  private static final long ELECTION = Cluster.TIMING.electionNanos();

  private final Cluster cluster;
  private final List<Client> clients;
  private final Partitions partitions;
  private final World world;
  private final RandomSource random;

  /** Schedules a fault after so many ns, unless the faults have ended by then. */
  private final BiConsumer<Long, Runnable> later;

  MembershipFaults(
      Cluster cluster,
      List<Client> clients,
      Partitions partitions,
      BiConsumer<Long, Runnable> later) {
    this.later = later;
    this.cluster = cluster;
    this.clients = clients;
    this.partitions = partitions;
    world = cluster.world;
    random = world.random();
  }

  /**
   * A leader removes itself, and hardly any other server receives the change (dissertation §4.2.2).
   */
  long isolatedRemoval(Server leader) {
    if (cluster.hasLostVoter()) {
      return 0;
    }
    log("isolated removal");
    long takes = 2 * ELECTION;
    if (random.nextBoolean()) {
      partitions.isolate(leader, takes);
    } else {
      later.accept(random.between(0, 3 * MILLI), () -> partitions.isolate(leader, takes));
    }
    leader.endpoint.change(new MemberChange.Remove(leader.id()));
    return takes;
  }

  /**
   * A leader that was paused does not know its successor and removes it. The third server has lost
   * the entries that it acknowledged since. So only the removed server has them. It may have begun
   * to remove itself as well.
   */
  long removedSuccessor(Server paused, List<Server> others) {
    if (others.size() != 2 || cluster.hasLostVoter()) {
      return 0;
    }
    log("removal of the successor");
    long takes = 10 * ELECTION;
    cluster.pauseOperator(takes);
    clients.forEach(each -> each.behave(Client.Workload.SLEEP, paused.slot, takes / 2));
    partitions.isolate(paused, takes / 2);
    paused.pause(takes / 2);
    awaitSuccessor(paused, others, world.now() + takes / 2);
    return takes;
  }

  private void awaitSuccessor(Server paused, List<Server> others, long until) {
    Server successor = cluster.leader();
    CommittedHistory history = cluster.checks.history();
    if (successor != null
        && successor != paused
        && history.term(history.lastIndex()) == successor.term()) {
      others.get(successor == others.get(0) ? 1 : 0).tear();
      boolean leaves = random.nextBoolean();
      partitions.isolate(successor, leaves ? 2 * ELECTION : 8 * ELECTION);
      if (leaves) {
        successor.endpoint.change(new MemberChange.Remove(successor.id()));
      }
      paused.endpoint.change(new MemberChange.Remove(successor.id()));
    } else if (world.now() < until) {
      later.accept(MILLI, () -> awaitSuccessor(paused, others, until));
    }
  }

  /**
   * One of two voters is cut off. The leader makes a learner the third voter, commits with it, and
   * loses these entries. So only a server that both take for a learner has them.
   */
  long lostPromotion(Server leader, List<Server> others) {
    if (others.size() != 2 || cluster.hasLostVoter()) {
      return 0;
    }
    log("lost promotion");
    long takes = 6 * ELECTION;
    Server learner = others.getFirst();
    cluster.pauseOperator(takes);
    clients.forEach(each -> each.behave(Client.Workload.SLEEP, leader.slot, 2 * ELECTION));
    leader.endpoint.change(new MemberChange.Remove(learner.id()));
    later.accept(
        ELECTION / 4, () -> leader.endpoint.change(new MemberChange.Add(learner.id(), "", false)));
    later.accept(
        ELECTION,
        () -> {
          partitions.isolate(others.getLast(), ELECTION / 2);
          leader.endpoint.change(new MemberChange.Promote(learner.id()));
          awaitPromotion(leader, learner, world.now() + ELECTION / 2);
        });
    return takes;
  }

  private void awaitPromotion(Server leader, Server learner, long until) {
    if (cluster.voters().contains(learner)) {
      leader.tear();
      partitions.isolate(learner, 4 * ELECTION);
    } else if (world.now() < until) {
      later.accept(MILLI, () -> awaitPromotion(leader, learner, until));
    }
  }

  private void log(String what) {
    world.log(() -> "scripted faults: " + what);
  }
}
