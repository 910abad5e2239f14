package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.history.History;
import io.discovery.history.Operation;
import io.discovery.raft.ReadConsistency;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one operation after the other, at the presumed leader or at any server, and records
 * the answers in a history.
 */
final class Client {
  /** The client gives up a request after this time, ns. */
  private static final long TIMEOUT_NANOS = 900_000_000;

  /** The client usually continues at once and sometimes pauses, ns. */
  private static final long MAX_PAUSE_NANOS = 150_000_000;

  private static final long MAX_LONG_PAUSE_NANOS = 2_000_000_000;
  private static final int ONE_IN_LONG_PAUSES = 4;

  /** The longest time until it tries again after a refusal, ns. */
  private static final long MAX_RETRY_NANOS = 250_000_000;

  /** One operation in so many is a restore. */
  private static final int ONE_IN_RESTORES = 40;

  /** The longest time between two reads of a client with {@link Workload#WATCH}, ns. */
  private static final long MAX_WATCH_PAUSE_NANOS = 30_000_000;

  /** No request is pending. */
  private static final long NONE = Long.MIN_VALUE;

  final int slot;
  private final World world;
  private final RandomSource random;
  private final Cluster cluster;
  private final History history;
  private final LongSupplier values;
  private final Map<String, Registers.Shown> known = new HashMap<>();
  private String key = Registers.KEYS.getFirst();
  private int target;
  private int lastServer;
  private long pendingCall = NONE;

  /** When it gives up the pending request. */
  private long timeoutAt;

  private boolean timerRunning;

  /** Calls that end together with the pending one: a restore writes every register. */
  private List<Long> restoreCalls = List.of();

  private @Nullable RestoreScript restoring;

  private long registrations;
  private long lastAnswerAt = -1;
  private Workload workload = Workload.ANYTHING;
  private long workloadUntil;

  /** What a client does for a while. */
  enum Workload {
    /** Any operation, at the presumed leader. */
    ANYTHING,
    /** Reads from one server, as fast as the answers arrive. */
    WATCH,
    /** Mostly writes, as fast as the answers arrive. */
    WRITE,
    /** No operations. */
    SLEEP
  }

  /**
   * @param values returns numbers that no client has written
   */
  Client(int slot, Cluster cluster, History history, LongSupplier values) {
    this.slot = slot;
    this.cluster = cluster;
    this.history = history;
    this.values = values;
    world = cluster.world;
    random = world.random();
    cluster.clientNetwork.join(slot, (_, message) -> receive(message));
  }

  /** When a write was last applied, even if it ended with a conflict. */
  long lastAnswerAt() {
    return lastAnswerAt;
  }

  /** Schedules the next operation. */
  void scheduleNext() {
    world.after(pause(), this::act);
  }

  private long pause() {
    if (world.now() < workloadUntil) {
      return switch (workload) {
        case WATCH, WRITE -> random.between(0, MAX_WATCH_PAUSE_NANOS);
        case SLEEP -> workloadUntil - world.now();
        case ANYTHING -> random.between(0, MAX_PAUSE_NANOS);
      };
    }
    boolean longPause = random.oneIn(ONE_IN_LONG_PAUSES);
    return random.between(0, longPause ? MAX_LONG_PAUSE_NANOS : MAX_PAUSE_NANOS);
  }

  /** Makes the client behave like this for a while, at this server. */
  void behave(Workload another, int server, long nanos) {
    workload = another;
    target = server;
    workloadUntil = world.now() + nanos;
  }

  private void act() {
    if (world.now() >= workloadUntil) {
      workload = Workload.ANYTHING;
    }
    key = random.of(Registers.KEYS);
    switch (workload) {
      case WATCH -> read(target);
      case SLEEP -> {
        scheduleNext();
        return;
      }
      case WRITE, ANYTHING -> {
        if (random.oneIn(ONE_IN_RESTORES)) {
          restore();
          return;
        }
        switch (random.below(10)) {
          case 0, 1, 2 -> read(random.oneIn(3) ? randomServer() : target);
          case 3, 4, 5 -> replace();
          case 6 -> delete();
          case 7 -> register();
          default -> put();
        }
      }
    }
    startTimeout();
  }

  /** One timer covers many requests, because most are answered long before the timeout. */
  private void startTimeout() {
    timeoutAt = world.now() + TIMEOUT_NANOS;
    if (!timerRunning) {
      timerRunning = true;
      world.after(TIMEOUT_NANOS, this::checkTimeout);
    }
  }

  private void checkTimeout() {
    timerRunning = pendingCall != NONE && world.now() < timeoutAt;
    if (timerRunning) {
      world.after(timeoutAt - world.now(), this::checkTimeout);
    } else if (pendingCall != NONE) {
      giveUp();
    }
  }

  private void restore() {
    String id = "restore-" + slot + "-" + world.now();
    restoring = new RestoreScript(id, cluster.saved(), random, values, this::registration);
    continueRestore(restoring);
  }

  /** Sends the commands of a restore one after the other, each when the one before was applied. */
  private void continueRestore(RestoreScript what) {
    boolean last = what.isAtItsEnd();
    pendingCall = --registrations;
    if (last) {
      List<Long> calls = new ArrayList<>();
      what.values()
          .forEach((register, value) ->
              calls.add(
                  history.called(slot, register, new Operation.Action.Write(value), world.now())));
      restoreCalls = calls;
    }
    send(target, new Call.Write(pendingCall, what.next()));
    if (last) {
      restoring = null;
    }
    startTimeout();
  }

