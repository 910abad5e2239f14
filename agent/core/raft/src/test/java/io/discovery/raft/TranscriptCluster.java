package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.Persist;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A few servers whose messages wait until the scenario delivers them, one after the other. Disks
 * answer at once. Each message and each state change is printed.
 */
final class TranscriptCluster {
  /** So small that short scenarios reach them. */
  private static final Limits LIMITS = new Limits(4, 1_000, 5, 10_000, 16);

  private static final Timing TIMING = new Timing(1_000, 100);

  private static final class Node {
    final UUID id;
    final MemoryDisk disk = new MemoryDisk();
    List<Long> state = new ArrayList<>();
    long starts;
    @Nullable RaftCore core;
    long wakeAt;

    @Nullable Status status;

    Node(UUID id) {
      this.id = id;
    }
  }

  private final Map<String, Node> nodes = new TreeMap<>();
  private final Deque<Message> inFlight = new ArrayDeque<>();
  private final Set<String> cut = new HashSet<>();
  private final List<String> lines;

  private long now;
  private long nextId = 1;

  TranscriptCluster(List<String> lines) {
    this.lines = lines;
  }

  private static UUID id(String name) {
    return new UUID(0, name.charAt(0) - 'A' + 1L);
  }

  private static String name(@Nullable UUID id) {
    return id == null ? "none" : String.valueOf((char) ('A' + id.getLeastSignificantBits() - 1));
  }

  /** One line of a scenario. */
  void play(String[] words) {
    switch (words[0]) {
      case "quietly" -> {
        play(Arrays.copyOfRange(words, 1, words.length));
        lines.clear();
      }
      case "servers" -> servers(Arrays.copyOfRange(words, 1, words.length));
      case "joins" -> start(words[1], Configuration.NONE, 0);
      case "pass" -> now += Long.parseLong(words[1]);
      case "timeout" -> timeout(node(words[1]));
      case "next" -> timeout(nextToTimeOut());
      case "deliver" -> deliver(words.length > 1 ? Integer.parseInt(words[1]) : Integer.MAX_VALUE);
      case "cut" -> cut.add(words[1]);
      case "heal" -> cut.clear();
      case "crash" -> node(words[1]).core = null;
      case "tear" -> {
        node(words[1]).core = null;
        lines.add(
            "cut entries="
                + words[2]
                + " torn="
                + node(words[1]).disk.tearTail(Integer.parseInt(words[2])));
      }
      case "start" -> start(words[1], Configuration.NONE, features(words, 2));
      case "propose" ->
          step(
              node(words[1]), new Input.Propose(List.of(new Proposal(nextId++, number(words[2])))));
      case "read" ->
          step(
              node(words[1]),
              new Input.Read(
                  List.of(nextId++), ReadConsistency.valueOf(words[2].toUpperCase(Locale.ROOT))));
      case "transfer" -> step(node(words[1]), new Input.Transfer(id(words[2])));
      case "change" -> step(node(words[1]), new Input.Change(nextId++, change(words)));
      default -> throw new IllegalArgumentException("unknown line: " + String.join(" ", words));
    }
  }

  private static int features(String[] words, int at) {
    return words.length > at ? Integer.parseInt(words[at]) : 0;
  }

  private static byte[] number(String word) {
    return Cluster.bytes(Long.parseLong(word));
  }

  private static MemberChange change(String[] words) {
    UUID member = id(words[3]);
    return switch (words[2]) {
      case "add" -> new MemberChange.Add(member, "", true);
      case "learner" -> new MemberChange.Add(member, "", false);
      case "promote" -> new MemberChange.Promote(member);
      case "remove" -> new MemberChange.Remove(member);
      default -> throw new IllegalArgumentException("unknown change: " + words[2]);
    };
  }

  private Node node(String name) {
    Node node = nodes.get(name);
    if (node == null) {
      throw new IllegalArgumentException("no server " + name);
    }
    return node;
  }

  private void servers(String[] names) {
    Configuration initial =
        Configuration.of(Arrays.stream(names).map(TranscriptCluster::id).toList());
    for (String name : names) {
      start(name, initial, 0);
    }
  }

