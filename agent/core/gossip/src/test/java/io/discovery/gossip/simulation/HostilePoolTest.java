package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import io.discovery.gossip.Input;
import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After an attack with arbitrary messages the members of a pool agree again. */
@Tag("seeds")
class HostilePoolTest {
  /**
   * {@code -Dgossip.attacks=100000} runs more attacks, {@code -Dgossip.first} starts at another
   * seed.
   */
  private static final long ATTACKS = Long.getLong("gossip.attacks", 20);

  private static final long FIRST = Long.getLong("gossip.first", 0);

  @Test
  void membersAgreeAfterAnAttack() {
    new Seeds(FIRST, ATTACKS).each(seed -> new Attack(seed).run());
  }

  private static final class Attack implements World.Observer {
    private static final long ATTACK_NANOS = 30 * World.SECOND;
    private static final long RECOVERY_NANOS = 240 * World.SECOND;
    private static final long DETECTION_NANOS = 60 * World.SECOND;
    private static final long BROADCAST_NANOS = 10 * World.SECOND;
    private static final int MAX_MEMBERS = 8;

    /** Addresses without a member; the last one is that of the attacker. */
    private static final int UNUSED_ADDRESSES = 3;

    private final Pool pool;
    private final List<Machine> members;
    private final World world;
    private final Machine attackerHost;
    private final HostileMember attacker;
    private final Set<Machine> receivers = new HashSet<>();
    private boolean over;

    Attack(long seed) {
      int size = 3 + (int) (seed % (MAX_MEMBERS - 2));
      pool = new Pool(seed, size, 0, true, this).formed();
      members = List.copyOf(pool.machines);
      world = pool.world;
      for (int i = 0; i < UNUSED_ADDRESSES; i++) {
        world.machine(_ -> members.getFirst().settings);
      }
      attackerHost = world.machines.getLast();
      attacker = new HostileMember(seed, world, members);
    }

    void run() {
      long until = world.now() + ATTACK_NANOS;
      while (world.now() < until) {
        world.runUntil(world.now() + world.random.nextLong(World.SECOND / 5));
        Machine victim = members.get(world.random.nextInt(members.size()));
        if (world.random.nextInt(100) == 0) {
          world.kill(victim);
          world.start(victim);
        }
        world.deliver(
            victim,
            world.random.nextInt(5) == 0
                ? new Input.StreamRequest(0, attackerHost.endpoint, attacker.streamMessage())
                : new Input.Received(attackerHost.endpoint, attacker.messages()));
      }
      over = true;
      // If each member has received false addresses of all others, only an operator can connect
      // them again. A false address keeps its name until it has failed.
      world.runUntil(world.now() + DETECTION_NANOS);
      Input rejoin = new Input.Join(1, List.of(members.getFirst().endpoint), false);
      members.subList(1, members.size()).forEach(each -> world.deliver(each, rejoin));
      world.runUntil(world.now() + RECOVERY_NANOS);
      check();
    }

    private void check() {
      for (Machine one : members) {
        for (Machine other : members) {
          assertEquals(
              Member.Status.ALIVE, seen(one, other).status(), one.name() + " sees " + other.name());
          assertEquals(other.endpoint, seen(one, other).endpoint());
        }
      }
      world.deliver(members.getFirst(), new Input.Fire("deploy", new byte[0], false));
      world.runUntil(world.now() + BROADCAST_NANOS);
      assertEquals(members.size(), receivers.size(), "all members report an event");

      Machine victim = members.getLast();
      world.kill(victim);
      world.runUntil(world.now() + DETECTION_NANOS);
      for (Machine one : members.subList(0, members.size() - 1)) {
        assertEquals(Member.Status.FAILED, seen(one, victim).status());
      }
    }

    private static Member seen(Machine one, Machine other) {
      var core = one.core;
      assertNotNull(core, one.name() + " runs");
      Member member = core.member(other.name());
      assertNotNull(member, one.name() + " knows " + other.name());
      return member;
    }

    @Override
    public void reported(Machine at, Output.Event event) {
      if (event instanceof Output.Event.Fired fired && fired.name().equals("deploy")) {
        assertTrue(receivers.add(at), "a member reports an event once");
      }
    }

    @Override
    public @Nullable StreamMessage fakeAnswer(Machine at) {
      return over || at != attackerHost ? null : attacker.streamMessage();
    }

    /** The attacker sometimes answers a probe with further messages. */
    @Override
    public void sent(Machine from, Output.Packet packet) {
      if (!over && packet.to().equals(attackerHost.endpoint) && world.random.nextBoolean()) {
        List<Message> answer = new ArrayList<>(attacker.messages());
        for (Message message : packet.messages()) {
          if (message instanceof Message.Ping ping) {
            answer.add(new Message.Ack(ping.sequence(), new byte[] {1}));
          }
        }
        world.deliver(from, new Input.Received(attackerHost.endpoint, answer));
      }
    }
  }
}
