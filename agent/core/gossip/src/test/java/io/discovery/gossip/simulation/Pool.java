package io.discovery.gossip.simulation;

import io.discovery.gossip.Member;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.Settings;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.gossip.swim.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The machines of a pool of any size, with the tags and the timing of real agents. */
final class Pool {
  final World world;
  final List<Machine> machines = new ArrayList<>();

  /**
   * @param coordinates whether members maintain network coordinates, which costs memory for each
   *     pair
   */
  Pool(long seed, int members, double loss, boolean coordinates, World.Observer observer) {
    world = new World(seed, observer);
    world.network.loss = loss;
    for (int i = 0; i < members; i++) {
      String name = "node-" + i;
      Map<String, String> tags =
          Map.of(
              Member.ID, "00000000-0000-4000-8000-%012d".formatted(i), "role", "node", "dc", "dc1");
      machines.add(
          world.machine(endpoint ->
              new Settings(
                  name,
                  endpoint,
                  tags,
                  world.random.nextLong(),
                  Keyring.NONE,
                  Timing.LAN,
                  MembershipPolicy.OPEN,
                  coordinates,
                  SwimRules.OF_SWIM)));
    }
  }

  /** Starts all members, so that they know each other. */
  Pool formed() {
    world.form(machines);
    return this;
  }
}
