package io.discovery.simulator;

import io.discovery.simulator.FaultSchedule.Fault;
import io.discovery.simulator.ScriptedFaults.Script;
import io.discovery.world.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The faults and cluster sizes that a run chooses from. A narrow mix has nothing that {@link #ALL}
 * lacks, but its faults occur more often.
 *
 * @param voters the numbers of voters at the start; the operator does not exceed the largest
 */
record FaultMix(List<Fault> faults, List<Script> scripts, List<Integer> voters) {

  /** Small clusters are cheap to simulate and the most common. */
  static final FaultMix ALL =
      new FaultMix(
          List.of(Fault.values()),
          List.of(Script.values()),
          List.of(1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7));

  /** One in so many kinds of faults is left out of a run of {@link #ALL}. */
  private static final int ONE_IN_IS_LEFT_OUT = 4;

  /** Scripts count as so many further kinds there. */
  private static final int WEIGHT_OF_SCRIPTS = 3;

  /** Only these faults, with three voters. */
  static FaultMix of(Fault... faults) {
    return new FaultMix(List.of(faults), List.of(), List.of(3));
  }

  /** Only these scripts, with three voters. */
  static FaultMix of(Script... scripts) {
    return new FaultMix(List.of(Fault.SCRIPTED), List.of(scripts), List.of(3));
  }

  /** Adds faults; each is as likely as a script. */
  FaultMix and(Fault... more) {
    List<Fault> all = new ArrayList<>(faults);
    Collections.addAll(all, more);
    return new FaultMix(List.copyOf(all), scripts, voters);
  }

  FaultMix withVoters(int count) {
    return new FaultMix(faults, scripts, List.of(count));
  }

  int maxVoters() {
    return Collections.max(voters);
  }

  /**
   * The kinds of faults of one run. A run of {@link #ALL} leaves out some, so that the others occur
   * undisturbed (Groce et al., "Swarm Testing", ISSTA 2012).
   */
  List<Fault> select(RandomSource random) {
    if (!equals(ALL)) {
      return faults;
    }
    List<Fault> kinds = new ArrayList<>();
    for (Fault each : faults) {
      if (!random.oneIn(ONE_IN_IS_LEFT_OUT)) {
        kinds.add(each);
      }
    }
    kinds.addAll(Collections.nCopies(WEIGHT_OF_SCRIPTS, Fault.SCRIPTED));
    return kinds;
  }
}
