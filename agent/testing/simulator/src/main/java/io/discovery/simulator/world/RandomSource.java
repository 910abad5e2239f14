package io.discovery.simulator.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The only source of randomness. The seed creates the first one, and each part of a simulation has
 * a fork of its own. So an additional choice in one part does not change the choices of the others.
 */
public final class RandomSource {
  private final SplittableRandom random;

  /** The same seed gives the same choices on every machine. */
  public RandomSource(long seed) {
    this(new SplittableRandom(seed));
  }

  private RandomSource(SplittableRandom random) {
    this.random = random;
  }

  /** A new source, which depends on this one. */
  public RandomSource fork() {
    return new RandomSource(random.split());
  }

  /** A number from 0 to one less than the bound. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** A number between these, both included. */
  public long between(long least, long greatest) {
    return random.nextLong(least, greatest + 1);
  }

  /** True or false, with equal probability. */
  public boolean nextBoolean() {
    return random.nextBoolean();
  }

  /** True with a probability of one in so many. */
  public boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  /** True with a probability of so many per thousand. */
  public boolean permille(int parts) {
    return parts > 0 && random.nextInt(1000) < parts;
  }

  /** One of the elements. */
  public <T> T of(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** The elements in random order. */
  public <T> List<T> shuffled(List<T> these) {
    List<T> order = new ArrayList<>(these);
    for (int i = order.size(); i > 1; i--) {
      Collections.swap(order, i - 1, random.nextInt(i));
    }
    return order;
  }
}
