package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The times at which checks run, also over reloads and restarts. */
class ScheduleTest {
  private static final int MANY = 100;

  /** The interval of all checks in this test. */
  private static final long INTERVAL = 10 * SECOND;

  private static final Settings SETTINGS =
      new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7);

  private final SimulatedMachine machine = SimulatedMachine.ready();

  private static Declaration many(String... more) {
    Stream<String> ids =
        Stream.concat(IntStream.range(0, MANY).mapToObj(i -> "check" + i), Stream.of(more));
    return new Declaration(List.of(), ids.map(id -> SimulatedMachine.tcp(id, "")).toList());
  }

  /** Lets time pass; every run takes a millisecond. */
  private void run(long nanos) {
    for (long end = machine.now + nanos; machine.now < end; ) {
      machine.pass(SECOND / 1000);
      for (Output.Run run : List.copyOf(machine.running.values())) {
        machine.ends(run.check().id(), CheckStatus.PASSING, "well");
      }
      machine.commit();
    }
  }

  /** The offset of each check's last run in the interval. */
  private Map<String, Long> offsets() {
    Map<String, Long> offsets = new TreeMap<>();
    machine.runs.forEach((id, at) -> offsets.put(id, at.getLast() % INTERVAL / 10_000_000));
    return offsets;
  }

  private int running() {
    return machine.running.size();
  }

  @Test
  void afterARestartKnownChecksAreSpreadAndANewOneRunsAtOnce() {
    machine.file("many.json", many());
    assertEquals(MANY, running(), "all are new");
    run(SECOND);
    machine.files.put("many.json", many("fresh"));
    machine.runs.clear();
    machine.restart(SETTINGS);
    assertTrue(machine.run("fresh").isPresent());
    assertTrue(running() <= 2, running() + " at once");
    run(SECOND);
    assertTrue(machine.runs.size() > MANY / 3 && machine.runs.size() < MANY * 2 / 3);
    run(SECOND + SECOND / 10);
    assertEquals(MANY + 1, machine.runs.size());
  }

  @Test
  void aNewCheckRunsAtOnceAfterTheFirstViewOfTheCatalog() {
    machine.file("many.json", many());
    run(SECOND);
    machine.files.put("many.json", many("fresh"));
    machine.state = new LocalState(SETTINGS);
    machine.running.clear();
    machine.take(new Input.Restored(List.of(), List.of()));
    machine.take(new Input.FilesInEffect(new TreeMap<>(machine.files)));
    assertTrue(running() <= 1, running() + " at once");
    machine.observe();
    assertTrue(machine.run("fresh").isPresent());
    assertTrue(running() <= 2, running() + " at once");
  }

  @Test
  void eachCheckKeepsItsTimesOverReloadsAndRestarts() {
    machine.file("many.json", many());
    run(2 * INTERVAL);
    Map<String, Long> offsets = offsets();
    assertTrue(offsets.values().stream().distinct().count() > MANY / 2, "they are spread");
    machine.file("many.json", many("another"));
    machine.take(new Input.Reloaded());
    run(INTERVAL);
    assertTrue(offsets().entrySet().containsAll(offsets.entrySet()));
    machine.restart(SETTINGS);
    run(2 * INTERVAL);
    assertTrue(offsets().entrySet().containsAll(offsets.entrySet()));
  }
}
