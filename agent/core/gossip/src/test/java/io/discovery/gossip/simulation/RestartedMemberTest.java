package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.gossip.Input;
import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.Changed;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The gossip of the restarts in {@code bench/scale.py}; {@code -Dgossip.members} sets the size. */
class RestartedMemberTest {
  private static final int MEMBERS = Integer.getInteger("gossip.members", 100);
  private static final long SEED = Long.getLong("gossip.first", 3);
  private static final int SERVERS = 3;

  @Test
  void aRestartedServerMakesNoOtherMemberFail() {
    Set<String> failed = new TreeSet<>();
    World.Observer observer =
        new World.Observer() {
          @Override
          public void reported(Machine at, Output.Event event) {
            if (event instanceof Changed changed && changed.change() == Change.FAILED) {
              failed.add(changed.member().name());
            }
          }
        };
    Pool pool = new Pool(SEED, MEMBERS, 0.01, false, observer).formed();
    World world = pool.world;
    List<Machine> servers = pool.machines.subList(0, SERVERS);
    Machine killed = servers.getFirst();
    world.kill(killed);
    servers
        .subList(1, SERVERS)
        .forEach(each -> world.deliver(each, new Input.ConnectionLost(killed.name())));
    world.runUntil(world.now() + 5 * World.SECOND);
    world.start(killed);
    world.deliver(killed, new Input.Join(1, List.of(servers.getLast().endpoint), false));
    // The servers are short of CPU while the clients reconnect, and some connections break.
    for (int second = 0; second < 90; second++) {
      for (Machine server : servers) {
        Machine client = pool.machines.get(world.random.nextInt(SERVERS, MEMBERS));
        world.deliver(server, new Input.ConnectionLost(client.name()));
        world.pause(server, World.SECOND / 2);
      }
      world.runUntil(world.now() + World.SECOND);
    }
    failed.remove(killed.name());
    assertEquals(Set.of(), failed);
    for (Machine server : servers) {
      for (Machine each : pool.machines) {
        Member seen = Objects.requireNonNull(server.core).member(each.name());
        assertEquals(Member.Status.ALIVE, Objects.requireNonNull(seen).status(), each.name());
      }
    }
  }
}
