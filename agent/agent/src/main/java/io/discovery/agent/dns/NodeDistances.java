package io.discovery.agent.dns;

import io.discovery.dns.Distances;
import io.discovery.gossip.coordinate.CoordinateSpace;
import io.discovery.gossip.message.Coordinate;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A copy of the network coordinates for DNS, which cannot wait for the gossip thread. It is renewed
 * only while it is used. Any thread.
 */
public final class NodeDistances implements Supplier<Distances> {
  /** Age at which the copy is renewed, ns. Coordinates change slowly. */
  private static final long RENEW_NANOS = 10_000_000_000L;

  private record Copy(String ownNode, Map<String, Coordinate> coordinates) implements Distances {
    Copy {
      Map<String, Coordinate> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      anyCase.putAll(coordinates);
      coordinates = anyCase;
    }

    @Override
    public long nanos(String from, String to) {
      Coordinate a = coordinates.get(from);
      Coordinate b = coordinates.get(to);
      return a == null || b == null ? UNKNOWN : CoordinateSpace.nanosBetween(a, b);
    }
  }

  private final String node;
  private final Supplier<CompletionStage<? extends Map<String, Coordinate>>> coordinates;
  private final AtomicLong renewAt = new AtomicLong(System.nanoTime());
  private volatile Distances latest;

  /**
   * @param node name of this agent's node
   * @param coordinates asks for the coordinates by node name
   */
  public NodeDistances(
      String node, Supplier<CompletionStage<? extends Map<String, Coordinate>>> coordinates) {
    this.node = node;
    this.coordinates = coordinates;
    latest = new Copy(node, Map.of());
  }

  /** Returns the same object until the copy is renewed. */
  @Override
  public Distances get() {
    long now = System.nanoTime();
    long due = renewAt.get();
    if (now - due >= 0 && renewAt.compareAndSet(due, now + RENEW_NANOS)) {
      var _ = coordinates.get().thenAccept(known -> latest = new Copy(node, known));
    }
    return latest;
  }
}
