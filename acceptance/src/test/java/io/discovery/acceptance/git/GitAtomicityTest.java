package io.discovery.acceptance.git;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each commit changes a thousand files, and the leader is killed while it writes them. {@code
 * -Dgit.kills=50} kills it more often.
 */
@Tag("release")
class GitAtomicityTest {
  private static final int FILES = 1000;
  private static final int KILLS = Integer.getInteger("git.kills", 2);

  /** With this size, a commit takes eight parts and the entry that publishes them. */
  private static final int FILE_BYTES = 2000;

  private static final int ENTRIES = 9;

  private final Path home = Distribution.directory("git-atomic");

  @Test
  void readersSeeTheWholeCommitOrNothing() throws IOException {
    Repository repository = new Repository(home);
    push(repository, 0);
    String keys =
        "\"git_sync\": [{\"name\": \"k\", \"source\": \"%s\", \"interval\": \"1h\"}]"
            .formatted(repository.bare());
    try (Servers servers = new Servers("git-atomic", 3, 3, _ -> keys).withRaftMultiplier(2)) {
      List<Agent> all = List.of(servers.start(), servers.start(), servers.start());
      awaitVersion(all, 0);
      int interrupted = 0;
      for (int version = 1; version <= KILLS; version++) {
        Agent leader = servers.leader();
        Agent other = all.get((all.indexOf(leader) + 1) % all.size());
        AtomicBoolean reading = new AtomicBoolean(true);
        CompletableFuture<?> reader =
            CompletableFuture.runAsync(() -> read(other, reading), Thread::startVirtualThread);
        long before = lastIndex(leader);
        push(repository, version);
        int _ = leader.http().put("/v1/git/sync/k?async", "").status();
        awaitIndex(leader, before + 1 + (version - 1) % ENTRIES);
        leader.kill();
        interrupted += version(other) < version ? 1 : 0;
        leader.start();
        awaitVersion(all, version);
        reading.set(false);
        Object _ = reader.join();
      }
      System.out.printf("%d of %d kills came before the commit was visible%n", interrupted, KILLS);
    }
  }

  private static void push(Repository repository, int version) throws IOException {
    for (int file = 0; file < FILES; file++) {
      Files.writeString(
          repository.tree().resolve("f" + file), String.format("%0" + FILE_BYTES + "d", version));
    }
    String _ = repository.push(":");
  }

  /** The index that the agent has applied. */
  private static long lastIndex(Agent agent) throws IOException {
    Json self = agent.http().json("/v1/agent/self");
    return Long.parseLong(self.get("Stats").get("raft").get("applied_index").text());
  }

  /** Asks without a pause, because a part takes only milliseconds. Also ends at an election. */
  private static void awaitIndex(Agent agent, long index) throws IOException {
    long end = System.nanoTime() + Eventually.TIMEOUT.toNanos();
    while (lastIndex(agent) < index && System.nanoTime() < end) {
      Thread.onSpinWait();
    }
  }

  private static void read(Agent agent, AtomicBoolean reading) {
    try {
      while (reading.get()) {
        assertTrue(version(agent) >= 0);
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** The version that this server has, which must be that of all keys; -1 if it has none. */
  private static int version(Agent agent) throws IOException {
    Map<String, String> values = Keys.below(agent, "k/", "&stale");
    if (values.isEmpty()) {
      return -1;
    }
    Set<String> distinct = Set.copyOf(values.values());
    assertEquals(List.of(FILES, 1), List.of(values.size(), distinct.size()), "keys and versions");
    return Integer.parseInt(distinct.iterator().next());
  }

  private static void awaitVersion(List<Agent> servers, int version) {
    for (Agent each : servers) {
      Eventually.await("version " + version, () -> version(each), found -> found == version);
    }
  }
}
