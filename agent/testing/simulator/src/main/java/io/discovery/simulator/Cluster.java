package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.raft.Limits;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Message;
import io.discovery.raft.Timing;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import io.discovery.simulator.locks.LockChecker;
import io.discovery.world.Network;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The machines of one run, whether their servers are members or not, and the networks between them.
 */
final class Cluster implements CommittedHistory.Watcher {
  /** The feature level of the first servers and of the cluster at first. */
  static final int FIRST_LEVEL = 1;

  /**
   * As in the product, except that heartbeats are sent half as often: they are most of the events.
   */
  static final Timing TIMING = new Timing(1_000_000_000L, 200_000_000L);

  /** So small that a run has snapshots, followers that need one, and several chunks for each. */
  static final Limits LIMITS = new Limits(30, 24 << 10, 50, 24 << 10, 500);

  /**
   * Members may be behind the leader by so many entries at the end, because clients continue to
   * write.
   */
  private static final long MAX_BEHIND = 4;

  /** Machines that are not members at first. */
  static final int SPARES = 2;

  final World world;
  private final RandomSource random;
  final BugSeams seams;
  final Coverage coverage;

  /** Between servers. */
  final Network<Message> network;

  /** Between clients and servers. */
  final Network<Call> clientNetwork;

  final UUID identity;
  final InvariantChecks checks;

  /** The kind of this run. */
  final Kind kind;

  /** Checks locks and sessions. */
  final LockChecker locks = new LockChecker();

  final List<Server> servers = new ArrayList<>();
  private final Map<UUID, Server> byId = new HashMap<>();
  private boolean fragile;
  private long operatorPausedUntil;
  private Snapshot saved = CheckedCatalog.EMPTY;
  private Runnable whenTorn = () -> {};
  private BiConsumer<Command, Snapshot> whenApplied = (_, _) -> {};

  /**
   * @param voters the number of voters at first
   */
  Cluster(Kind kind, World world, BugSeams seams, Coverage coverage, int voters) {
    this.kind = kind;
    this.world = world;
    this.seams = seams;
    this.coverage = coverage;
    random = world.random();
    network = new Network<>(world, message -> Trace.of((Message) message));
    clientNetwork = new Network<>(world);
    identity = newId();
    List<UUID> ids = new ArrayList<>();
    for (int i = 0; i < voters; i++) {
      ids.add(newId());
    }
    List<Member> members = new ArrayList<>();
    for (UUID id : ids) {
      members.add(new Member(id, "", Member.Suffrage.VOTER));
    }
    Configuration initial = new Configuration(members, FIRST_LEVEL);
    checks = InvariantChecks.of(this, initial);
    for (UUID id : ids) {
      add(id, initial);
    }
    for (int i = 0; i < SPARES; i++) {
      add(newId(), Configuration.NONE);
    }
  }

  private void add(UUID id, Configuration initial) {
    Server server = new Server(this, servers.size(), id, initial);
    servers.add(server);
    byId.put(id, server);
  }

  /** An id that was not used before. */
  UUID newId() {
    return new UUID(
        random.between(Long.MIN_VALUE, Long.MAX_VALUE - 1),
        random.between(Long.MIN_VALUE, Long.MAX_VALUE - 1));
  }

  /** The machine has a new server id. Messages to the old id arrive at the same machine. */
  void serverIdChanged(UUID id, Server server) {
    byId.put(id, server);
  }

  /** Sends a message from a server to a client, or to another server if the network allows it. */
  void call(int from, int to, Call call) {
    if (network.reaches(from, to)) {
      clientNetwork.send(from, to, call);
    }
  }

  /** Sets an action that runs when a server has lost synced entries. */
  void whenTorn(Runnable what) {
    whenTorn = what;
  }

  /** Adds a listener for each applied command and the state after it, in runs with forwarding. */
  void whenApplied(BiConsumer<Command, Snapshot> what) {
    whenApplied = whenApplied.andThen(what);
  }

  void torn() {
    whenTorn.run();
  }

  /** Saves the current state for a later restore. */
  void save() {
    saved = checks.history().newest().withoutRestore();
  }

  /** The state that was saved last. */
  Snapshot saved() {
    return saved;
  }

  /** The machine that has, or had, this server id. */
  @Nullable Server find(UUID id) {
    return byId.get(id);
  }

  /** A command was applied for the first time. */
  @Override
  public void applied(Entry entry, Snapshot before, Snapshot after, Command.Result result) {
    if (kind.forwards()) {
      Command command = CommandCodec.decode(entry.payload(), CheckedCatalog.PARTS).command();
      world.log(() ->
          "applied %d at %d: %s: %s"
              .formatted(entry.index(), after.clusterTime(), Trace.of(command), result));
      locks.applied(command, result, before, after, world.now());
      whenApplied.accept(command, after);
    }
  }

