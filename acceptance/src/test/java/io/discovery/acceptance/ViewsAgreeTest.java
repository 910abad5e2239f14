package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every combination of two instances' conditions is a service of real agents. All views must say of
 * it what DNS does. {@code BudgetHealthTest} does the same for the budget of turns.
 */
class ViewsAgreeTest {
  private enum Condition {
    PASSING,
    WARNING,
    CRITICAL,
    MAINTENANCE,
    CRITICAL_IN_MAINTENANCE,
    DRAINED,
    ABSENT,
    ABSENT_IN_MAINTENANCE;

    boolean isAbsent() {
      return name().startsWith("ABSENT");
    }

    boolean isInMaintenance() {
      return name().endsWith("MAINTENANCE");
    }
  }

  /**
   * What the views say about a service.
   *
   * @param urgent for each incident of the service; an absence belongs to that of its machine
   */
  private record Views(
      String status,
      long onPage,
      long inWhy,
      String available,
      List<String> urgent,
      boolean absentInMetrics) {}

  /** Each has its own port, because services that fail on one port share their incident. */
  private record Pool(
      Condition first, Condition second, int threshold, boolean onlyPassing, int port) {
    String name() {
      return (first + "-" + second + "-" + threshold).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    long count(Predicate<Condition> wanted) {
      return Stream.of(first, second).filter(wanted).count();
    }

    long healthy() {
      return count(it -> it == Condition.PASSING || (it == Condition.WARNING && !onlyPassing));
    }

    long planned() {
      return count(it -> it.isInMaintenance() || it == Condition.DRAINED);
    }

    long absent() {
      return count(it -> it == Condition.ABSENT);
    }

    long answered() {
      long inService = 2 - planned() - absent();
      return healthy() * 100 < threshold * inService ? inService : healthy();
    }

    Views views() {
      boolean fails = healthy() + planned() + absent() < 2;
      List<String> urgent = fails ? List.of(String.valueOf(healthy() == 0)) : List.of();
      return new Views(
          status(), answered(), answered(), String.valueOf(healthy()), urgent, second.isAbsent());
    }

    String status() {
      if (healthy() + planned() < 2) {
        return healthy() == 0 ? "critical" : "degraded";
      }
      if (count(it -> it == Condition.WARNING) > 0) {
        return "warning";
      }
      return planned() > 0 ? "maintenance" : "passing";
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyViewSaysWhatDnsDoes(boolean onlyPassing) throws IOException {
    List<Pool> pools = pools(onlyPassing);
    String keys =
        """
        "dns_config": {"only_passing": %s},
        "notify": {"contacts": ["nobody"], "hold": "1s", "missing_after": "1s",
                   "channels": {"nobody": {"args": ["/bin/true"]}}}
        """
            .formatted(onlyPassing);
    try (Servers servers = new Servers("views-" + onlyPassing, 1, 1, _ -> keys)) {
      Agent server = servers.start().ready();
      Agent first = servers.client("first").ready();
      Agent stays = servers.client("stays").ready();
      Agent leaves = servers.client("leaves").ready();
      for (Pool each : pools) {
        declare(first, each);
        declare(each.second.isAbsent() ? leaves : stays, each);
      }
      Eventually.awaitTrue("all instances answer", () -> allAnswer(server, pools));
      for (Pool each : pools) {
        change(first, each.name(), each.first);
        change(each.second.isAbsent() ? leaves : stays, each.name(), each.second);
      }
      leaves.signal("TERM");
      Eventually.await("the views agree", () -> disagreements(server, pools), List::isEmpty);
      for (Pool each : pools) {
        assertEquals(
            each.answered(),
            server.dig().brief(each.name() + ".service.consul", "SRV").size(),
            each.name());
      }
    }
  }

  private static List<Pool> pools(boolean onlyPassing) {
    List<Pool> pools = new ArrayList<>();
    for (Condition first : Condition.values()) {
      for (Condition second : Condition.values()) {
        if (!first.isAbsent() && first.compareTo(second) <= 0) {
          pools.add(new Pool(first, second, 0, onlyPassing, 10_000 + pools.size()));
          pools.add(new Pool(first, second, 60, onlyPassing, 10_000 + pools.size()));
        }
      }
    }
    return pools;
  }

  private static void declare(Agent agent, Pool pool) {
    agent.drop(
        pool.name() + ".json",
        """
        {"service": {"name": "%s", "port": %d, "protect_threshold": %d,
                     "check": {"ttl": "1h", "status": "passing"}}}
        """
            .formatted(pool.name(), pool.port(), pool.threshold));
  }

  private static boolean allAnswer(Agent server, List<Pool> pools) throws IOException {
    Json rows = get(server, "overview/services").get("Services");
    return rows.elements().stream().filter(it -> it.get("Answered").number() == 2).count()
        == pools.size();
  }

  private static void change(Agent agent, String id, Condition wanted) throws IOException {
    if (wanted.isInMaintenance()) {
      put(agent, "service/maintenance/" + id + "?enable=true");
    }
    switch (wanted) {
      case WARNING -> put(agent, "check/warn/service:" + id);
      case CRITICAL, CRITICAL_IN_MAINTENANCE -> put(agent, "check/fail/service:" + id);
      case DRAINED -> put(agent, "service/weight/" + id + "?enable=true&weight=0");
      case PASSING, MAINTENANCE, ABSENT, ABSENT_IN_MAINTENANCE -> {}
    }
  }

  private static List<String> disagreements(Agent server, List<Pool> pools) throws IOException {
    Json rows = get(server, "overview/services").get("Services");
    List<Json> incidents = get(server, "notify/status").get("Incidents").elements();
    String metrics = server.http().get("/v1/agent/metrics?format=prometheus").body();
    for (Pool pool : pools) {
      String name = pool.name();
      Json row = rows.where("Name", name);
      Views found =
          new Views(
              row.get("Status").text(),
              row.get("Answered").number(),
              get(server, "agent/why/" + name)
                  .get("Instances")
                  .select("Answered", "true")
                  .elements()
                  .stream()
                  .count(),
              get(server, "timeline/availability/" + name + "?since=1s")
                  .get("Steps")
                  .elements()
                  .getLast()
                  .get("Healthy")
                  .text(),
              incidents.stream()
                  .filter(it -> it.get("Kind").text().equals("service"))
                  .filter(it -> it.get("Services").get(0).text().equals(name))
                  .map(it -> it.get("Urgent").text())
                  .toList(),
              metrics.contains("discovery_absent_instances{service=\"" + name + "\"} 1"));
      if (!found.equals(pool.views())) {
        return List.of(name + " should be " + pool.views() + ", not " + found);
      }
    }
    return List.of();
  }

  private static Json get(Agent agent, String path) throws IOException {
    return Json.of(agent.http().text("/v1/" + path));
  }

  private static void put(Agent agent, String path) throws IOException {
    agent.http().put("/v1/agent/" + path, "").requireSuccess();
  }
}
