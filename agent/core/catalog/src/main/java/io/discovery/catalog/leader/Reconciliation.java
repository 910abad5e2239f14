package io.discovery.catalog.leader;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the nodes of agents, and their health, consistent with the members of the datacenter. Only
 * a leader proposes commands. Every server observes the members all the time, so that it has a
 * record of earlier members when it becomes leader. Belongs to one thread.
 */
public final class Reconciliation {
  /** Interval of a full comparison, in case a difference arises without a notification, ns. */
  public static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  /**
   * How long after its start a server waits before it treats an agent as gone that it has not seen
   * as a member, ns. The server and the other members have to find each other first.
   */
  static final long DISCOVERY_NANOS = Duration.ofSeconds(30).toNanos();

  /**
   * The wait is shorter once no new member has appeared for this long, ns: running agents are back
   * within seconds, because they look for servers all the time.
   */
  static final long NO_NEW_MEMBER_NANOS = Duration.ofSeconds(10).toNanos();

  /**
   * How long an agent that has announced a restart keeps its services, ns. A slow host needs some
   * ten seconds to start it again, and an agent that does not come back must soon be out of DNS.
   */
  static final long RESTART_NANOS = Duration.ofSeconds(30).toNanos();

  /**
   * How long gossip may lag behind the catalog, ns. An agent removes its node before it leaves, and
   * registers it before it has joined again. The leader must not undo either meanwhile.
   */
  static final long GOSSIP_LAG_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * Most commands of one step: enough for one group commit, and soon done if an agent fails
   * meanwhile.
   */
  static final int MAX_AT_ONCE = 64;

  private static final Check WITHOUT_GOSSIP = SerfHealth.WITHOUT_GOSSIP.check();
  private static final Check UNHEARD = SerfHealth.UNHEARD.check();
  private static final Check CRITICAL = SerfHealth.FAILED.check();

  /** The status of an agent. */
  public enum MemberStatus {
    /** Includes suspected agents: a suspicion alone takes no traffic away. */
    ALIVE,
    /** It is stopped, and has announced that it will be back soon. */
    RESTARTING,
    FAILED,
    /** It has sent a leave message, or an operator has removed it. */
    LEFT
  }

  /**
   * An agent of this datacenter.
   *
   * @param id UUID of its node, or empty
   * @param address IP address
   * @param starting whether it has yet to write its statuses after a crash or a reboot
   */
  public record Agent(
      String name, String id, String address, MemberStatus memberStatus, boolean starting) {
    public Agent(String name, String id, String address, MemberStatus memberStatus) {
      this(name, id, address, memberStatus, false);
    }

    Node node() {
      return Node.ofAgent(name, id, address);
    }
  }

  /**
   * The input of one step.
   *
   * @param leads whether this server leads and the snapshot belongs to its term
   * @param self name of this server's node, which this server never removes: if it leaves, the next
   *     leader does that
   * @param agents agents of the datacenter
   * @param all whether the list is complete, so that an agent that is not in it is no member
   */
  public record Input(
      boolean leads, Snapshot snapshot, String self, List<Agent> agents, boolean all) {}

  /**
   * The result of one step.
   *
   * @param commands in any order, each for another node; the next step is due once all of them have
   *     been applied or have failed
   * @param wakeAt latest time of the next step
   */
  public record Output(List<Command> commands, long wakeAt) {
    public Output {
      commands = List.copyOf(commands);
    }
  }

  /**
   * What {@link HealthTrust} adds to gossip. Names are folded.
   *
   * @param ofLiving returns the state of an agent that gossip reaches
   * @param unheard whether the agent of a node that gossip has never reached has stopped calling
   * @param kept gets all failed agents, once in a step, and returns those that stay
   */
  record Verdicts(
      Function<String, SerfHealth> ofLiving,
      Predicate<String> unheard,
      UnaryOperator<Set<String>> kept) {
    static final Verdicts NONE = new Verdicts(_ -> SerfHealth.ALIVE, _ -> false, _ -> Set.of());
  }

  private final long reconnectNanos;

  /** Ids of agents that were members since this server started, as long as their nodes exist. */
  private final Map<String, String> seen = new HashMap<>();

  /**
   * Nodes of agents that this server has never seen as members, with the time since when they are
   * missing.
   */
  private final Map<String, Long> unseen = new HashMap<>();

  /** When the last member appeared that this server had not seen before. */
  private long lastNewMember;

  /** Agents that restart, with the time since when they are away. */
  private final Map<String, Long> restartingSince = new HashMap<>();

  /** Agents that are back after a failure, with the time since when their statuses are awaited. */
  private final Map<String, Long> startingSince = new HashMap<>();

  /** Living agents whose node this server has seen. */
  private final Set<String> registered = new HashSet<>();

  /** Those of them whose node is removed, with the time since when. */
  private final Map<String, Long> removedSince = new HashMap<>();

  /**
   * Agents that have left, with the time of their first registration since. Later ones do not renew
   * it, so an agent that cannot join stays out of DNS.
   */
  private final Map<String, Long> returnedSince = new HashMap<>();

