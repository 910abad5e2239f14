package io.discovery.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.git.part.GitPart;
import io.discovery.raft.RaftCore;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The real state machine without a log. Its leader can fail at a chosen command. */
final class Store implements CatalogAccess {
  volatile Snapshot state =
      Apply.configured(Parts.of(List.of(new GitPart())).beginning(), 1, FeatureLevel.SUPPORTED);

  /** The leader fails at this command from now, counted from 1; 0: never. */
  int failsAt;

  /** Whether the command at which it fails takes effect. */
  boolean failsAfterApplying;

  Runnable afterEachCommand = () -> {};

  @Override
  public PublishedState published() {
    return new PublishedState(state, 1, "leader");
  }

  @Override
  public synchronized CompletionStage<Applied> submit(Command command) {
    byte[] entry = CommandCodec.encode(0, command);
    if (entry.length > RaftCore.MAX_PAYLOAD_BYTES) {
      throw new AssertionError("an entry of " + entry.length + " bytes");
    }
    boolean fails = --failsAt == 0;
    ApplyResult applied =
        Apply.apply(
            state, state.index() + 1, 1, CommandCodec.decode(entry, state.parts()).command());
    state = !fails || failsAfterApplying ? applied.next() : state;
    afterEachCommand.run();
    if (fails) {
      state = Apply.skip(state, state.index() + 1);
      return CompletableFuture.failedStage(
          new CommandFailure(CommandFailure.Kind.INDETERMINATE, "leader lost"));
    }
    return CompletableFuture.completedStage(new Applied(state.index(), applied.result()));
  }

  @Override
  public Watch watch(Topic topic, long index, Runnable wake) {
    throw new AssertionError("a watch on a large prefix would slow down every write");
  }

  void put(String key, String value) {
    var _ = submit(new Command.KvPut(key, value.getBytes(UTF_8), 0, OptionalLong.empty()));
  }

  Map<String, String> values() {
    Map<String, String> values = new TreeMap<>();
    state
        .kv()
        .entries()
        .forEach((key, entry) -> values.put(key, new String(entry.value().value(), UTF_8)));
    return values;
  }
}
