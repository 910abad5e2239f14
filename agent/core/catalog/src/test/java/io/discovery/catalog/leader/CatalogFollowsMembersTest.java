package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.Input;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Random histories: members join, fail and leave; servers learn of it late and restart; leaders
 * change; their commands are lost or delayed; old states are restored. Once all this has stopped,
 * the catalog must agree with the members.
 */
class CatalogFollowsMembersTest {
  private static final int RUNS = 400;
  private static final int EVENTS = 250;
  private static final int SERVERS = 3;
  private static final int AGENTS = 5;
  private static final List<MemberStatus> STATUSES = List.of(MemberStatus.values());
  private static final Duration RECONNECT = Duration.ofDays(3);

  /** One history, determined by its seed. */
  private static final class Run {
    private final Random random;
    private final Map<String, Agent> members = new TreeMap<>();
    private final List<Map<String, Agent>> views = new ArrayList<>();
    private final List<Reconciliation> servers = new ArrayList<>();
    private final List<Command> delayed = new ArrayList<>();
    private final List<Snapshot> saved = new ArrayList<>();
    private Snapshot now = Snapshot.EMPTY;
    private int leader;
    private long clock;

    Run(long seed) {
      random = new Random(seed);
      for (int i = 0; i < SERVERS; i++) {
        members.put("s" + i, new Agent("s" + i, "s" + i, "10.0.0." + i, MemberStatus.ALIVE));
        views.add(new TreeMap<>());
        servers.add(new Reconciliation(RECONNECT));
        restart(i);
      }
    }

    private void restart(int server) {
      views.set(server, new TreeMap<>(Map.of("s" + server, members.get("s" + server))));
      servers.set(server, new Reconciliation(RECONNECT));
    }

    private void apply(Command command) {
      now = Samples.after(now, command);
    }

    private List<Command> step(int server) {
      List<Agent> seen = List.copyOf(views.get(server).values());
      Input pathState = new Input(server == leader, now, "s" + server, seen, true);
      return servers.get(server).step(clock, pathState).commands();
    }

    void event() {
      String agent = "a" + random.nextInt(AGENTS);
      int server = random.nextInt(SERVERS);
      switch (random.nextInt(14)) {
        case 0, 1, 2 -> change(agent);
        case 3, 4 -> learn(server, agent);
        case 5 -> views.set(server, new TreeMap<>(members));
        case 6 -> leader = server;
        case 7 -> restart(server);
        case 8 -> clock += Duration.ofSeconds(random.nextInt(40)).toNanos();
        case 9 -> saved.add(now);
        case 10 -> {
          if (!saved.isEmpty() && random.nextInt(4) == 0) {
            restore(saved.get(random.nextInt(saved.size())));
          }
        }
        case 11 -> {
          delayed.forEach(this::apply);
          delayed.clear();
        }
        default -> {
          for (int i = 0; i < SERVERS; i++) {
            step(i).forEach(this::propose);
          }
        }
      }
    }

    private void propose(Command command) {
      switch (random.nextInt(8)) {
        case 0 -> {}
        case 1 -> delayed.add(command);
        default -> apply(command);
      }
    }

    private void change(String name) {
      MemberStatus memberStatus = STATUSES.get(random.nextInt(STATUSES.size()));
      if (random.nextInt(6) == 0) {
        members.remove(name);
      } else {
        String id = name + random.nextInt(2);
        members.put(name, new Agent(name, id, "10.0.1.1", memberStatus));
        if (memberStatus == MemberStatus.ALIVE && random.nextBoolean()) {
          register(name);
        }
      }
    }

    /** The agent registers its node and service. The leader has seen it as a member by then. */
    private void register(String name) {
      learn(leader, name);
      step(leader).forEach(this::apply);
      Agent agent = Objects.requireNonNull(members.get(name));
      Node node = Node.ofAgent(name, agent.id(), agent.address());
      apply(new Command.Register(node, false, List.of(Service.of("web", "web", 80)), List.of()));
    }

    private void learn(int server, String name) {
      Agent agent = members.get(name);
      if (agent == null) {
        views.get(server).remove(name);
      } else {
        views.get(server).put(name, agent);
      }
    }

    private void restore(Snapshot state) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      StateStream.encode(state).forEachRemaining(bytes::writeBytes);
      String digest = PendingRestore.digest(PendingRestore.initialDigest("r"), bytes.toByteArray());
      apply(new Command.RestoreBegin("r"));
      apply(new Command.RestorePart("r", 0, bytes.toByteArray()));
      apply(new Command.RestoreEnd("r", 1, digest));
    }

    /** From now on all changes are known and all commands applied, for longer than any timeout. */
    void settle() {
      delayed.forEach(this::apply);
      for (Duration each : List.of(Duration.ZERO, Duration.ofSeconds(30), RECONNECT)) {
        clock += each.toNanos();
        for (int i = 0; i < SERVERS; i++) {
          views.set(i, new TreeMap<>(members));
        }
        for (int turns = 0; turns < 10; turns++) {
          step(leader).forEach(this::apply);
        }
      }
    }

    /** Compares the catalog with the members. */
    void check(String run) {
      for (int i = 0; i < AGENTS; i++) {
        String name = "a" + i;
        Agent agent = members.get(name);
        String actual = now.registry().node(name).map(Run::health).orElse("no node");
        String expected =
            agent == null || agent.memberStatus() == MemberStatus.LEFT
                ? "no node"
                : agent.memberStatus() == MemberStatus.ALIVE ? "PASSING" : "CRITICAL";
        if (!(expected.equals("CRITICAL") && actual.equals("no node"))) {
          assertEquals(expected, actual, run + " " + agent);
        }
      }
      long index = now.index();
      clock += Duration.ofMinutes(10).toNanos();
      assertEquals(List.of(), step(leader), run + ": an idle cluster writes nothing");
      assertEquals(index, now.index());
    }

    private static String health(io.discovery.catalog.registry.NodeEntry node) {
      var health = node.checks().get(Check.SERF_HEALTH);
      return health == null ? "unknown" : health.value().status().toString();
    }
  }

  @Test
  void theCatalogAgreesWithTheMembersAfterAnyHistory() {
    int critical = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      Run run = new Run(seed);
      for (int i = 0; i < EVENTS; i++) {
        run.event();
      }
      run.settle();
      run.check("seed " + seed);
      critical +=
          run.now.registry().nodes().values().stream()
                  .anyMatch(each -> Run.health(each).equals(CheckStatus.CRITICAL.toString()))
              ? 1
              : 0;
    }
    assertEquals(true, critical > RUNS / 4, "many runs must end with a failed agent");
  }
}