  /**
   * @param reconnect how long the node of a failed agent is kept
   */
  public Reconciliation(Duration reconnect) {
    this.reconnectNanos = reconnect.toNanos();
  }

  /**
   * Compares the catalog with the members.
   *
   * @param now by a monotonic clock, ns; never decreases
   */
  public Output step(long now, Input input) {
    return step(now, input, Verdicts.NONE);
  }

  Output step(long now, Input input, Verdicts verdicts) {
    return new Comparison(now, input, verdicts).output();
  }

  static @Nullable CheckStatus health(@Nullable NodeEntry node) {
    Versioned<Check> check = node == null ? null : node.checks().get(Check.SERF_HEALTH);
    return check == null ? null : check.value().status();
  }

  /** Sets only a check of the leader: the agent itself writes everything else about its node. */
  static Command register(Node node, Check health) {
    return new Command.Register(node, true, List.of(), List.of(health));
  }

  private final class Comparison {
    private final long now;
    private final Input input;
    private final Verdicts verdicts;
    private final Registry registry;
    private final Map<String, Agent> agents = new HashMap<>();

    /** Ids of running agents, whatever their names. */
    private final Set<String> running = new HashSet<>();

    /**
     * Commands about agents that are gone, to be sent first: DNS still returns these agents'
     * services.
     */
    private final List<Command> departures = new ArrayList<>();

    private final List<Command> arrivals = new ArrayList<>();
    private final Map<String, Node> failed = new LinkedHashMap<>();
    private long wakeAt;

    Comparison(long now, Input input, Verdicts verdicts) {
      this.verdicts = verdicts;
      this.now = now;
      this.input = input;
      this.registry = input.snapshot().registry();
      this.wakeAt = now + INTERVAL_NANOS;
      for (Agent each : input.agents()) {
        agents.merge(FoldedNames.fold(each.name()), each, Comparison::preferred);
        if (each.memberStatus() == MemberStatus.ALIVE) {
          running.add(each.id());
        }
      }
    }

    /**
     * Names that differ only in case are one node in the catalog; an agent that is alive has
     * priority.
     */
    private static Agent preferred(Agent one, Agent other) {
      return one.memberStatus().compareTo(other.memberStatus()) <= 0 ? one : other;
    }

    Output output() {
      agents.forEach(this::compare);
      if (input.all()) {
        registry.nodes().forEach(this::compareAbsent);
      }
      Set<String> kept = verdicts.kept().apply(failed.keySet());
      failed.forEach((name, node) -> judge(name, node, kept.contains(name)));
      seen.keySet()
          .removeIf(name -> !agents.containsKey(name) && !registry.nodes().containsKey(name));
      restartingSince.keySet().retainAll(agents.keySet());
      registered.removeIf(name -> !hasStatus(name, MemberStatus.ALIVE));
      removedSince.keySet().retainAll(registered);
      startingSince
          .keySet()
          .removeIf(name -> !registered.contains(name) || health(name) != CheckStatus.CRITICAL);
      returnedSince.keySet().removeIf(name -> !hasStatus(name, MemberStatus.LEFT));
      unseen.keySet().removeIf(name -> agents.containsKey(name) || health(name) == null);
      int left = MAX_AT_ONCE - departures.size();
      departures.addAll(arrivals.subList(0, Math.min(left, arrivals.size())));
      return new Output(departures, wakeAt);
    }

    private void judge(String name, Node node, boolean kept) {
      if (kept && !SerfHealth.isWithoutGossip(registry.nodes().get(name))) {
        propose(register(node, WITHOUT_GOSSIP), arrivals);
      } else if (!kept && health(name) != CheckStatus.CRITICAL) {
        SerfHealth health = unseen.containsKey(name) ? SerfHealth.UNSEEN : SerfHealth.FAILED;
        propose(register(node, health.check()), departures);
      }
    }

    private @Nullable CheckStatus health(String name) {
      return Reconciliation.health(registry.nodes().get(name));
    }

    private void compare(String name, Agent agent) {
      NodeEntry node = registry.nodes().get(name);
      @Nullable String before = seen.put(name, agent.id());
      lastNewMember = before == null ? now : lastNewMember;
      if (agent.memberStatus() != MemberStatus.RESTARTING) {
        restartingSince.remove(name);
      }
      switch (agent.memberStatus()) {
        case ALIVE -> {
          if (mayBeLeaving(name, node) || awaitsStatuses(name, agent, node)) {
            return;
          }
          SerfHealth shown = SerfHealth.of(node);
          SerfHealth verdict = verdicts.ofLiving().apply(name);
          if (shown == null || health(name) == CheckStatus.CRITICAL) {
            propose(register(agent.node(), verdict.check()), arrivals);
          } else if (before != null && !before.equals(agent.id()) && input.leads()) {
            // Another machine has taken the name. Sessions of the previous machine would hold their
            // keys for ever. They end when the check fails; only then is the new id recorded.
            seen.put(name, before);
            propose(register(agent.node(), CRITICAL), departures);
          } else if (shown != verdict) {
            propose(register(agent.node(), verdict.check()), arrivals);
          }
        }
        case RESTARTING -> {
          long until = restartingSince.computeIfAbsent(name, _ -> now) + RESTART_NANOS;
          if (now < until && !isRenamed(agent)) {
            wakeAt = Math.min(wakeAt, until);
          } else {
            failed(name, agent, node);
          }
        }
        case FAILED -> failed(name, agent, node);
        case LEFT -> {
          if (belongsToAgent(node) && !mayBeJoining(name)) {
            remove(agent.name());
          }
        }
      }
    }

