package io.discovery.gossip.simulation;

import io.discovery.gossip.GossipCore;
import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.Settings;
import io.discovery.gossip.message.Endpoint;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The host of one member, whose process may be stopped. */
final class Machine {
  /** Limit of packets that wait for the process; further ones are dropped, as by a socket. */
  private static final int BACKLOG = 500;

  final int index;
  final Endpoint endpoint;

  /** Members on different sides of a partition do not reach each other. */
  int side;

  /** Cut off from the network: connections to it time out instead of being refused. */
  boolean unplugged;

  /** Fraction of the packets from and to this machine that are lost. */
  double loss;

  /** Speed of its clock; 1 is correct. */
  double speed = 1;

  /** Number of starts. */
  int run;

  Settings settings;
  GossipSnapshot snapshot = GossipSnapshot.NOTHING;
  @Nullable GossipCore core;

  /** Whether it is leaving in this run; whether it has left in this run or an earlier one. */
  boolean leaving;

  boolean hasLeft;

  /** Start and end of the latest pause. */
  long pausedFrom;

  long pausedUntil;

  /** When it was stopped, and when another member was last told to probe it. */
  long stoppedAt;

  long probedAt = Long.MIN_VALUE / 2;

  /** When it took over the name of another machine. */
  long inheritedAt = Long.MIN_VALUE / 2;

  final Deque<Input> backlog = new ArrayDeque<>();
  long startedAt;

  /**
   * The next timer of the core, and the time at which the next wake-up is scheduled, by the clock
   * of the simulation.
   */
  long wakeAt = Long.MAX_VALUE;

  long scheduledAt = Long.MAX_VALUE;

  Machine(int index, Endpoint endpoint, Settings settings) {
    this.index = index;
    this.endpoint = endpoint;
    this.settings = settings;
  }

  String name() {
    return settings.name();
  }

  boolean isRunning() {
    return core != null;
  }

  void start(long now) {
    run++;
    startedAt = now;
    pausedUntil = 0;
    leaving = false;
    core = new GossipCore(settings, snapshot);
  }

  void stop(long now) {
    stoppedAt = now;
    core = null;
    backlog.clear();
    wakeAt = Long.MAX_VALUE;
  }

  void wait(Input input) {
    if (backlog.size() < BACKLOG) {
      backlog.add(input);
    }
  }

  Output step(long now, Input input) {
    GossipCore running = core;
    if (running == null) {
      throw new IllegalStateException(name() + " does not run");
    }
    Output output = running.step((long) ((now - startedAt) * speed), input);
    wakeAt = toWorld(output.wakeAt());
    return output;
  }

  long toWorld(long own) {
    return own == Long.MAX_VALUE ? own : startedAt + (long) (own / speed) + 1;
  }
}
