package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.registry.Registry;
import io.discovery.federation.CachedTopic;
import io.discovery.federation.Poll;
import io.discovery.federation.Update;
import io.discovery.localstate.CommandOutcome;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One datacenter of a {@link DatacenterRun}: its clients of the other datacenter, and the checks of
 * what they are told.
 *
 * <ul>
 *   <li>A content is one that the other datacenter has had, and it contains every change that was
 *       applied there before the time up to which it claims to be current.
 *   <li>A write is applied at most once, and only where it was sent. An acknowledged one was
 *       applied; one that was refused for lack of a path never is.
 *   <li>After the faults, all contents become current.
 * </ul>
 */
final class Site {
  /** What the client of a write is told. */
  enum Told {
    DONE,
    NO_PATH,
    UNKNOWN
  }

  private static final long READ_NANOS = DatacenterRun.SECOND / 2;
  private static final long STALE_NANOS = 5 * DatacenterRun.SECOND;
  private static final long CURRENT_NANOS = 8 * DatacenterRun.SECOND;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The place of the other datacenter's writes in the network of clients. */
  private static final int SLOT = 62;

  private static final String PREFIX = "to/";

  final WanLine line;
  final DatacenterRun.Bug bug;
  private final String name;
  private final Cluster cluster;
  private final World world;
  private final RandomSource random;
  private final AgentServerConnection writes;
  private final Map<Integer, SiteServer> servers = new TreeMap<>();

  /** The states of this datacenter, by the time at which they were first applied, and by index. */
  private final TreeMap<Long, Snapshot> byTime = new TreeMap<>();

  private final TreeMap<Long, Snapshot> byIndex = new TreeMap<>();
  private final Set<Topic.Subscribable> topics =
      new LinkedHashSet<>(List.of(new Topic.Nodes(), new Topic.Services()));
  private final Set<String> applied = new HashSet<>();
  private final Map<String, Told> told = new TreeMap<>();
  private final TopicReader client;
  private Site other = this;
  private boolean writing = true;
  private long lastWrite;
  private long reads;
  private long staleReads;

  Site(String name, Cluster cluster, WanLine line, DatacenterRun.Bug bug) {
    this.name = name;
    this.cluster = cluster;
    this.line = line;
    this.bug = bug;
    world = cluster.world;
    random = world.random();
    writes = new AgentServerConnection(SLOT, cluster);
    client = new TopicReader(world, this::askAnyServer);
    cluster.whenApplied(this::applied);
  }

  void start(Site remote) {
    other = remote;
    act();
  }

  private void askAnyServer(Poll poll, Consumer<@Nullable List<Update>> callback) {
    List<SiteServer> running = running();
    if (running.isEmpty()) {
      callback.accept(null);
    } else {
      random.of(running).relay(poll, callback);
    }
  }

  List<SiteServer> running() {
    return servers.values().stream().filter(SiteServer::isRunning).toList();
  }

  private void applied(Command command, Snapshot after) {
    byTime.put(world.now(), after);
    byIndex.put(after.index(), after);
    after.registry().services().keySet().forEach(each -> topics.add(new Topic.OfService(each)));
    after.registry().nodes().keySet().forEach(each -> topics.add(new Topic.OfNode(each)));
    if (command instanceof Command.KvPut put && put.key().startsWith(PREFIX)) {
      String id = new String(put.value(), StandardCharsets.UTF_8);
      Violation.unless(
          put.key().equals(PREFIX + name), () -> "write " + id + " was applied in " + name);
      Violation.unless(applied.add(id), () -> "write " + id + " was applied twice");
    }
  }

  /** Carries out a write of the other datacenter. */
  void submit(Command command, Consumer<Told> callback) {
    writes.submit(
        command,
        outcome ->
            callback.accept(outcome instanceof CommandOutcome.Done ? Told.DONE : Told.UNKNOWN));
  }

  private void act() {
    for (Server each : cluster.servers) {
      ServerProcess process = each.running();
      SiteServer known = servers.get(each.slot);
      if (process != null && (known == null || !known.isRunning())) {
        servers.put(each.slot, new SiteServer(this, other, each, process));
      }
    }
    List<SiteServer> running = running();
    check(client, random.of(List.copyOf(other.topics)));
    if (!running.isEmpty()) {
      check(random.of(running).reader, random.of(List.copyOf(other.topics)));
      if (writing) {
        String id = name + "-" + ++lastWrite;
        Command put =
            new Command.KvPut(
                PREFIX + other.name, id.getBytes(StandardCharsets.UTF_8), 0, OptionalLong.empty());
        random.of(running).write(put, outcome -> told.put(id, outcome));
      }
    }
    world.after(random.between(0, 2 * READ_NANOS), this::act);
  }

  private void check(TopicReader reader, Topic.Subscribable topic) {
    CachedTopic.Content content = reader.read(topic);
    if (content == null) {
      return;
    }
    reads++;
    long age = world.now() - content.currentAt();
    staleReads += age > STALE_NANOS ? 1 : 0;
    // Several events may have the same time.
    Map.Entry<Long, Snapshot> then = other.byTime.lowerEntry(content.currentAt());
    Violation.unless(
        age >= 0
            && (then == null
                || TopicView.mark(then.getValue(), topic) <= content.version().index()),
        () ->
            "%s of %s is older than the stated %d ms"
                .formatted(topic, other.name, age / NANOS_PER_MILLI));
    Map.Entry<Long, Snapshot> source = other.byIndex.floorEntry(content.view().index());
    Registry expected =
        TopicView.of(source == null ? Snapshot.EMPTY : source.getValue(), topic).registry();
    Violation.unless(
        entries(expected).equals(entries(content.view().registry())),
        () -> "%s has never had this content of %s".formatted(other.name, topic));
  }

  private static List<?> entries(Registry registry) {
    return registry.nodes().values().stream()
        .map(each -> List.of(each.node(), each.services(), each.checks()))
        .toList();
  }

  void stopWrites() {
    writing = false;
  }

  /** Checks the state after the last fault. */
  DatacenterRun.Counts finish() {
    told.forEach((id, outcome) ->
        Violation.unless(
            outcome == Told.UNKNOWN || (outcome == Told.DONE) == other.applied.contains(id),
            () -> "the client of write " + id + " was wrongly told " + outcome));
    List<TopicReader> readers = new ArrayList<>(List.of(client));
    running().forEach(each -> readers.add(each.reader));
    for (TopicReader reader : readers) {
      for (Topic.Subscribable topic : other.topics) {
        CachedTopic.Content content = reader.read(topic);
        Violation.unless(
            content == null || world.now() - content.currentAt() < CURRENT_NANOS,
            () -> topic + " of " + other.name + " is not current after the last fault");
      }
    }
    return new DatacenterRun.Counts(
        world.now() / NANOS_PER_MILLI,
        reads,
        staleReads,
        Collections.frequency(told.values(), Told.DONE),
        Collections.frequency(told.values(), Told.UNKNOWN));
  }
}