  private int randomServer() {
    return cluster.kind.forwards()
        ? cluster.anyServer(random)
        : random.below(cluster.servers.size());
  }

  private void send(Operation.Action act, int server, LongFunction<Call> call) {
    pendingCall = history.called(slot, key, act, world.now());
    send(server, call.apply(pendingCall));
  }

  private void send(int server, Call call) {
    lastServer = server;
    cluster.clientNetwork.send(slot, server, call);
  }

  private void read(int server) {
    ReadConsistency guarantee =
        random.nextBoolean() ? ReadConsistency.LEASE : ReadConsistency.QUORUM;
    send(new Operation.Action.Read(), server, call -> new Call.Read(call, key, guarantee));
  }

  private void put() {
    long value = values.getAsLong();
    send(
        new Operation.Action.Write(value),
        target,
        call -> write(call, value, OptionalLong.empty()));
  }

  private Call write(long call, long value, OptionalLong cas) {
    return new Call.Write(call, new Command.KvPut(key, Registers.bytes(value), 0, cas));
  }

  private void replace() {
    Registers.Shown seen = known.get(key);
    if (seen == null) {
      read(target);
      return;
    }
    long value = values.getAsLong();
    send(
        new Operation.Action.Replace(seen.value(), value),
        target,
        call -> write(call, value, OptionalLong.of(seen.modifyIndex())));
  }

  private void delete() {
    send(
        new Operation.Action.Write(Operation.ABSENT),
        target,
        call -> new Call.Write(call, new Command.KvDelete(key, OptionalLong.empty())));
  }

  /**
   * Changes data that is not a register, so that the servers' states differ in more than registers.
   */
  private void register() {
    // Negative numbers are not in the history.
    pendingCall = --registrations;
    send(target, new Call.Write(pendingCall, registration()));
  }

  private Command registration() {
    String name = "node-" + random.below(4);
    String service = "service-" + random.below(3);
    return switch (random.below(6)) {
      case 0 -> new Command.DeregisterNode(name);
      case 1 -> new Command.DeregisterService(name, service);
      case 2, 3 -> new Command.Register(node(name), false, List.of(), List.of());
      default ->
          new Command.Register(
              node(name), true, List.of(Service.of(service, service, random.below(90))), List.of());
    };
  }

  private Node node(String name) {
    String address = "10.0.0." + random.below(250);
    return new Node(name, "", address, new TreeMap<>(), new TreeMap<>());
  }

  /** Sends many writes at once and ignores the answers. */
  void writeMany(int server, int writes) {
    for (int i = 0; i < writes; i++) {
      cluster.clientNetwork.send(slot, server, new Call.Write(--registrations, registration()));
    }
  }

  private void receive(Call message) {
    if (message.number() != pendingCall) {
      return;
    }
    switch (message) {
      case Call.Shown shown -> {
        known.put(key, shown.register());
        end(new Operation.Answer.Value(shown.register().value()));
      }
      case Call.Applied applied -> {
        lastAnswerAt = world.now();
        if (restoring != null && applied.result() instanceof Command.Result.Done) {
          continueRestore(restoring);
          return;
        }
        applied(applied.result());
      }
      case Call.Refused refused -> {
        calls().forEach(history::refused);
        refused(refused.hint());
        return;
      }
      case Call.Unknown _ -> calls().forEach(history::abandon);
      case Call.Forwarded _,
          Call.Replied _,
          Call.Read _,
          Call.Write _,
          Call.Renew _,
          Call.Renewed _ ->
          throw new IllegalStateException("not an answer to a client: " + message);
    }
    if (world.now() >= workloadUntil) {
      target = lastServer;
    }
    clearPending();
    scheduleNext();
  }

  private void applied(Command.Result result) {
    switch (result) {
      case Command.Result.Done _ -> {
        if (!restoreCalls.isEmpty()) {
          cluster.coverage.add(Coverage.Counter.RESTORES);
        }
        end(new Operation.Answer.Done());
      }
      case Command.Result.Conflict _ -> end(new Operation.Answer.Conflict());
      // Another restore has begun since, so this one changed nothing and never will.
      case Command.Result.Refused _ -> calls().forEach(history::refused);
    }
  }

  /** The pending calls that are in the history. */
  private List<Long> calls() {
    return pendingCall >= 0 ? List.of(pendingCall) : restoreCalls;
  }

  private void clearPending() {
    pendingCall = NONE;
    restoreCalls = List.of();
    restoring = null;
  }

  /** Changes to the server that was named as the leader, or to any server. */
  private void refused(@Nullable UUID hint) {
    clearPending();
    Server leader = hint == null ? null : cluster.find(hint);
    if (world.now() >= workloadUntil) {
      target = leader == null ? randomServer() : leader.slot;
    }
    long most = leader == null ? MAX_RETRY_NANOS : MAX_PAUSE_NANOS;
    world.after(random.between(0, most), this::act);
  }

  private void end(Operation.Answer answer) {
    calls().forEach(call -> history.returned(call, answer, world.now()));
  }

  private void giveUp() {
    cluster.coverage.add(Coverage.Counter.UNANSWERED);
    calls().forEach(history::abandon);
    clearPending();
    if (world.now() >= workloadUntil) {
      target = randomServer();
    }
    scheduleNext();
  }
}
