package io.discovery.simulator;

import io.discovery.raft.Input;
import io.discovery.raft.Output;
import io.discovery.raft.Persist;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.LogTasks;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the thread that writes the log. It carries out one group of tasks at a time; each group
 * is an event that happens when the disk has finished. Tasks that arrive in the meantime form the
 * next group.
 */
final class LogThread {
  private final Server server;
  private final ServerProcess process;
  private final Consumer<Input> answers;
  private final LogTasks work;
  private final Deque<Output.ChunkToStore> storing = new ArrayDeque<>();
  private List<LogTasks.Job> waiting = new ArrayList<>();
  private @Nullable Persist newest;
  private boolean busy;

  /**
   * @param answers receives the result of each task
   */
  LogThread(
      Server server,
      ServerProcess process,
      LogStore store,
      LogTasks.Restorer restorer,
      Consumer<Input> answers) {
    this.server = server;
    this.process = process;
    this.answers = answers;
    work = new LogTasks(store, restorer, this::answer, (what, _) -> server.log(() -> what));
  }

  void persist(Persist persist) {
    newest = persist;
    Input early = server.seams().beforePersisting(persist);
    if (early != null) {
      answers.accept(early);
    }
    add(new LogTasks.Job.Write(persist));
  }

  void store(Output.ChunkToStore chunk) {
    storing.add(chunk);
    if (chunk.last()) {
      server.checker().logModel().installing(chunk.index());
    }
    add(new LogTasks.Job.Store(server.seams().stored(chunk)));
  }

  void add(LogTasks.Job job) {
    waiting.add(job);
    resume();
  }

  private void resume() {
    if (busy || (waiting.isEmpty() && !work.isSaving())) {
      return;
    }
    busy = true;
    List<LogTasks.Job> taken = waiting;
    waiting = new ArrayList<>();
    server.after(process, server.writeNanos(), () -> execute(taken));
  }

  private void execute(List<LogTasks.Job> taken) throws IOException {
    work.execute(taken);
    work.continueSnapshot();
    busy = false;
    resume();
  }

  private void answer(Input input) {
    Input callback = input;
    switch (input) {
      case Input.Persisted done -> {
        server.checker().logModel().durable(done);
        callback = afterPersisting(done);
      }
      case Input.NotPersisted _ -> {
        server.checker().logModel().refused();
        callback = afterPersisting(input);
      }
      case Input.ChunkStored _ -> {
        Output.ChunkToStore chunk = storing.remove();
        server.coverage().add(Coverage.Counter.CHUNKS);
        if (chunk.last()) {
          server.checker().logModel().installed(chunk.index(), chunk.term(), chunk.configuration());
          server.coverage().add(Coverage.Counter.INSTALLED_SNAPSHOTS);
        }
      }
      case Input.ChunkNotStored _ -> {
        storing.remove();
        server.checker().logModel().notInstalled();
      }
      case Input.SnapshotTaken _ -> server.coverage().add(Coverage.Counter.SNAPSHOTS);
      default -> {}
    }
    if (callback != null) {
      answers.accept(callback);
    }
  }

  private @Nullable Input afterPersisting(Input answer) {
    Persist last = newest;
    return last == null ? answer : server.seams().afterPersisting(answer, last);
  }
}
