package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.discovery.acceptance.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Every ordinary event keeps the promises of docs/start/promises.md, in every lasting state. The
 * events of a state follow each other on one site, and only the checker judges them.
 *
 * <p>{@code -Dlife.pairs=PATTERN} selects pairs by names such as {@code PAUSED/REBOOT}. Without it,
 * {@code -Dlife.seed} draws one state and a few events. A run waits three seconds for its turn, and
 * with {@code -Dlife.defaults=true} as long as the module does by default.
 */
@Tag("container")
@Tag("own-fleet")
@Tag("release")
class LifeTest extends Scenario {
  private static final int DRAWN_EVENTS = 3;

  private final ShopSite site = closeAtEnd(new ShopSite());

  private record Pair(LastingState state, Event event) {
    @Override
    public String toString() {
      return state + "/" + event;
    }
  }

  @BeforeAll
  void start() {
    site.start();
  }

  @TestFactory
  List<DynamicTest> thePromisesAreKept() {
    List<Pair> pairs = selected();
    List<DynamicTest> steps = new ArrayList<>();
    for (LastingState state : pairs.stream().map(Pair::state).distinct().toList()) {
      steps.add(step(state + " begins", () -> enter(state)));
      pairs.stream()
          .filter(pair -> pair.state() == state)
          .forEach(pair -> steps.add(step(pair.toString(), () -> live(pair))));
      steps.add(step(state + " ends", () -> leave(state)));
    }
    return steps;
  }

  private DynamicTest step(String name, Runnable action) {
    return dynamicTest(
        name,
        () -> {
          System.out.println(name);
          action.run();
          site.settle();
          site.observer.assertPromisesKept();
        });
  }

  private void enter(LastingState state) {
    state.enter(site);
    if (state.holdsChange()) {
      site.assertFleetStates(state == LastingState.FAILED ? "failed" : "held");
    }
  }

  /** With two runs of Puppet, because only the second one must change nothing. */
  private void leave(LastingState state) {
    state.leave(site);
    site.settle();
    if (state.holdsChange()) {
      site.assertFleetStates("ok");
    }
  }

  private void live(Pair pair) {
    if (pair.state().isOver(site)) {
      pair.state().enter(site);
    }
    pair.event().occur(site);
  }

  private static List<Pair> selected() {
    List<Pair> all =
        Stream.of(LastingState.values())
            .flatMap(state -> Stream.of(Event.values()).map(event -> new Pair(state, event)))
            .filter(pair -> pair.event().canOccur(pair.state()))
            .toList();
    String pattern = System.getProperty("life.pairs");
    if (pattern != null) {
      List<Pair> named = all.stream().filter(pair -> pair.toString().matches(pattern)).toList();
      if (named.isEmpty()) {
        throw new IllegalArgumentException("life.pairs matches none of " + all);
      }
      return named;
    }
    List<Pair> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(Long.getLong("life.seed", 41)));
    LastingState state = shuffled.getFirst().state();
    List<Pair> drawn =
        shuffled.stream().filter(pair -> pair.state() == state).limit(DRAWN_EVENTS).toList();
    return all.stream().filter(drawn::contains).toList();
  }
}
