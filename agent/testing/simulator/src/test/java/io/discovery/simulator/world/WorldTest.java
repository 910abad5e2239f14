package io.discovery.simulator.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorldTest {
  @Test
  void eventsHappenInOrderOfTimeAndThenOfScheduling() {
    World world = new World(1, false);
    List<String> happened = new ArrayList<>();
    world.after(20, () -> happened.add("late"));
    world.after(10, () -> happened.add("first at the same time"));
    world.after(10, () -> happened.add("second at the same time"));
    world.after(5, () -> world.after(0, () -> happened.add("scheduled by an event")));
    world.after(99, () -> happened.add("after the end"));
    world.runUntil(50);
    assertEquals(
        List.of(
            "scheduled by an event", "first at the same time", "second at the same time", "late"),
        happened);
    assertEquals(50, world.now());
  }

  @Test
  void manyEventsHappenInOrder() {
    World world = new World(1, false);
    RandomSource random = new RandomSource(5);
    List<Long> happened = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      world.after(
          random.between(0, 500),
          () -> {
            happened.add(world.now());
            if (random.nextBoolean()) {
              world.after(random.between(0, 50), () -> happened.add(world.now()));
            }
          });
    }
    world.runUntil(1_000);
    assertTrue(happened.size() > 2_500, "events: " + happened.size());
    assertEquals(happened.stream().sorted().toList(), happened);
  }

  @Test
  void negativeDelaysAndTooManyEventsAreRefused() {
    World world = new World(1, false);
    assertThrows(IllegalArgumentException.class, () -> world.after(-1, () -> {}));
    for (int i = 0; i < World.MAX_WAITING; i++) {
      world.after(i, () -> {});
    }
    assertThrows(IllegalStateException.class, () -> world.after(0, () -> {}));
  }

  @Test
  void theSameSeedGivesTheSameChoicesAndForksAreIndependent() {
    assertEquals(draws(new World(7, false)), draws(new World(7, true)));
    assertNotEquals(draws(new World(7, false)), draws(new World(8, false)));
    World one = new World(7, false);
    World other = new World(7, false);
    draws(one);
    var _ = other.random();
    assertEquals(draws(one), draws(other));
  }

  private static List<Integer> draws(World world) {
    RandomSource random = world.random();
    List<Integer> drawn = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      drawn.add(random.below(1000));
    }
    return drawn;
  }

  @Test
  void aTraceIsKeptOnlyOnRequestAndUpToALimit() {
    World silent = new World(1, false);
    silent.log(() -> "not kept");
    assertEquals(List.of(), silent.trace());
    World traced = new World(1, true);
    traced.after(1_500_000_000, () -> traced.log(() -> "here"));
    traced.runUntil(2_000_000_000);
    assertEquals(List.of("   1.500000 here"), traced.trace());
    for (int i = 0; i < World.MAX_LINES; i++) {
      traced.log(() -> "more");
    }
    assertEquals(World.MAX_LINES, traced.trace().size());
    assertTrue(traced.trace().getFirst().endsWith("more"));
  }
}
