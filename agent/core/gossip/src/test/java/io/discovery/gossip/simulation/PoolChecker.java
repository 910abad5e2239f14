package io.discovery.gossip.simulation;

import io.discovery.gossip.GossipCore;
import io.discovery.gossip.Member;
import io.discovery.gossip.Member.Status;
import io.discovery.gossip.Output;
import io.discovery.gossip.Output.Event.Changed;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.wire.MessageSize;
import io.discovery.gossip.wire.Overhead;
import io.discovery.world.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Knows which members run, and compares the messages and member lists of all members with that. */
final class PoolChecker implements World.Observer {
  /** This many messages fit into any packet, so its size need not be checked. */
  private static final int FEW_MESSAGES = 4;

  private static final int TRACE_LINES = 60;

  /**
   * Shortest time from the last answer of a member to its failure: a probe, and the shortest
   * suspicion.
   */
  private static final long MIN_SILENCE_NANOS = 4 * World.SECOND;

  /** Time after which no member may report an answering member as failed any more. */
  private static final long LAST_FAILURE_NANOS = 10 * World.SECOND;

  /** Time in which a member may still process messages that were queued during its pause. */
  private static final long QUEUED_NANOS = 2 * World.SECOND;

  /**
   * Longest time that an old suspicion may last if its accuser is slow because of a fault of its
   * own.
   */
  private static final long MAX_SUSPICION_NANOS = 30 * World.SECOND;

  /** Time after which no member may consider a stopped member alive. */
  private static final long STOPPED_NANOS = 60 * World.SECOND;

  /** Time until the join of a restarted member arrives; its last run may fail until then. */
  private static final long JOIN_NANOS = 2 * Network.MAX_LATENCY_NANOS;

  /** If more packets are lost, all refutations of a member may be lost. */
  private static final double MAX_LOSS = 0.05;

  private final Deque<String> trace = new ArrayDeque<>();
  private final Map<Machine, MemberView> views = new LinkedHashMap<>();

  /** The machine to which each name belongs; it may have replaced another one. */
  private final Map<String, Machine> owners = new TreeMap<>();

  /** The expected status of each stopped member; missing if it is not certain. */
  private final Map<String, Status> expected = new HashMap<>();

  /**
   * Removed members. Some members do not know them any more, so the others take long to agree on
   * their status.
   */
  private final Set<String> removed = new HashSet<>();

  /** The highest incarnation that any machine of a name has used. */
  private final Map<String, Long> incarnations = new HashMap<>();

  private final World world;

  /** Time of the last change of the network. */
  long changedAt;

  PoolChecker(World world) {
    this.world = world;
  }

  void setOwner(Machine machine) {
    if (owners.put(machine.name(), machine) != null) {
      machine.inheritedAt = world.now();
    }
  }

  /** Sets the expected status of a stopped member; null if it is not certain. */
  void stopped(Machine machine, @Nullable Status how) {
    GossipCore core = machine.core;
    if (core != null) {
      incarnations.merge(machine.name(), core.snapshot().incarnation(), Math::max);
    }
    removed.remove(machine.name());
    if (how == null) {
      expected.remove(machine.name());
    } else {
      expected.put(machine.name(), how);
    }
  }

  /** A stopped member is removed from the list by an operator. */
  void removedByOperator(Machine machine) {
    removed.add(machine.name());
  }

  /** Whether a member and all other live members know each other. */
  boolean isKnownToAll(Machine machine) {
    return owners.values().stream()
        .filter(other -> other != machine && other.isRunning())
        .allMatch(other -> knows(machine, other, false) && knows(other, machine, false));
  }

  /**
   * Whether one member knows the other with its current address.
   *
   * @param orTries whether a failed member at that address is sufficient, because it is tried again
   */
  private boolean knows(Machine one, Machine other, boolean orTries) {
    MemberView view = views.get(one);
    Member member = view == null ? null : view.members.get(other.name());
    return member != null
        && member.endpoint().equals(other.endpoint)
        && (member.status() != Status.FAILED || orTries)
        && member.status() != Status.LEFT;
  }

  /** Returns one member of each group that cannot learn of the other groups by gossip. */
  List<Machine> groups() {
    List<Machine> live =
        owners.values().stream().filter(each -> each.isRunning() && !each.leaving).toList();
    List<Machine> groups = new ArrayList<>();
    Set<Machine> found = new HashSet<>();
    for (Machine member : live) {
      if (!found.contains(member)) {
        groups.add(member);
        find(member, live, found);
      }
    }
    return groups;
  }

