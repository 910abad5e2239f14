package io.discovery.catalog;

import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.codec.SnapshotCodec;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A catalog that executes a sequence of commands and keeps every snapshot, for tests. */
public final class History {
  /** The state of a cluster that has agreed on the highest feature level. */
  public static final Snapshot BEGINNING =
      Apply.configured(Snapshot.EMPTY, 0, FeatureLevel.SUPPORTED);

  private final List<Snapshot> snapshots = new ArrayList<>();
  private ApplyResult last = new ApplyResult(BEGINNING, new Command.Result.Done(), Set.of());

  public History(Part<?>... parts) {
    snapshots.add(beginning(FeatureLevel.SUPPORTED, parts).at(0, 0));
  }

  /** The state after the entry that sets the feature level. */
  public static Snapshot beginning(int level, Part<?>... parts) {
    return Apply.configured(Parts.of(List.of(parts)).beginning(), 1, level);
  }

  /** The state as another server reads it from a snapshot. */
  public static Snapshot readBack(Snapshot state) {
    SnapshotCodec.Reader reader = new SnapshotCodec.Reader(state.parts());
    SnapshotCodec.records(state).forEachRemaining(reader::accept);
    return reader.finish();
  }

  /** The command as a server with these parts reads it from the log. */
  public static Command readBack(Command command, Part<?>... parts) {
    return CommandCodec.decode(CommandCodec.encode(1, command), Parts.of(List.of(parts))).command();
  }

  public Snapshot now() {
    return snapshots.getLast();
  }

  public List<Snapshot> snapshots() {
    return snapshots;
  }

  public ApplyResult apply(Command command) {
    last = Apply.apply(now(), now().index() + 1, 1_000L * (now().index() + 1), command);
    snapshots.add(last.next());
    return last;
  }

  /** Applies the command this many milliseconds after the last one. */
  public ApplyResult applyAfter(long millis, Command command) {
    last = Apply.apply(now(), now().index() + 1, now().clusterTime() + millis, command);
    snapshots.add(last.next());
    return last;
  }

  /** Starts the term of another leader. */
  public void led() {
    snapshots.add(Apply.skip(now(), now().index() + 1));
  }

  public static Node node(String name, String address) {
    return new Node(name, "", address, new TreeMap<>(), new TreeMap<>());
  }

  public static Check check(String id, String serviceId, CheckStatus status) {
    return new Check(id, id, status, "", "", serviceId, "", List.of(), "tcp", 7);
  }

  public static Command register(String node, Service service, Check... checks) {
    return new Command.Register(node(node, "127.0.0.1"), true, List.of(service), List.of(checks));
  }

  public static Session session(String id, String node, String... nodeChecks) {
    return Samples.session(id, node, List.of(nodeChecks), Duration.ofSeconds(15), Duration.ZERO);
  }

  public static Command acquire(String key, String session) {
    return new Command.KvAcquire(key, new byte[] {1}, 0, session);
  }

  public static Command release(String key, String session) {
    return new Command.KvRelease(key, new byte[] {2}, 0, session);
  }

  /** A command about sessions and locks, with few names. */
  private static Command randomLocking(Random random) {
    String id = pick(random, "s1", "s2", "s3");
    String key = pick(random, "k", "k/1", "k/2", "l");
    byte[] value = {(byte) random.nextInt(3)};
    return switch (random.nextInt(7)) {
      case 0, 1 ->
          new Command.SessionCreate(
              new Session(
                  id,
                  pick(random, "", "mine"),
                  pick(random, "n1", "N2", "n2"),
                  random.nextBoolean() ? List.of() : List.of("c1"),
                  random.nextBoolean() ? List.of() : List.of("c2"),
                  random.nextInt(4) > 0 ? List.of() : List.of("c2"),
                  Duration.ofMillis(random.nextInt(20_000)),
                  pick(random, Session.Behavior.values()),
                  random.nextBoolean() ? "" : "90s",
                  Duration.ofSeconds(random.nextInt(2) * 90L)));
      case 2 -> new Command.SessionDestroy(id);
      case 3 -> new Command.SessionExpire(id, random.nextInt(40), random.nextInt(3));
      case 4 -> new Command.KvRelease(key, value, random.nextInt(2), id);
      default -> new Command.KvAcquire(key, value, random.nextInt(2), id);
    };
  }

  /** A transaction of such commands, with conditions that sometimes hold. */
  private static Command randomTransaction(Random random) {
    List<Operation> operations = new ArrayList<>();
    for (int left = random.nextInt(4); left >= 0; left--) {
      Operation.Subject about =
          pick(
              random,
              new Operation.Subject.Key(pick(random, "k", "k/1", "l")),
              new Operation.Subject.Tree("k"),
              new Operation.Subject.OfNode("n1"),
              new Operation.Subject.OfService("N2", "a"),
              new Operation.Subject.OfCheck("n1", "c1"));
      Operation.Expected expected =
          pick(
              random,
              new Operation.Expected.Anything(),
              new Operation.Expected.Anything(),
              new Operation.Expected.Anything(),
              new Operation.Expected.Presence(),
              new Operation.Expected.Absence(),
              new Operation.Expected.Version(random.nextInt(40)),
              new Operation.Expected.Holder(pick(random, "", "s1")));
      operations.add(
          new Operation(about, expected, random.nextInt(4) == 0 ? null : randomChange(random)));
    }
    return new Command.Transaction(operations);
  }

  /** A random command with few names, so that commands often concern the same entries. */
  public static Command random(Random random) {
    return random.nextInt(8) == 0 ? randomTransaction(random) : randomChange(random);
  }

  private static Command randomChange(Random random) {
    String node = pick(random, "n1", "N2", "n2");
    String service = pick(random, "web", "WEB", "db");
    String id = pick(random, "a", "b");
    String check = pick(random, "c1", "c2");
    String key = pick(random, "k", "k/1", "k/2", "l");
    OptionalLong cas =
        random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(random.nextInt(40));
    CheckStatus status = pick(random, CheckStatus.values());
    return switch (random.nextInt(16)) {
      case 0 -> new Command.DeregisterNode(node);
      case 1 -> new Command.DeregisterService(node, id);
      case 2 -> new Command.DeregisterCheck(node, check);
      case 3 -> new Command.KvDelete(key, cas);
      case 4 -> new Command.KvDeleteTree(pick(random, "k/", "k", "x"));
      case 5, 6 ->
          new Command.KvPut(key, new byte[] {(byte) random.nextInt(3)}, random.nextInt(2), cas);
      case 7, 8, 9, 10, 11, 12 -> randomLocking(random);
      case 13 ->
          new Command.Register(
              new Node(
                  node,
                  "",
                  "127.0.0." + random.nextInt(3),
                  new TreeMap<>(Map.of("lan", "10.0.0.1")),
                  new TreeMap<>(Map.of("rack", "r1"))),
              random.nextBoolean(),
              List.of(),
              List.of(check(check, random.nextBoolean() ? "" : id, status)));
      default ->
          register(
              node,
              Samples.at(
                  pick(random, "", "", "10.0.0.1"),
                  Service.of(id, service, 80 + random.nextInt(2), "t")),
              check(check, random.nextBoolean() ? "" : id, status));
    };
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... from) {
    return from[random.nextInt(from.length)];
  }
}
