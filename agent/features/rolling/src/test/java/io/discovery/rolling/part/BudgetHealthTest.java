package io.discovery.rolling.part;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.History;
import io.discovery.catalog.Samples;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A healthy instance gets a turn exactly if the views call its only peer healthy. */
class BudgetHealthTest {
  @ParameterizedTest
  @CsvSource({"false, 0", "false, 60", "true, 0", "true, 60"})
  void theBudgetCountsWhatTheViewsCount(boolean onlyPassing, int threshold) {
    for (String type : List.of("tcp", Check.MAINTENANCE, Check.ANNOUNCEMENT, Check.WEIGHT)) {
      for (CheckStatus status : CheckStatus.values()) {
        History history = new History(new RollingPart());
        Check check = new Check("c", "c", status, "", "", "web", "", List.of(), type, 0);
        history.apply(History.register("a", web(1, threshold)));
        history.apply(
            History.register("b", web(type.equals(Check.WEIGHT) ? 0 : 1, threshold), check));
        int healthy = ServiceHealth.of(history.now(), "web", onlyPassing).healthy();
        Turn.Request request =
            new Turn.Request("1", List.of("web"), false, Turn.State.WAITING, "kim", "", 60_000, "");
        history.apply(
            new RollingCommands.Declare("a", 0, List.of(request.withOnlyPassing(onlyPassing))));
        assertEquals(
            healthy == 2 ? Turn.State.HELD : Turn.State.WAITING,
            RollingState.in(history.now()).of("a").turns().getFirst().state(),
            type + " " + status);
      }
    }
  }

  private static Service web(int weight, int threshold) {
    return Samples.protectedAt(threshold, Samples.service("web"))
        .withWeights(new Weights(weight, weight));
  }
}
