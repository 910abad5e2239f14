package io.discovery.simulator.agents;

import io.discovery.localstate.Input;
import io.discovery.localstate.Output;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The stored API registrations and the checkpoint of an agent. Writes are carried out one after the
 * other, and those that are pending when a process ends are lost. A changed id is unsure until the
 * change is durable.
 */
final class RegistrationDisk {
  private static final long MAX_WRITE_NANOS = 20_000_000;

  private final World world;
  private final RandomSource random;
  private final SortedMap<String, ServiceDefinition> services = new TreeMap<>();
  private final Map<String, Integer> unsure = new HashMap<>();
  private Checkpoint checkpoint = Checkpoint.EMPTY;
  private long checkpointAt;
  private int process;
  private long busyUntil;

  RegistrationDisk(World world) {
    this.world = world;
    random = world.random();
  }

  /** The process ends. */
  void killed() {
    process++;
    busyUntil = 0;
  }

  /** A new process starts. From now on, the content of the disk is valid for the unsure ids. */
  void processStarted(ExpectedDefinitions declared) {
    declared.processStarted(services, unsure.keySet());
    unsure.clear();
  }

  /** The registrations that the process reads at its start. */
  Input.Restored read() {
    Duration age = Duration.ofNanos(world.now() - checkpointAt);
    Resumption crash = Resumption.of(checkpoint, /* last= */ false, /* sameBoot= */ true, age);
    return new Input.Restored(List.copyOf(services.values()), List.of(), List.of(), 0, crash);
  }

  void keep(Checkpoint next) {
    long at = world.now();
    write(() -> {
      checkpoint = next;
      checkpointAt = at;
    });
  }

  /**
   * Writes changes.
   *
   * @param ids the ids that they affect
   * @param waits whether callers wait for the write
   */
  void write(List<Output.Storing> changes, Iterable<String> ids, boolean waits) {
    for (Output.Storing each : changes) {
      write(() -> apply(each));
    }
    if (waits) {
      for (String id : ids) {
        unsure.merge(id, 1, Integer::sum);
        write(() -> unsure.computeIfPresent(id, (_, open) -> open == 1 ? null : open - 1));
      }
    }
  }

  private void write(Runnable what) {
    busyUntil = Math.max(busyUntil, world.now()) + random.between(0, MAX_WRITE_NANOS);
    int mine = process;
    world.after(
        busyUntil - world.now(),
        () -> {
          if (mine == process) {
            what.run();
          }
        });
  }

  private void apply(Output.Storing change) {
    switch (change) {
      case Output.Storing.PutService put ->
          services.put(put.service().service().id(), put.service());
      case Output.Storing.DropService drop -> services.remove(drop.id());
      case Output.Storing.PutCheck _,
          Output.Storing.DropCheck _,
          Output.Storing.PutIntervention _,
          Output.Storing.DropIntervention _ ->
          throw new IllegalStateException("not supported by this simulation: " + change);
    }
  }
}