  private void start(String name, Configuration ifNew, int features) {
    Node node = nodes.computeIfAbsent(name, _ -> new Node(id(name)));
    Configuration initial = node.starts == 0 ? ifNew : initial();
    node.starts++;
    node.state = new ArrayList<>(node.disk.image().commands());
    // Seeds with which A has the shortest timeout after its first start, then B, then C.
    long seed = node.id.getLeastSignificantBits() * 4 + node.starts;
    node.core =
        new RaftCore(
            new Settings(node.id, initial, seed, TIMING, LIMITS, features, SafetyRules.OF_RAFT),
            node.disk.restored());
    step(node, new Input.TimePassed());
  }

  private Configuration initial() {
    return Configuration.of(nodes.values().stream().limit(3).map(node -> node.id).toList());
  }

  private Node nextToTimeOut() {
    Node least = null;
    for (Node each : nodes.values()) {
      if (each.core != null && (least == null || each.wakeAt < least.wakeAt)) {
        least = each;
      }
    }
    return Objects.requireNonNull(least);
  }

  private void timeout(Node node) {
    now = Math.max(now, node.wakeAt);
    step(node, new Input.TimePassed());
  }

  /**
   * Delivers messages in the order in which they were sent, including those that they cause, until
   * none is left or this many were delivered.
   */
  private void deliver(int most) {
    for (int i = 0; i < most && !inFlight.isEmpty(); i++) {
      Message message = inFlight.remove();
      String link = name(message.from()) + ">" + name(message.to());
      Node to = nodes.get(name(message.to()));
      boolean lost = cut.contains(link) || to == null || to.core == null;
      lines.add(link + " " + Format.of(message) + (lost ? "  (lost)" : ""));
      if (!lost && to != null) {
        step(to, new Input.Received(message));
      }
    }
  }

  private void step(Node node, Input input) {
    RaftCore core = node.core;
    if (core == null) {
      throw new IllegalArgumentException("server " + name(node.id) + " is down");
    }
    Output output = core.step(now, input);
    node.wakeAt = output.wakeAt();
    print(node, output);
    inFlight.addAll(output.messages());
    if (output.restored() != Output.NOTHING_RESTORED) {
      node.state = new ArrayList<>(node.disk.image().commands());
    }
    for (Entry entry : output.apply()) {
      if (entry.kind() == Entry.Kind.COMMAND) {
        node.state.add(Cluster.command(entry));
      }
    }
    execute(node, output);
  }

  private void execute(Node node, Output output) {
    Persist persist = output.persist();
    if (persist != null) {
      node.disk.write(persist);
      inFlight.addAll(output.waiting().stream().map(Output.Waiting::message).toList());
      step(node, new Input.Persisted(persist.term(), persist.index()));
    }
    Output.ChunkToStore store = output.store();
    if (store != null) {
      step(node, node.disk.store(store));
    }
    if (!output.apply().isEmpty()) {
      step(node, new Input.Applied(output.apply().getLast().index()));
    }
    Output.SnapshotWanted wanted = output.snapshot();
    if (wanted != null) {
      MemoryDisk.Image image =
          new MemoryDisk.Image(
              wanted.index(), wanted.term(), wanted.configuration(), List.copyOf(node.state));
      node.disk.save(image);
      step(node, new Input.SnapshotTaken(wanted.index(), image.bytes().length));
    }
    output.chunks().forEach(chunk -> step(node, node.disk.read(chunk)));
  }

  /** Prints everything that has changed. */
  private void print(Node node, Output output) {
    Status before = node.status;
    Status status = output.status();
    String prefix = name(node.id) + ": ";
    if (before == null
        || before.term() != status.term()
        || before.role() != status.role()
        || !before.configuration().equals(status.configuration())) {
      String members = Format.of(status.configuration());
      lines.add(prefix + status.role() + " term=" + status.term() + " " + members);
    }
    node.status = status;
    if (output.restored() != Output.NOTHING_RESTORED) {
      lines.add(prefix + "installs the snapshot of entry " + output.restored());
    }
    if (!output.apply().isEmpty()) {
      lines.add(prefix + "applies" + Format.of(output.apply()));
    }
    if (output.snapshot() != null) {
      lines.add(prefix + "takes a snapshot of entry " + output.snapshot().index());
    }
    output
        .outcomes()
        .forEach(each -> lines.add(prefix + each.id() + " " + Format.of(each.outcome())));
    output
        .reads()
        .forEach(each ->
            lines.add(prefix + "read " + each.id() + " is answered after entry " + each.index()));
  }