    private boolean hasStatus(String name, MemberStatus status) {
      Agent agent = agents.get(name);
      return agent != null && agent.memberStatus() == status;
    }

    private boolean mayBeLeaving(String name, @Nullable NodeEntry node) {
      if (node != null) {
        registered.add(name);
        removedSince.remove(name);
        return false;
      }
      return registered.contains(name)
          && !name.equals(FoldedNames.fold(input.self()))
          && waits(removedSince, name, GOSSIP_LAG_NANOS);
    }

    /** A node that has a health is from before its agent left. */
    private boolean mayBeJoining(String name) {
      return health(name) == null && waits(returnedSince, name, GOSSIP_LAG_NANOS);
    }

    /**
     * A failed node has the statuses from before its failure, or those of the machine that had its
     * name. The wait ends, so that an agent that cannot write is reported as such. It does not end
     * for a name that belongs to a certificate: gossip cannot tell whether the agent has that one.
     */
    private boolean awaitsStatuses(String name, Agent agent, @Nullable NodeEntry node) {
      if (node == null || health(name) != CheckStatus.CRITICAL) {
        return false;
      }
      String id = node.node().value().id();
      boolean replaced = !id.isEmpty() && !id.equals(agent.id()) && !node.services().isEmpty();
      if (replaced && input.snapshot().owners().certnameOf(name) != null) {
        return true;
      }
      return (agent.starting() || replaced) && waits(startingSince, name, RESTART_NANOS);
    }

    private boolean waits(Map<String, Long> since, String name, long nanos) {
      long until = since.computeIfAbsent(name, _ -> now) + nanos;
      if (now < until) {
        wakeAt = Math.min(wakeAt, until);
      }
      return now < until;
    }

    /** Whether its machine runs an agent under another name. */
    private boolean isRenamed(Agent agent) {
      return !agent.id().isEmpty() && running.contains(agent.id());
    }

    private void failed(String name, Agent agent, @Nullable NodeEntry node) {
      if (belongsToAgent(node) && isRenamed(agent)) {
        remove(agent.name());
      } else if (belongsToAgent(node)) {
        failed.put(name, agent.node());
      }
    }

    /**
     * Whether an agent has registered the node. Once an agent is gone, a client may register a node
     * with the same name, and need not give it an id.
     */
    private static boolean belongsToAgent(@Nullable NodeEntry node) {
      return node != null
          && (Reconciliation.health(node) != null || !node.node().value().id().isEmpty());
    }

    /** Handles a node whose agent is no member any more, if it ever had an agent. */
    private void compareAbsent(String name, NodeEntry node) {
      if (agents.containsKey(name)) {
        return;
      }
      Node known = node.node().value();
      if (SerfHealth.isWithoutGossip(node)) {
        // Gossip forgets a member that has failed long ago.
        failed.put(name, known);
        return;
      }
      if (health(name) == null && node.checks().containsKey(Risk.GOSSIP.checkId())) {
        // Its agent cannot join. From now on, its calls to the servers show whether it runs.
        judge(name, known, /* kept= */ true);
        return;
      }
      if (seen.containsKey(name)) {
        if (belongsToAgent(node)) {
          remove(known.name());
        }
        return;
      }
      CheckStatus health = health(name);
      if (health == null) {
        if (verdicts.unheard().test(name)) {
          propose(register(known, UNHEARD), departures);
        }
        return;
      }
      if (SerfHealth.of(node) == SerfHealth.UNHEARD && !verdicts.unheard().test(name)) {
        propose(new Command.DeregisterCheck(known.name(), Check.SERF_HEALTH), arrivals);
        return;
      }
      long since = unseen.computeIfAbsent(name, _ -> now);
      long certain =
          Math.min(since + DISCOVERY_NANOS, Math.max(since, lastNewMember) + NO_NEW_MEMBER_NANOS);
      if (now - since >= reconnectNanos) {
        remove(known.name());
      } else if (now >= certain) {
        failed.put(name, known);
      } else if (health != CheckStatus.CRITICAL) {
        wakeAt = Math.min(wakeAt, certain);
      }
    }

    private void remove(String name) {
      if (!FoldedNames.fold(name).equals(FoldedNames.fold(input.self()))) {
        propose(new Command.DeregisterNode(name), departures);
      }
    }

    private void propose(Command command, List<Command> among) {
      if (input.leads() && among.size() < MAX_AT_ONCE) {
        among.add(command);
      }
    }
  }
}