  private void find(Machine from, List<Machine> live, Set<Machine> found) {
    if (found.add(from)) {
      live.stream()
          .filter(other -> knows(from, other, true) || knows(other, from, true))
          .forEach(other -> find(other, live, found));
    }
  }

  /** A member is about to probe the machine of that name. */
  void probed(Machine machine) {
    Machine owner = owners.get(machine.name());
    if (owner != null) {
      owner.probedAt = world.now();
    }
  }

  Violation violation(String what) {
    return new Violation(what + "\nend of the trace:\n" + String.join("\n", trace));
  }

  void note(String what) {
    if (trace.size() == TRACE_LINES) {
      trace.remove();
    }
    trace.add("%9.3f %s".formatted(world.now() / 1e9, what));
  }

  @Override
  public void sent(Machine from, Output.Packet packet) {
    for (Message message : packet.messages()) {
      if (message instanceof Message.Claim claim) {
        check(from, claim);
      }
      if (message instanceof Message.Alive alive) {
        view(from).announced.merge(alive.node(), alive.incarnation(), Math::max);
      }
      // After its pause, a member reads queued packets and the answers to them in quick succession.
      if (message instanceof Message.Dead dead && world.now() - from.pausedUntil < QUEUED_NANOS) {
        long since = view(from).suspicions.getOrDefault(dead.node(), world.now());
        if (isOldSuspicion(from, since)) {
          view(world.find(packet.to())).oldFailureSent(dead, since, world.now());
        }
      }
    }
    if (packet.messages().size() > FEW_MESSAGES) {
      int size = Overhead.of(packet.messages().size(), packet.checksum(), from.settings.keyring());
      size += packet.messages().stream().mapToInt(MessageSize::of).sum();
      if (size > Limits.PACKET_BYTES) {
        throw violation(from.name() + " sends a packet of " + size + " bytes");
      }
    }
  }

  /** Checks that only the member itself raises its incarnation. */
  private void check(Machine from, Message.Claim claim) {
    if (claim.incarnation() <= incarnations.getOrDefault(claim.node(), 0L)) {
      return;
    }
    Machine about = owners.get(claim.node());
    if (about == null) {
      throw violation(
          from.name() + " sends a claim about " + claim.node() + ", which never existed");
    }
    GossipCore core = about.core;
    long own = core == null ? about.snapshot.incarnation() : core.snapshot().incarnation();
    long highest = incarnations.merge(claim.node(), own, Math::max);
    if (claim.incarnation() > highest) {
      throw violation(
          from.name() + " sends " + claim + ", but the member has only reached " + highest);
    }
  }

  @Override
  public void reported(Machine at, Output.Event event) {
    MemberView view = view(at);
    switch (event) {
      case Changed changed -> changed(at, view, changed);
      case Output.Event.Fired fired -> {
        if (!view.events.add(fired.name())) {
          throw violation(at.name() + " reports the event " + fired.name() + " twice");
        }
      }
      default -> {}
    }
  }

  private MemberView view(Machine at) {
    MemberView view = views.get(at);
    if (view == null || view.run != at.run) {
      view = new MemberView(at.run);
      views.put(at, view);
    }
    return view;
  }

  private void changed(Machine at, MemberView view, Changed changed) {
    Member member = changed.member();
    note(at.name() + " " + changed.change() + " " + member.name() + " " + member.endpoint().port());
    Member before = view.members.get(member.name());
    boolean there =
        before != null && (before.status() == Status.ALIVE || before.status() == Status.LEAVING);
    boolean possible =
        switch (changed.change()) {
          case JOINED -> !there;
          case UPDATED, SUSPECTED, CLEARED, LEAVING, FAILED -> there;
          case LEFT, REAPED -> before != null;
        };
    if (!possible) {
      throw violation(at.name() + " reports " + changed + " after " + before);
    }
    Machine about = owners.get(member.name());
    boolean answers =
        about != null && about.isRunning() && about.endpoint.equals(member.endpoint());
    switch (changed.change()) {
      case FAILED -> {
        if (about != null && answers) {
          checkFailure(at, about);
        }
      }
      case JOINED -> {
        if (about != null && !about.isRunning() && world.now() - about.stoppedAt > STOPPED_NANOS) {
          throw violation(
              at.name() + " reports " + member.name() + " alive, which stopped long ago");
        }
      }
      default -> {}
    }
    if (member.suspected() || member.status() == Status.FAILED) {
      view.suspicions.putIfAbsent(member.name(), world.now());
    } else {
      view.suspicions.remove(member.name());
    }
    if (changed.change() == Output.Event.Change.REAPED) {
      view.members.remove(member.name());
    } else {
      view.members.put(member.name(), member);
    }
  }

