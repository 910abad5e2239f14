package io.discovery.backend;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A catalog in memory with five checked services on each node, which is changed by the real
 * commands. {@code -Dscale.nodes=N} sets the number of nodes.
 */
public final class LargeCatalog implements CatalogAccess {
  public static final int NODES = Integer.getInteger("scale.nodes", 300);

  /** The service that every agent follows. Like all others, it has 50 instances. */
  public static final Topic.Subscribable SHARED = new Topic.OfService("service-0");

  private static final int SERVICES_PER_NODE = 5;
  private static final int INSTANCES = 50;
  private static final int ROUNDS = 7;
  private static final double MIB = 1 << 20;

  private final TopicWatches watches = new TopicWatches();
  private volatile Snapshot state = Snapshot.EMPTY;

  public LargeCatalog() {
    for (int node = 0; node < NODES; node++) {
      register(node, CheckStatus.PASSING);
    }
  }

  private void register(int node, CheckStatus status) {
    List<Service> services = new ArrayList<>();
    List<Check> checks = new ArrayList<>();
    for (int i = 0; i < SERVICES_PER_NODE; i++) {
      String name = "service-" + (node / INSTANCES * SERVICES_PER_NODE + i);
      services.add(Service.of(name, name, 8000 + i, "blue"));
      checks.add(
          new Check(
              name,
              name,
              i == 0 ? status : CheckStatus.PASSING,
              "",
              "HTTP GET: 200 OK",
              name,
              name,
              List.of("blue"),
              "http",
              1));
    }
    Node machine =
        Node.ofAgent(
            "node-" + node, new UUID(0, node).toString(), "10.0." + node / 250 + "." + node % 250);
    var _ = submit(new Command.Register(machine, false, services, checks));
  }

  /**
   * Changes the shared service several times and prints how long it took until all had the change.
   *
   * @param subscribe has all agents wait for the next change, and returns their answers
   */
  public void measure(String what, Supplier<List<CompletableFuture<?>>> subscribe) {
    List<Long> millis = new ArrayList<>();
    double heap = 0;
    for (int round = 0; round < ROUNDS; round++) {
      List<CompletableFuture<?>> answers = subscribe.get();
      if (round == 1) {
        System.gc();
        heap = (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) / MIB;
      }
      long begun = System.nanoTime();
      register(0, round % 2 == 0 ? CheckStatus.CRITICAL : CheckStatus.PASSING);
      CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
          .orTimeout(2, TimeUnit.MINUTES)
          .join();
      millis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
    }
    System.out.printf(
        Locale.ROOT,
        "%d nodes, %s: heap %.0f MiB, ms until all have a change: %s%n",
        NODES,
        what,
        heap,
        millis);
  }

  @Override
  public PublishedState published() {
    return new PublishedState(state, 1, "10.0.0.1:8300");
  }

  @Override
  public CompletionStage<Applied> submit(Command command) {
    ApplyResult result = Apply.apply(state, state.index() + 1, 0, command);
    state = result.next();
    watches.wake(result.changed(), result.next());
    return CompletableFuture.completedStage(new Applied(result.next().index(), result.result()));
  }

  @Override
  public Watch watch(Topic topic, long index, Runnable wake) {
    return watches.add(topic, index, wake, () -> state);
  }
}