  /** The text of messages and state changes. */
  private static final class Format {
    static String of(Message message) {
      String term = " term=" + message.term();
      return switch (message) {
        case Message.PreVote m -> "PreVote" + term + last(m.lastIndex(), m.lastTerm());
        case Message.PreVoteReply m -> "PreVoteReply" + term + granted(m.granted(), m.tailCut());
        case Message.Vote m ->
            "Vote" + term + last(m.lastIndex(), m.lastTerm()) + (m.transfer() ? " transfer" : "");
        case Message.VoteReply m -> "VoteReply" + term + granted(m.granted(), m.tailCut());
        case Message.Append m ->
            "Append%s after=%d@%d%s commit=%d"
                .formatted(term, m.prevIndex(), m.prevTerm(), of(m.entries()), m.commit());
        case Message.Appended m -> "Appended" + term + " match=" + m.match();
        case Message.AppendRefused m ->
            "AppendRefused%s after=%d hint=%d@%d"
                .formatted(term, m.prevIndex(), m.hintIndex(), m.hintTerm());
        case Message.Heartbeat m ->
            "Heartbeat" + term + " round=" + m.round() + " commit=" + m.commit();
        case Message.HeartbeatReply m -> "HeartbeatReply" + term + " round=" + m.round();
        case Message.InstallSnapshot m ->
            "InstallSnapshot%s entry=%d@%d bytes=%d+%d"
                    .formatted(term, m.index(), m.snapshotTerm(), m.offset(), m.bytes().length)
                + (m.last() ? " last" : "");
        case Message.SnapshotReply m ->
            "SnapshotReply" + term + " entry=" + m.index() + " next=" + m.offset();
        case Message.Outdated _ -> "Outdated" + term;
        case Message.ReadIndex m -> "ReadIndex" + term + " " + m.guarantee();
        case Message.ReadIndexReply m -> "ReadIndexReply" + term + " index=" + m.index();
        case Message.TimeoutNow _ -> "TimeoutNow" + term;
      };
    }

    private static String last(long index, long term) {
      return " log=" + index + "@" + term;
    }

    private static String granted(boolean granted, boolean tailCut) {
      return (granted ? " granted" : " refused") + (tailCut ? " tail-cut" : "");
    }

    static String of(List<Entry> entries) {
      StringBuilder out = new StringBuilder();
      for (Entry entry : entries) {
        out.append(" ").append(entry.index()).append("@").append(entry.term()).append(":");
        out.append(
            switch (entry.kind()) {
              case TERM_START -> "start";
              case COMMAND -> String.valueOf(Cluster.command(entry));
              case CONFIGURATION -> of(Configuration.decode(entry.payload()));
            });
      }
      return out.toString();
    }

    static String of(Configuration configuration) {
      StringBuilder out = new StringBuilder("[");
      for (Member member : configuration.members()) {
        out.append(name(member.id()));
        out.append(
            switch (member.suffrage()) {
              case VOTER -> "";
              case JOINING -> "(joining)";
              case LEARNER -> "(learner)";
            });
      }
      int level = configuration.featureLevel();
      return out.append("]").append(level == 0 ? "" : " level=" + level).toString();
    }

    static String of(Outcome outcome) {
      return switch (outcome) {
        case Outcome.Committed c -> "is committed at " + c.index();
        case Outcome.NotLeader n -> "is refused, the leader is " + name(n.hint());
        case Outcome.Indeterminate _ -> "is indeterminate";
        case Outcome.Rejected r -> r.why();
      };
    }
  }
}
