package io.discovery.timeline.store;

import static io.discovery.timeline.store.StoreFixture.CLUSTER;
import static io.discovery.timeline.store.StoreFixture.HOUR;
import static io.discovery.timeline.store.StoreFixture.START;
import static io.discovery.timeline.store.StoreFixture.instance;
import static io.discovery.timeline.store.StoreFixture.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.runtime.StorageFull;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.Gap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three servers under random faults. Each event is shown once with its own time, or lies in a
 * summary or a gap. When the faults end, every server gets what any of them has.
 */
class StoreFaultsTest {
  private static final int STEPS = 120;

  private final List<StoreFixture> servers = new ArrayList<>();
  private final List<Event> log = new ArrayList<>();
  private final int[] applied = new int[3];
  private final Random random = new Random(0);
  private long now = START;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("timeline.runs", 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noEventIsLostSilentlyOrShownTwice(long seed, @TempDir Path home) throws IOException {
    random.setSeed(seed);
    for (int i = 0; i < applied.length; i++) {
      servers.add(new StoreFixture(home.resolve("s" + i), new Retention(720 * HOUR, 16 << 20)));
    }
    for (int step = 0; step < STEPS; step++) {
      commit();
      for (int i = 0; i < applied.length; i++) {
        try {
          act(i);
        } catch (StorageFull e) {
          assertEquals(0, servers.get(i).free);
        }
      }
      if (step % 10 == 0) {
        check(servers.get(random.nextInt(applied.length)));
      }
    }
    heal();
    for (StoreFixture each : servers) {
      check(each);
      assertEquals(servers.getFirst().store.coverage(), each.store.coverage());
    }
  }

  private void commit() {
    if (random.nextInt(15) == 0) {
      add(random.nextLong(2 * HOUR), Event.of(EventKind.LEADER_ELECTED));
    }
    now += random.nextInt(60_000);
    for (int left = random.nextInt(40) == 0 ? 1_500 : random.nextInt(4); left > 0; left--) {
      add(
          random.nextInt(3),
          random.nextBoolean()
              ? key("k" + random.nextInt(900))
              : instance("web", "n" + random.nextInt(3), random.nextInt(2)));
    }
  }

  private void add(long pause, Event.Builder event) {
    now += pause;
    log.add(event.at(log.size() + 1, 0, now).build());
  }

  private void act(int slot) throws IOException {
    StoreFixture server = servers.get(slot);
    switch (random.nextInt(20)) {
      case 0 -> {
        server.restart();
        applied[slot] = random.nextInt(applied[slot] + 1);
      }
      // An installed snapshot.
      case 1 -> applied[slot] = applied[slot] + random.nextInt(log.size() - applied[slot] + 1);
      case 2 -> server.free = server.free == 0 || random.nextBoolean() ? Long.MAX_VALUE : 0;
      case 3 -> damage(server);
      case 4, 5 -> server.copyFrom(now, servers.get(random.nextInt(applied.length)), 3);
      case 6, 7 -> server.store.maintain(now);
      case 8 -> crashBeforeDeleting(slot);
      default -> apply(slot);
    }
  }

  private void apply(int slot) throws IOException {
    List<Event> batch = log.subList(applied[slot], log.size());
    applied[slot] = log.size();
    if (batch.isEmpty()) {
      servers.get(slot).store.confirm(now, CLUSTER, log.size());
    } else {
      servers.get(slot).append(now, batch);
    }
  }

  private void crashBeforeDeleting(int slot) throws IOException {
    Map<Path, byte[]> before = new HashMap<>();
    for (Path each : servers.get(slot).files()) {
      before.put(each, Files.readAllBytes(each));
    }
    apply(slot);
    for (Map.Entry<Path, byte[]> each : before.entrySet()) {
      if (Files.notExists(each.getKey())) {
        Files.write(each.getKey(), each.getValue());
      }
    }
    servers.get(slot).restart();
  }

  private void damage(StoreFixture server) throws IOException {
    boolean wiped = random.nextInt(6) == 0;
    for (Path each : server.files()) {
      byte[] bytes = Files.readAllBytes(each);
      int kind = random.nextInt(12);
      if (wiped || bytes.length == 0) {
        Files.delete(each);
      } else if (kind == 0) {
        bytes[random.nextInt(bytes.length)] ^= 4;
        Files.write(each, bytes);
      } else if (kind == 1) {
        Files.write(each, Arrays.copyOf(bytes, random.nextInt(bytes.length + 100)));
      }
    }
  }

  private void heal() throws IOException {
    add(1, key("last"));
    for (int i = 0; i < applied.length; i++) {
      StoreFixture server = servers.get(i);
      server.free = Long.MAX_VALUE;
      check(server);
      server.store.maintain(now);
      assertFalse(server.store.hasBadFiles());
      apply(i);
    }
    for (StoreFixture each : servers) {
      for (StoreFixture other : servers) {
        each.copyFrom(now, other, 1_000);
      }
    }
  }

  private void check(StoreFixture server) throws IOException {
    List<Gap> unknown = server.gaps(0, now + HOUR);
    List<Event> summaries = new ArrayList<>();
    Set<Long> shown = new HashSet<>();
    long order = 0;
    for (Event each : server.events(now, "")) {
      long next = (each.index() << Integer.SIZE) + each.ordinal();
      assertTrue(next > order, each::toString);
      order = next;
      if (each.count() == 1) {
        assertEquals(log.get((int) each.index() - 1), each);
        shown.add(each.index());
      } else {
        summaries.add(each);
      }
    }
    for (Event each : log) {
      long at = each.millis();
      assertTrue(
          shown.contains(each.index())
              || unknown.stream().anyMatch(it -> it.fromMillis() <= at && at <= it.toMillis())
              || summaries.stream()
                  .anyMatch(it ->
                      it.kind() == each.kind() && it.firstMillis() <= at && at <= it.millis()),
          each::toString);
    }
  }
}
