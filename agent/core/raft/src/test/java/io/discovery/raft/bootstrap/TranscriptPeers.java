package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Member;
import io.discovery.world.World;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A few servers on virtual time, with a fast network and faster disks. Each change of their durable
 * state and each status line is printed; the polling messages are not.
 */
final class TranscriptPeers {
  private static final long SECOND = 1_000_000_000L;
  private static final long LATENCY_NANOS = SECOND / 1000;

  private static final class Peer {
    final String name;
    BootstrapState disk;
    String address;
    String datacenter = "dc1";
    int expect = 3;
    long starts;
    long steps;
    boolean full;
    long writeNanos = LATENCY_NANOS / 10;
    @Nullable Bootstrap core;
    @Nullable JoinableCluster join;

    Peer(String name, BootstrapState disk) {
      this.name = name;
      this.disk = disk;
      address = name + ":8300";
    }
  }

  private final World world = new World(0, false);
  private final Map<String, Peer> peers = new TreeMap<>();
  private final Map<String, String> names = new LinkedHashMap<>();
  private final Set<String> cut = new HashSet<>();
  private final List<String> lines;
  private List<String> addresses = List.of();

  private long ids;
  private int clusters;

  TranscriptPeers(List<String> lines) {
    this.lines = lines;
  }

  /** One line of a scenario. */
  void play(String[] words) {
    String[] rest = Arrays.copyOfRange(words, 1, words.length);
    switch (words[0]) {
      case "quietly" -> {
        int before = lines.size();
        play(rest);
        lines.subList(before, lines.size()).clear();
      }
      case "addresses" -> addresses = addresses(rest);
      case "servers" -> Arrays.stream(rest).forEach(this::peer);
      case "expect" -> peer(words[1]).expect = Integer.parseInt(words[2]);
      case "datacenter" -> peer(words[1]).datacenter = words[2];
      case "start" -> Arrays.stream(rest).forEach(each -> start(peer(each)));
      case "crash" -> Arrays.stream(rest).forEach(each -> peer(each).core = null);
      case "wipe" -> wipe(peer(words[1]));
      case "copy" -> peer(words[2]).disk = peer(words[1]).disk;
      case "full" -> peer(words[1]).full = true;
      case "slow" -> peer(words[1]).writeNanos = nanos(words[2]);
      case "free" -> peer(words[1]).full = false;
      case "cut" -> Arrays.stream(rest).forEach(this::cut);
      case "heal" -> cut.clear();
      case "run" -> run(nanos(words[1]));
      case "status" -> Arrays.stream(rest).forEach(each -> printStatus(peer(each)));
      case "join" -> join(peer(words[1]));
      default -> throw new IllegalArgumentException("unknown line: " + String.join(" ", words));
    }
  }

  private static List<String> addresses(String[] names) {
    return Arrays.stream(names).map(each -> each + ":8300").toList();
  }

  private static long nanos(String word) {
    long number = Long.parseLong(word.substring(0, word.length() - 1));
    return number * (word.endsWith("m") ? 60 : 1) * SECOND;
  }

  private Peer peer(String name) {
    return peers.computeIfAbsent(name, each -> new Peer(each, fresh(each)));
  }

  /**
   * Ids increase in the order in which servers are created, so that a scenario determines which one
   * is the lowest.
   */
  private BootstrapState fresh(String name) {
    UUID id = new UUID(0, ++ids);
    names.put(id.toString(), name);
    return BootstrapState.fresh(id);
  }

  private void wipe(Peer peer) {
    peer.core = null;
    peer.disk = fresh(peer.name + "'");
  }

  /** {@code A-B}: no messages in both directions; {@code A>B}: none from A to B. */
  private void cut(String way) {
    String from = way.substring(0, 1);
    String to = way.substring(2);
    cut.add(from + ">" + to);
    if (way.charAt(1) == '-') {
      cut.add(to + ">" + from);
    }
  }

  private void start(Peer peer) {
    peer.starts++;
    Settings settings =
        new Settings(
            peer.disk.self(),
            peer.address,
            peer.datacenter,
            peer.expect,
            addresses,
            peer.name.charAt(0) * 1000L + peer.starts);
    peer.core = new Bootstrap(settings, peer.disk);
    step(peer, new Input.TimePassed());
  }

  private void run(long nanos) {
    world.runUntil(world.now() + nanos);
  }

