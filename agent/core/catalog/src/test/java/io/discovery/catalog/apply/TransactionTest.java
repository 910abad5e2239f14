package io.discovery.catalog.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Expected;
import io.discovery.catalog.Operation.Fault;
import io.discovery.catalog.Operation.Found;
import io.discovery.catalog.Operation.Subject;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.codec.TransactionCodec;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TransactionTest {
  private final History history = new History();

  private static Operation operation(Subject about, Expected expected, @Nullable Command change) {
    return new Operation(about, expected, change);
  }

  private static Operation put(String key, int value) {
    return operation(
        new Subject.Key(key),
        new Expected.Anything(),
        new Command.KvPut(key, new byte[] {(byte) value}, 0, OptionalLong.empty()));
  }

  private static Operation get(String key) {
    return operation(new Subject.Key(key), new Expected.Presence(), null);
  }

  private ApplyResult run(Operation... operations) {
    return history.apply(new Command.Transaction(List.of(operations)));
  }

  private static List<Found> found(ApplyResult applied) {
    return assertInstanceOf(Command.Result.Done.class, applied.result()).found();
  }

  private static List<Fault> faults(ApplyResult applied) {
    return assertInstanceOf(Command.Result.Conflict.class, applied.result()).faults();
  }

  @Test
  void anOperationSeesTheEffectsOfEarlierOnes_allAtOneIndex() {
    ApplyResult applied = run(put("a", 1), get("a"), put("a", 2), put("b", 1));
    assertEquals(
        List.of(0, 1, 0, 0),
        found(applied).stream()
            .map(each -> ((Found.Key) each).entry().value().value().length)
            .toList());
    assertEquals(2, history.now().kv().get("a").orElseThrow().value().value()[0]);
    assertEquals(1, history.now().kv().get("b").orElseThrow().modifyIndex());
    assertEquals(Set.of(new Topic.Key("a"), new Topic.Key("b")), applied.changed());
  }

  @Test
  void aFailedOperationPreventsAllChanges_andAllFailuresAreReported() {
    run(put("a", 1));
    Snapshot before = history.now();
    ApplyResult applied =
        run(
            put("b", 1),
            operation(new Subject.Key("a"), new Expected.Absence(), null),
            get("b"),
            get("none"));
    assertEquals(
        List.of(new Fault(1, "key \"a\" exists"), new Fault(3, "key \"none\" doesn't exist")),
        faults(applied));
    assertEquals(Set.of(), applied.changed());
    assertSame(before.kv(), history.now().kv());
  }

  @Test
  void anAbsentKeyHasNoIndex() {
    assertEquals(
        List.of(new Fault(0, "failed to check index, key \"none\" doesn't exist")),
        faults(run(operation(new Subject.Key("none"), new Expected.Version(0), null))));
  }

  @Test
  void aTransactionWithATooLargeAnswerChangesNothing() {
    byte[] large = new byte[512 << 10];
    for (String key : List.of("t/1", "t/2", "t/3", "t/4")) {
      history.apply(new Command.KvPut(key, large, 0, OptionalLong.empty()));
    }
    Operation tree = operation(new Subject.Tree("t/"), new Expected.Anything(), null);
    assertEquals(4, found(run(tree)).size());
    assertEquals(
        List.of(2, 3),
        faults(run(put("a", 1), tree, tree, tree)).stream().map(Fault::operation).toList());
    assertEquals(0, history.now().kv().below("a").size());
  }

  @Test
  void removingANodeEndsItsSessionsAndReleasesTheirLocks() {
    history.apply(History.register("n1", Service.of("web", "web", 80)));
    history.apply(new Command.SessionCreate(History.session("s1", "n1")));
    Subject lock = new Subject.Key("lock");
    run(operation(lock, new Expected.Anything(), History.acquire("lock", "s1")));
    ApplyResult applied =
        run(
            operation(lock, new Expected.Holder("s1"), null),
            operation(
                new Subject.OfNode("n1"),
                new Expected.Anything(),
                new Command.DeregisterNode("n1")),
            operation(lock, new Expected.Holder(""), null));
    assertEquals(2, found(applied).size());
    assertEquals(0, history.now().sessions().all().size());
  }

  @Test
  void aServerStopsAtATransactionBelowFeatureLevel3() {
    Snapshot before = Apply.configured(Snapshot.EMPTY, 1, 2);
    Command transaction = new Command.Transaction(List.of(put("a", 1)));
    assertThrows(IllegalStateException.class, () -> Apply.apply(before, 2, 0, transaction));
  }

  @Test
  void anAbsentKeyCanBeReadAsAnEmptyOne() throws Exception {
    Command sent =
        new Command.Transaction(List.of(put("a", 1), getOrEmpty("a"), getOrEmpty("none")));
    ApplyResult applied = history.apply(History.readBack(sent));
    assertEquals(
        List.of(
            new Found.Key(new Versioned<>(new KvEntry("a", new byte[] {1}, 0, 0, ""), 1, 1)),
            new Found.Key(new Versioned<>(new KvEntry("none", new byte[0], 0, 0, ""), 0, 0))),
        found(applied).subList(1, 3));
    assertEquals(
        applied.result(), TransactionCodec.done(TransactionCodec.details(applied.result())));
  }

  private static Operation getOrEmpty(String key) {
    return operation(new Subject.Key(key), new Expected.PresenceOrEmpty(), null);
  }

  @Test
  void whatReleasedServersCannotApplyNeedsFeatureLevel9() {
    assertEquals(3, RequiredLevel.of(new Command.Transaction(Collections.nCopies(64, get("a")))));
    assertEquals(9, RequiredLevel.of(new Command.Transaction(Collections.nCopies(65, get("a")))));
    assertEquals(9, RequiredLevel.of(new Command.Transaction(List.of(getOrEmpty("a")))));
  }
}
