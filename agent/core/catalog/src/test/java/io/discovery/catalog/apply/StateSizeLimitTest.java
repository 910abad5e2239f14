package io.discovery.catalog.apply;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.History;
import io.discovery.catalog.Operation;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No command gets around the limit, and every state within it can be restored. */
class StateSizeLimitTest {
  private static final long MIB = 1 << 20;
  private static final StateSizeLimit LIMIT = new StateSizeLimit(MIB);
  private static final String LONG = "x".repeat(20_000);

  private Snapshot state = History.BEGINNING;
  private StateSize size = StateSize.NONE;

  /** Applies the command unless the limit refuses it; returns the refusal. */
  private @Nullable String submit(Command command) {
    String refusal = LIMIT.refusal(command, state, size);
    if (refusal == null) {
      ApplyResult applied = Apply.apply(state, state.index() + 1, 0, command);
      size = size.after(state, applied.next(), applied.changed());
      state = applied.next();
    }
    return refusal;
  }

  private static Command register(
      int number, String tag, String address, String notes, String output) {
    Service service = Samples.at(address, Samples.service("s", tag));
    Check check =
        new Check("c", "c", CheckStatus.PASSING, notes, output, "", "", List.of(), "tcp", 7);
    return History.register("n" + number, service, check);
  }

  static Stream<IntFunction<Command>> enlargements() {
    return Stream.of(
        i -> new Command.KvPut("k" + i, new byte[LONG.length()], 0, OptionalLong.empty()),
        i -> new Command.KvRelease("k" + i, new byte[LONG.length()], 0, "s"),
        i -> register(i, LONG, "", "", ""),
        i -> register(i, "", LONG, "", ""),
        i -> register(i, "", "", LONG, ""),
        i -> register(i, "", "", "", LONG),
        i -> new Command.Register(History.node("n" + i, LONG), false, List.of(), List.of()));
  }

  @ParameterizedTest
  @MethodSource("enlargements")
  void updatesStopAtTheLimit(IntFunction<Command> enlargement) {
    int entries = 200;
    for (int i = 0; i < entries; i++) {
      assertNull(submit(register(i, "", "", "", "")));
      var _ = submit(new Command.SessionCreate(History.session("s", "n0")));
      assertNull(submit(History.acquire("k" + i, "s")));
    }
    int enlarged = 0;
    while (submit(enlargement.apply(enlarged)) == null) {
      assertTrue(++enlarged < entries, "the limit was never reached");
    }
    assertTrue(RestoreSource.bytes(state).length < LIMIT.bytes() * 5 / 4);

    int last = entries - 1;
    assertNull(submit(register(last, "", "", "", "x".repeat(4096))), "the health is updated");
    assertNull(submit(History.release("k" + last, "s")), "a lock is released");
  }

  @Test
  void machinesRegisterWhenKeysAndSessionsHaveFilledTheState() {
    assertNull(submit(register(0, "", "", "", "")));
    int keys = 0;
    while (submit(new Command.KvPut("k" + keys, new byte[10_000], 0, OptionalLong.empty()))
        == null) {
      keys++;
    }
    int sessions = 0;
    while (submit(new Command.SessionCreate(History.session("s" + sessions, "n0"))) == null) {
      sessions++;
    }
    int machines = 1;
    while (submit(register(machines, "", "", "", "")) == null) {
      machines++;
    }
    assertTrue(machines > 30, machines + " machines");
    assertTrue(size.total() < LIMIT.bytes() * 6 / 5, size::toString);
  }

  /** Why the leader refuses a further part when so much has arrived, or null. */
  private static @Nullable String restoreRefusal(long heap, long present, long arrived) {
    String digest = PendingRestore.initialDigest("r");
    PendingRestore restoring =
        new PendingRestore("r", 1, arrived, digest, new byte[0], 0, 0, Snapshot.EMPTY);
    return new StateSizeLimit(heap / 3, heap)
        .refusal(
            new Command.RestorePart("r", 1, new byte[1]),
            Snapshot.EMPTY.with(restoring),
            new StateSize(present, 0, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(ints = {240, 512, 1024, 8192})
  void aFullStateCanBeRestoredButNoneThatFillsTheHeap(int heapMib) {
    long heap = heapMib * MIB;
    long withReserve = heap / 3 * 19 / 16;
    assertNull(restoreRefusal(heap, 0, withReserve), "in a new cluster");
    assertNull(restoreRefusal(heap, withReserve, withReserve), "beside itself");
    assertNull(restoreRefusal(heap, heap, heap / 8), "to reduce the state");
    for (long present : List.of(0L, withReserve)) {
      String refusal = String.valueOf(restoreRefusal(heap, present, heap * 6 / 10));
      assertContains(refusal, "raise -Xmx in DISCOVERY_JAVA_OPTS on all servers");
    }
  }

  private static Command transaction(Command change) {
    Operation.Subject key = new Operation.Subject.Key("k");
    Operation.Expected anything = new Operation.Expected.Anything();
    return new Command.Transaction(
        List.of(
            new Operation(key, anything, null),
            new Operation(key, anything, new Command.KvDeleteTree("old")),
            new Operation(key, anything, change)));
  }

  /** Whether the command is accepted when the registry exceeds the limit by so many bytes. */
  private boolean accepts(Command command, long excess) {
    return LIMIT.refusal(command, state, new StateSize(0, MIB + excess, 0, 0)) == null;
  }

  static List<Command> growingWrites() {
    return List.of(
        new Command.KvPut("k", new byte[2], 0, OptionalLong.empty()),
        new Command.KvAcquire("k", new byte[1025], 0, "s"),
        new Command.KvRelease("k", new byte[1025], 0, "s"),
        History.register(
            "n0", Service.of("s", "s", 80), History.check("new", "", CheckStatus.PASSING)));
  }

  @ParameterizedTest
  @MethodSource("growingWrites")
  void growthStopsAtTheLimitAlsoInATransaction(Command write) {
    assertNull(submit(register(0, "", "", "", "")));
    assertNull(submit(new Command.KvPut("k", new byte[1], 0, OptionalLong.empty())));
    for (Command each : List.of(write, transaction(write))) {
      assertTrue(accepts(each, -1));
      assertFalse(accepts(each, 0));
    }
  }

  @Test
  void sessionsAndSmallLocksMayExceedTheLimitByAnEighth() {
    assertNull(submit(new Command.KvPut("k", new byte[1], 0, OptionalLong.empty())));
    Command lock = new Command.KvAcquire("k", new byte[1024], 0, "s");
    for (Command each :
        List.of(
            lock,
            transaction(lock),
            new Command.KvRelease("k", new byte[1024], 0, "s"),
            new Command.SessionCreate(History.session("s", "n0")))) {
      assertTrue(accepts(each, MIB / 8 - 1), each::toString);
      assertFalse(accepts(each, MIB / 8), each::toString);
    }
  }

  @Test
  void operatorsCanReduceAndSecureAStateOfAnySize() {
    for (Command each :
        List.of(
            transaction(new Command.DeregisterNode("n")),
            new Command.TokenDelete("t"),
            new QueryCommands.Delete("q"),
            new Command.SessionExpire("s", 1, 1),
            new Command.GossipKeysSet(0, GossipKeys.NONE),
            new Command.RestoreBegin("r"),
            new Command.RestoreEnd("r", 1, ""))) {
      assertTrue(accepts(each, MIB), each::toString);
    }
  }
}
