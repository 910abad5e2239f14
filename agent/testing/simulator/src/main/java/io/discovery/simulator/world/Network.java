package io.discovery.simulator.world;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages between numbered slots. Messages can be lost, delayed, duplicated and
 * reordered. Connections can be cut in one direction or both; a message in flight is lost if its
 * connection is cut before it arrives.
 *
 * @param <M> the type of messages; they are delivered as they are, so they should be immutable
 */
public final class Network<M> {
  /** The number of messages in flight; further ones are lost, as in a queue that overflows. */
  static final int MAX_IN_FLIGHT = 10_000;

  /**
   * The number of slots, which are numbered from 0. The connections that are cut are the bits of
   * one long for each slot.
   */
  public static final int MAX_SLOTS = Long.SIZE;

  /** Receives the messages to a slot. */
  @FunctionalInterface
  public interface Receiver<M> {
    /** Receives one message. */
    void receive(int from, M message);
  }

  private final World world;
  private final RandomSource random;
  private final UnaryOperator<Object> shown;
  private final List<@Nullable Receiver<M>> slots = new ArrayList<>();

  /** For each slot, a bit for each other slot that does not receive its messages. */
  private final long[] cuts = new long[MAX_SLOTS];

  private NetworkConditions conditions = NetworkConditions.GOOD;
  private int inFlight;

  /** Creates a network without slots, in good conditions. */
  public Network(World world) {
    this(world, message -> message);
  }

  /**
   * Creates a network without slots, in good conditions.
   *
   * @param shown converts a message for the trace
   */
  public Network(World world, UnaryOperator<Object> shown) {
    this.world = world;
    this.random = world.random();
    this.shown = shown;
  }

  /** Adds a slot. */
  public void join(int slot, Receiver<M> receiver) {
    if (slot >= MAX_SLOTS) {
      throw new IllegalArgumentException("slot " + slot + " of " + MAX_SLOTS);
    }
    while (slots.size() <= slot) {
      slots.add(null);
    }
    slots.set(slot, receiver);
  }

  /** Sets the conditions for messages that are sent from now on. */
  public void conditions(NetworkConditions next) {
    conditions = next;
  }

  /** Cuts the connection in one direction. */
  public void cut(int from, int to) {
    cuts[from] |= 1L << to;
  }

  private boolean isCut(int from, int to) {
    return (cuts[from] >>> to & 1) != 0;
  }

  /** Whether the connection in this direction is open. */
  public boolean reaches(int from, int to) {
    return !isCut(from, to);
  }

  /** Cuts the connections between these slots and all others, in both directions. */
  public void isolate(Set<Integer> side) {
    for (int one = 0; one < slots.size(); one++) {
      for (int other = 0; other < slots.size(); other++) {
        if (side.contains(one) != side.contains(other)) {
          cut(one, other);
        }
      }
    }
  }

  /** Restores all connections. */
  public void heal() {
    Arrays.fill(cuts, 0);
  }

  /** Sends a message, which may be lost. */
  public void send(int from, int to, M message) {
    // The random values are always drawn, so that a cut does not change later choices.
    boolean lost = random.permille(conditions.lossPermille());
    boolean twice = random.permille(conditions.duplicatePermille());
    long first = delay();
    long second = twice ? delay() : 0;
    if (lost || isCut(from, to)) {
      world.log(() -> "lost " + from + ">" + to + " " + shown.apply(message));
      return;
    }
    carry(from, to, message, first);
    if (twice) {
      carry(from, to, message, second);
    }
  }

  private long delay() {
    long nanos = random.between(conditions.minNanos(), conditions.maxNanos());
    return random.permille(conditions.latePermille())
        ? nanos * (random.below(NetworkConditions.LATE_FACTOR) + 1)
        : nanos;
  }

  private void carry(int from, int to, M message, long nanos) {
    if (inFlight >= MAX_IN_FLIGHT) {
      world.log(() -> "overflow " + from + ">" + to + " " + shown.apply(message));
      return;
    }
    inFlight++;
    world.after(nanos, () -> arrive(from, to, message));
  }

  private void arrive(int from, int to, M message) {
    inFlight--;
    Receiver<M> receiver = to < slots.size() ? slots.get(to) : null;
    if (receiver != null && !isCut(from, to)) {
      receiver.receive(from, message);
    }
  }
}