  private @Nullable Output step(Peer peer, Input input) {
    Bootstrap core = peer.core;
    if (core == null) {
      return null;
    }
    Output output = core.step(world.now(), input);
    peer.join = output.join();
    output.queries().forEach(ask -> ask(peer, core, ask));
    BootstrapState state = output.persist();
    if (state != null) {
      world.after(peer.writeNanos, () -> store(peer, core, state));
    }
    FormedCluster formed = output.formed();
    if (formed != null) {
      line(
          peer,
          "starts in "
              + formed.cluster()
              + " with first members "
              + of(formed.initial().members()));
    }
    if (!output.waiting().isEmpty()) {
      line(peer, "log: " + output.waiting());
    }
    wake(peer, output.wakeAt());
    return output;
  }

  private void wake(Peer peer, long when) {
    long scheduledIn = ++peer.steps;
    if (when != Output.NEVER) {
      world.after(
          Math.max(0, when - world.now()),
          () -> {
            if (peer.steps == scheduledIn) {
              step(peer, new Input.TimePassed());
            }
          });
    }
  }

  private void ask(Peer from, Bootstrap caller, PeerQuery ask) {
    Peer to = peers.get(ask.address().substring(0, 1));
    world.after(
        LATENCY_NANOS,
        () -> {
          if (to == null || to.core == null) {
            answer(from, caller, new Input.Unreachable(ask.address(), "connection refused"));
          } else if (!cut.contains(from.name + ">" + to.name)) {
            Output output = step(to, new Input.Queried(ask.peerStatus()));
            PeerStatus reply = output == null ? null : output.reply();
            if (reply != null && !cut.contains(to.name + ">" + from.name)) {
              PeerStatus read = PeerStatus.decode(reply.encode());
              answer(from, caller, new Input.Answered(ask.address(), read));
            }
          }
        });
  }

  private void answer(Peer to, Bootstrap caller, Input input) {
    world.after(
        LATENCY_NANOS,
        () -> {
          if (to.core == caller) {
            step(to, input);
          }
        });
  }

  private void store(Peer peer, Bootstrap core, BootstrapState state) {
    if (peer.core != core) {
      return;
    }
    if (peer.full) {
      step(peer, new Input.NotPersisted("the disk is full"));
      return;
    }
    BootstrapPlan promised = state.promise();
    name(promised == null ? null : promised.cluster());
    difference(peer, peer.disk, state);
    peer.disk = BootstrapState.decode(state.encode());
    step(peer, new Input.Persisted());
  }

  private void difference(Peer peer, BootstrapState before, BootstrapState after) {
    BootstrapPlan promise = after.promise();
    if (before.promise() != null && promise == null) {
      line(peer, "withdraws from " + of(before.promise()));
    }
    if (promise != null && !promise.equals(before.promise())) {
      line(peer, "accepts " + of(promise));
    }
    after
        .refused()
        .forEach((proposer, number) -> {
          if (number > before.refused(proposer)) {
            line(peer, "refuses " + proposer + "'s plans up to " + number);
          }
        });
    if (after.cluster() != null && before.cluster() == null) {
      line(peer, "belongs to " + after.cluster());
    }
  }

  private static String of(BootstrapPlan plan) {
    return "%s's plan %d: %s".formatted(plan.proposer(), plan.number(), of(plan.members()));
  }

  private static String of(List<Member> members) {
    return members.isEmpty()
        ? "unknown"
        : members.stream().map(each -> each.id().toString()).collect(Collectors.joining(" "));
  }

  private void printStatus(Peer peer) {
    Bootstrap core = peer.core;
    line(peer, core == null ? "is down" : "status: " + core.statusText());
  }

  private void join(Peer peer) {
    JoinableCluster cluster = peer.join;
    if (cluster == null) {
      line(peer, "has found no cluster to join");
    } else {
      step(peer, new Input.Join(cluster.cluster()));
    }
  }

  /** Prints a line, in which ids are replaced by names. */
  private void line(Peer peer, String what) {
    String text = what;
    for (Map.Entry<String, String> each : names.entrySet()) {
      text = text.replace(each.getKey(), each.getValue());
    }
    lines.add(
        String.format(Locale.ROOT, "%9.3f %s %s", world.now() / (double) SECOND, peer.name, text));
  }

  private void name(@Nullable UUID cluster) {
    if (cluster != null && !names.containsKey(cluster.toString())) {
      names.put(cluster.toString(), "cluster-" + ++clusters);
    }
  }
}
