package io.discovery.acceptance.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.consul.Consul;
import io.discovery.acceptance.differential.Application.Symptom;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * During the same operations, discovery's clients notice only what Consul's do, or what {@code
 * docs/reference/consul-differences.md} lists. Afterwards all members, voters and services are
 * back.
 */
@Tag("release")
class ClusterDifferentialTest {
  /** Each operation once. */
  private static final int ROUND = 28;

  private static final int OPERATIONS = Integer.getInteger("differential.operations", ROUND);
  private static final long SEED = Long.getLong("differential.first", 1);

  /** A cluster of Consul that does not recover is no fault of discovery, and is replaced. */
  private static final int SPARE_CLUSTERS = 3;

  private record Seen(Operation during, Symptom symptom) {}

  @Test
  void clientsNoticeNoMoreThanWithConsul() throws Exception {
    KnownDifferences known =
        new KnownDifferences("| reason | operation | at | part | Consul | discovery |");
    try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<List<Seen>> running =
          pool.submit(() -> run("Consul", Consul.distribution(), SPARE_CLUSTERS));
      List<Seen> ours = run("discovery", Distribution.BUILT, 0);
      List<Seen> consul = running.get();
      assertEquals(
          List.of(),
          ours.stream().distinct().filter(each -> !isAccepted(each, consul, known)).toList(),
          "to repeat the order: -Ddifferential.first=" + SEED);
    }
  }

  /**
   * Whether a request meets a failure is chance, so only the manual accepts a status, and only a
   * long run verifies that Consul sends it, too. A loss is certain, and is compared directly. A
   * restart must lose nothing, although Consul takes it for a stop.
   */
  private static boolean isAccepted(Seen seen, List<Seen> consul, KnownDifferences known) {
    Operation during = seen.during();
    Symptom symptom = seen.symptom();
    boolean chance = symptom.part().endsWith("status");
    if (!chance && during.kind() != Operation.Kind.RESTART && consul.contains(seen)) {
      return true;
    }
    boolean shared =
        OPERATIONS <= ROUND
            || consul.stream()
                .anyMatch(each ->
                    each.during().kind() == during.kind() && each.symptom().equals(symptom));
    String theirs = chance && shared ? symptom.value() : "";
    return known.lists(
        new Case.Difference(
            during.toString(), List.of(symptom.place()), symptom.part(), theirs, symptom.value()));
  }

  private static List<Seen> run(String name, Distribution product, int spareClusters)
      throws IOException {
    List<Seen> seen = new ArrayList<>();
    Deque<Operation> plan = new ArrayDeque<>(Operation.plan(SEED, OPERATIONS));
    for (int replaced = 0; !plan.isEmpty(); replaced++) {
      try (OperatedCluster cluster = new OperatedCluster(product)) {
        for (; !plan.isEmpty(); plan.removeFirst()) {
          Operation next = plan.getFirst();
          var symptoms = cluster.perform(next);
          System.out.printf("%s, %s: %s%n", name, next, symptoms);
          symptoms.keySet().forEach(each -> seen.add(new Seen(next, each)));
        }
      } catch (IOException | AssertionError e) {
        String failure = "%s, %s: %s".formatted(name, plan.getFirst(), e);
        System.out.println(failure);
        if (replaced == spareClusters) {
          throw new AssertionError(failure, e);
        }
      }
    }
    return seen;
  }
}
