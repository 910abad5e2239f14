package io.discovery.catalog;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.EntrySize;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The size of the state, and the commands that are refused once it has reached its limit. */
class StateSizeTest {
  private static final int HISTORIES = 200;
  private static final int COMMANDS = 60;

  private static Command put(String key, int bytes) {
    return new Command.KvPut(key, new byte[bytes], 0, OptionalLong.empty());
  }

  /** The size of the registry, summed up entry by entry. */
  private static long registered(Snapshot snapshot) {
    long bytes = 0;
    for (NodeEntry on : snapshot.registry().nodes().values()) {
      bytes += EntrySize.bytes(on.node());
      bytes += on.services().values().stream().mapToLong(EntrySize::bytes).sum();
      bytes += on.checks().values().stream().mapToLong(EntrySize::bytes).sum();
    }
    return bytes;
  }

  @Test
  void theUpdatedSizeEqualsThatOfTheWholeState() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      Random random = new Random(seed);
      History history = new History();
      StateSize size = StateSize.NONE;
      for (int i = 0; i < COMMANDS; i++) {
        Snapshot before = history.now();
        Command command = History.random(random);
        ApplyResult applied = history.apply(command);
        size = size.after(before, applied.next(), applied.changed());
        assertEquals(StateSize.of(applied.next()), size, "seed " + seed + ": " + command);
        assertEquals(registered(applied.next()), size.registry(), "seed " + seed + ": " + command);
      }
    }
  }

  @Test
  void aFullCatalogAcceptsDeletionsAndHealthUpdates() {
    History history = new History();
    Service web = Service.of("web", "web", 80, "t");
    var _ =
        history.apply(History.register("n1", web, History.check("c", "web", CheckStatus.PASSING)));
    var _ = history.apply(History.register("n1", Service.of("db", "db", 81, "t")));
    var _ = history.apply(put("k", 1_000));
    Snapshot full = history.now();
    StateSize size = StateSize.of(full);
    StateSizeLimit limit = new StateSizeLimit(size.total());
    for (Command refused :
        new Command[] {
          put("other", 1), put("k", 1_001), new Command.KvAcquire("lock", new byte[2_000], 0, "s")
        }) {
      String why = limit.refusal(refused, full, size);
      assertNotNull(why, refused::toString);
      assertContains(why, "state_max_mb");
    }
    for (Command accepted :
        new Command[] {
          put("k", 1_000),
          new Command.KvDelete("k", OptionalLong.empty()),
          new Command.DeregisterNode("n1"),
          new Command.SessionDestroy("s"),
          new Command.SessionCreate(History.session("s", "n1")),
          History.acquire("lock", "s"),
          History.register("n1", web, History.check("c", "web", CheckStatus.CRITICAL))
        }) {
      assertNull(limit.refusal(accepted, full, size), accepted::toString);
    }
    for (Command added :
        List.of(
            History.register("n2", web),
            History.register("n1", Service.of("new", "new", 82, "t")))) {
      assertNull(limit.refusal(added, full, size), "keys leave room for services");
      assertNotNull(limit.refusal(added, full, new StateSize(0, size.total(), 0, 0)));
    }
    assertNotNull(new StateSizeLimit(1).refusal(History.acquire("lock", "s"), full, size));
    assertNull(new StateSizeLimit(size.total() + 1).refusal(put("other", 1), full, size));
    assertNull(StateSizeLimit.NONE.refusal(History.acquire("lock", "s"), full, size));
  }
}