  /** A configuration was committed. */
  @Override
  public void changed(Entry entry, Configuration before, Configuration now) {
    world.log(() -> "committed: " + Trace.of(now));
    coverage.add(Coverage.Counter.MEMBER_CHANGES);
    for (UUID id : now.voters()) {
      coverage.add(Coverage.Counter.PROMOTIONS, before.voters().contains(id) ? 0 : 1);
    }
    for (UUID id : before.voters()) {
      if (!now.voters().contains(id)) {
        coverage.add(Coverage.Counter.REMOVALS);
        boolean led = id.equals(checks.terms().leaderOf(entry.term()));
        coverage.add(Coverage.Counter.REMOVED_LEADERS, led ? 1 : 0);
      }
    }
    // Until the removal is confirmed, the removed server's consent may still be needed.
    fragile &= isIncomplete() || isUnconfirmedRemoval(before, now);
  }

  private static boolean isUnconfirmedRemoval(Configuration before, Configuration now) {
    return now.members().size() > 1
        && before.members().stream().anyMatch(each -> now.find(each.id()) == null);
  }

  /** A machine has a new server id after it lost its data. */
  void wiped() {
    fragile &= isIncomplete();
  }

  private boolean isIncomplete() {
    return voters().size() < checks.history().configuration().voters().size();
  }

  /**
   * Whether a voter has lost its data. No more voters fail then, because the cluster could not
   * survive that, and need not.
   */
  boolean hasLostVoter() {
    return fragile;
  }

  /** The server ids of machines that lost their data. */
  List<UUID> lost() {
    List<UUID> lost = new ArrayList<>();
    byId.forEach((id, server) -> {
      if (!server.id().equals(id)) {
        lost.add(id);
      }
    });
    return lost;
  }

  /**
   * Whether any server's log contains a configuration in which this server may be needed for an
   * election.
   */
  boolean mayNeed(UUID id) {
    return servers.stream().anyMatch(each -> each.checker.logModel.mayNeed(id));
  }

  /** The operator does nothing for this time. */
  void pauseOperator(long nanos) {
    operatorPausedUntil = world.now() + nanos;
  }

  boolean isOperatorPaused() {
    return world.now() < operatorPausedUntil;
  }

  /**
   * While a voter is lost, only its removal is allowed, even if another change was requested
   * before.
   */
  boolean mayChange(MemberChange change) {
    Server server = find(change.id());
    return !fragile || server == null || !server.id().equals(change.id());
  }

  /** A voter has lost its data. */
  void fragile() {
    fragile = true;
    servers.forEach(each -> each.disk().countdown().cancel());
  }

  /** Whether all members are up, complete, and use the newest committed configuration. */
  boolean isSettled() {
    return isSettled(Configuration::equals);
  }

  /** The same, if configurations need only be alike. */
  boolean isSettled(BiPredicate<Configuration, Configuration> alike) {
    Configuration committed = checks.history().configuration();
    for (Member each : committed.members()) {
      Server server = find(each.id());
      ServerProcess process = server == null ? null : server.running();
      if (server == null
          || process == null
          || !server.id().equals(each.id())
          || server.checker.isTailCut()
          || !alike.test(process.configuration(), committed)) {
        return false;
      }
    }
    return true;
  }

  void send(int from, Message message) {
    Server to = byId.get(message.to());
    Violation.unless(to != null, () -> "a message to an unknown server: " + message);
    if (to != null) {
      network.send(from, to.slot, message);
    }
  }

  /** The running leader of the latest term. */
  @Nullable Server leader() {
    Server found = null;
    for (Server each : servers) {
      if (each.leads() && (found == null || each.term() > found.term())) {
        found = each;
      }
    }
    return found;
  }

  /** The voters of the newest committed configuration whose machines still have their data. */
  List<Server> voters() {
    List<Server> found = new ArrayList<>();
    for (UUID id : checks.history().configuration().voters()) {
      Server server = byId.get(id);
      if (server != null && server.id().equals(id)) {
        found.add(server);
      }
    }
    return found;
  }

  /**
   * A server for a client that does not look for the leader. It is usually a voter, because a
   * removed server cannot forward requests.
   */
  int anyServer(RandomSource source) {
    List<Server> voters = voters();
    return source.of(voters.isEmpty() || source.oneIn(8) ? servers : voters).slot;
  }

  /** Why the members are not in the same state yet; empty if they are. */
  String disagreement() {
    Server leader = leader();
    ServerProcess leading = leader == null ? null : leader.running();
    if (leading == null) {
      return "there is no leader";
    }
    if (!leading.configuration().equals(checks.history().configuration())) {
      return "a membership change is in progress";
    }
    for (Member each : leading.configuration().members()) {
      Server server = byId.get(each.id());
      if (server == null || !server.id().equals(each.id())) {
        // A learner that has lost its data.
        continue;
      }
      ServerProcess process = server.running();
      if (process == null) {
        return "s%d is down".formatted(server.slot);
      }
      if (server.checker.isTailCut()) {
        return "s%d has not caught up after its log was cut".formatted(server.slot);
      }
      long behind = leading.published().index() - process.published().index();
      if (behind > MAX_BEHIND) {
        return "s%d is %d entries behind".formatted(server.slot, behind);
      }
    }
    return "";
  }
}