  /**
   * Checks a failure of a live member: it is allowed only after a long time without an answer, and
   * not long after the next answer.
   */
  private void checkFailure(Machine at, Machine about) {
    long now = world.now();
    if (!world.network.isConnected(at, about)
        || world.network.loss > MAX_LOSS
        || now - about.startedAt < JOIN_NANOS
        || isFailureOfPredecessor(about)
        || isOldFailure(at, about)) {
      return;
    }
    if (now < about.pausedUntil) {
      long silence = now - about.pausedFrom;
      boolean probed = about.pausedFrom - changedAt < MAX_SUSPICION_NANOS;
      if (silence < MIN_SILENCE_NANOS && !probed && now - about.probedAt > MIN_SILENCE_NANOS) {
        throw violation(
            at.name() + " reports " + about.name() + " failed after only " + silence / 1e9 + " s");
      }
    }
    long since = Math.max(changedAt, Math.max(about.pausedUntil, at.pausedUntil));
    if (now - since > LAST_FAILURE_NANOS) {
      throw violation(at.name() + " reports " + about.name() + " failed, which answers");
    }
  }

  /**
   * Whether the failure of the predecessor may have reached a member that only knows its successor.
   */
  private boolean isFailureOfPredecessor(Machine successor) {
    return world.now() - successor.inheritedAt <= LAST_FAILURE_NANOS;
  }

  /**
   * Whether the failure may come from a member that was cut off or paused. Its suspicion is from
   * before, and it processes queued messages as new ones. Members that accept its claim pass on the
   * old suspicion.
   */
  private boolean isOldFailure(Machine at, Machine about) {
    String name = about.name();
    for (Map.Entry<Machine, MemberView> each : views.entrySet()) {
      Long since = each.getValue().suspicions.get(name);
      if (since != null && isOldSuspicion(each.getKey(), since)) {
        view(at).suspicions.merge(name, since, Math::min);
        return true;
      }
    }
    return view(at).acceptsOldFailure(name, world.now()) || isOldSuspicion(at, world.now());
  }

  private boolean isOldSuspicion(Machine of, long since) {
    long now = world.now();
    long back = now < of.pausedUntil ? changedAt : Math.max(changedAt, of.pausedUntil);
    return since < back + QUEUED_NANOS && now - back < MAX_SUSPICION_NANOS;
  }

  /** After all faults have ended, all member lists must be equal and correct. */
  void check(List<Machine> machines) {
    for (Machine machine : machines) {
      GossipCore core = machine.core;
      if (core == null || owners.get(machine.name()) != machine) {
        continue;
      }
      Map<String, Member> list = new TreeMap<>();
      for (Member member : core.members()) {
        if (list.put(member.name(), member) != null) {
          throw violation(machine.name() + " has " + member.name() + " twice");
        }
      }
      MemberView view = views.get(machine);
      if (view == null || !view.members.equals(list)) {
        throw violation(
            machine.name() + " has a member list that differs from its events: " + list);
      }
      owners.forEach((name, other) -> check(machine, list.get(name), other));
    }
  }

  /** Checks that all members have the failed one with that status. */
  void checkFailed(List<Machine> machines, Machine failed) {
    for (Machine machine : machines) {
      GossipCore core = machine.core;
      Member member = core == null ? null : core.member(failed.name());
      if (core != null && (member == null || member.status() != Status.FAILED)) {
        throw violation(
            machine.name() + " does not report " + failed.name() + " as failed: " + member);
      }
    }
  }

  private void check(Machine at, @Nullable Member member, Machine other) {
    String name = other.name();
    if (other.isRunning()) {
      if (member == null
          || member.status() != Status.ALIVE
          || member.suspected()
          || !member.endpoint().equals(other.endpoint)) {
        throw violation(at.name() + " does not report " + name + " as alive: " + member);
      }
    } else if (member != null && !removed.contains(name)) {
      Status status = expected.computeIfAbsent(name, _ -> member.status());
      if (member.status() != status) {
        throw violation(at.name() + " does not report " + name + " as " + status + ": " + member);
      }
    }
  }
}
