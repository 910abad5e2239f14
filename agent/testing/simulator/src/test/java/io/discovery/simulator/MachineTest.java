package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.World;
import org.junit.jupiter.api.Test;

class MachineTest {
  @Test
  void aServerNeedNotNoticeFreeSpaceWhileItsDiskStalls() {
    World world = new World(1, false);
    Machine machine = new Machine(world, world.random());
    machine.fill(new SimulatedDisk(world.random()), 0, 100);
    assertEquals(world.now() + 100, machine.freeSpaceSince());
    machine.block(500);
    machine.block(300);
    machine.endFaults();
    assertEquals(world.now() + 500, machine.freeSpaceSince());
  }
}
