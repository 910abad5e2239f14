package io.discovery.simulator;

import io.discovery.catalog.codec.CommandCodec;
import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.RaftCore;
import io.discovery.raft.Role;
import io.discovery.raft.Status;
import io.discovery.raft.UnsupportedFeatureLevel;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.server.consensus.ConsensusObserver;
import io.discovery.server.consensus.Transport;
import io.discovery.world.Violation;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reports the steps, writes and messages of one process to the checkers. */
final class ProcessChecker implements ConsensusObserver, Transport {
  private final Server server;
  private final ServerProcess process;
  private final RaftCore core;
  private final CheckedCatalog catalog;
  private final Deque<Output.ChunkToStore> storing = new ArrayDeque<>();
  private Status status;
  private long wakeAt = Output.NEVER;
  private boolean delayable;
  private @Nullable Throwable failure;

  ProcessChecker(Server server, ServerProcess process, RaftCore core, CheckedCatalog catalog) {
    this.server = server;
    this.process = process;
    this.core = core;
    this.catalog = catalog;
    status = new Status(0, Role.FOLLOWER, null, server.initial(), true);
  }

  /** The status after the last step. */
  Status status() {
    return status;
  }

  @Override
  public void proposed(byte[] payload) {
    if (server.cluster.kind == Kind.LOCKS) {
      long stamp = CommandCodec.decode(payload, CheckedCatalog.PARTS).clusterTime();
      long applied = process.published().clusterTime();
      long now = server.world.now();
      // The caller is a stage of a future, which would hide a violation.
      server.world.after(0, () -> server.checks().stamps().stamped(stamp, applied, now));
    }
  }

  @Override
  public void stepping(long now, Input input) {
    delayable = input instanceof Input.Persisted && now < wakeAt && core.delaysPersisted();
    if (input instanceof Input.NotPersisted) {
      // Not when the writer reports it: until this step the core builds on the refused entries.
      server.checker.logModel.refused();
    }
  }

  @Override
  public void stepped(Input input, Output output) {
    if (delayable) {
      server.checker.delayable(status, output);
    }
    if (server.world.isTraced()) {
      server.log(() -> Trace.of(input) + " > " + Trace.of(output));
    }
    Status before = status;
    status = output.status();
    wakeAt = output.wakeAt();
    server.checker.stepped(process, input, before, output);
    catalog.expect(status.term(), output);
    if (status.leads() && !before.leads()) {
      process.elected();
    }
    Persist persist = output.persist();
    if (persist != null) {
      Violation.unless(
          !(input instanceof Input.Received(Message.Heartbeat beat))
              || persist.term() <= beat.term()
              || server.checker.wasReverted()
              || !Objects.requireNonNullElse(persist.hardState(), HardState.INITIAL).tailCut()
              || status.role() != Role.FOLLOWER,
          () -> "s%d lacks entries on which its leader counts".formatted(server.slot));
      server.checker.logModel.requested(persist, status.leads(), catalog.index());
    }
    Output.ChunkToStore chunk = output.store();
    if (chunk != null) {
      storing.add(chunk);
      if (chunk.last()) {
        server.checker.logModel.installing(chunk.index());
      }
    }
    process.effect();
  }

  @Override
  public void logged(Input result) {
    DurableLogModel model = server.checker.logModel;
    switch (result) {
      case Input.Persisted done -> model.durable(done);
      case Input.ChunkStored _ -> {
        Output.ChunkToStore chunk = storing.remove();
        server.coverage().add(Coverage.Counter.CHUNKS);
        if (chunk.last()) {
          model.installed(chunk.index(), chunk.term(), chunk.configuration());
          server.coverage().add(Coverage.Counter.INSTALLED_SNAPSHOTS);
        }
      }
      case Input.ChunkNotStored _ -> {
        if (storing.remove().last()) {
          model.notInstalled();
        }
      }
      case Input.SnapshotTaken _ -> server.coverage().add(Coverage.Counter.SNAPSHOTS);
      default -> {}
    }
  }

  /** The shell handles the failures that an agent has. Crashes and violations pass through it. */
  @Override
  public void failed(Throwable why) {
    if (why instanceof Error error) {
      throw error;
    }
    if (why instanceof RuntimeException bug && !(why instanceof UnsupportedFeatureLevel)) {
      throw bug;
    }
    failure = why;
  }

  /** Ends the process with the failure for which its shell has stopped. */
  void exit(String why) throws IOException {
    if (failure instanceof IOException e) {
      throw e;
    }
    if (failure instanceof UnsupportedFeatureLevel e) {
      throw e;
    }
    throw new Violation("the shell stops without a fault: " + why);
  }

  @Override
  public void send(List<Message> messages) {
    for (Message each : messages) {
      process.effect();
      server.checker.sends(each, catalog.index());
      server.cluster.send(server.slot, each);
    }
  }

  @Override
  public void statusChanged(Status now) {
    // The simulated network has no connections.
  }
}
