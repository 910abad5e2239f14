package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.raft.Entry;
import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.Persist;
import io.discovery.raft.Role;
import io.discovery.raft.Status;
import io.discovery.raft.WaitingMessages;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.LogTasks;
import io.discovery.raft.log.StoredSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Carries out the outputs of a core, one effect at a time, as the agent does. */
final class EffectExecutor implements StepEffects.Handler {
  private final Server server;
  private final Catalog catalog;
  private final PublishedStates publishedStates;
  private final PendingRequests requests;
  private final LogThread log;
  private final WaitingMessages waitingMessages = new WaitingMessages();
  private Status status;
  private long appliedTerm;
  private @Nullable Snapshot received;

  /**
   * @param store the log as it was opened
   * @param answers receives the results of the log's tasks
   */
  EffectExecutor(
      Server server,
      ServerProcess process,
      LogStore store,
      PublishedStates publishedStates,
      PendingRequests requests,
      Consumer<Input> answers)
      throws IOException {
    this.server = server;
    this.publishedStates = publishedStates;
    this.requests = requests;
    catalog = new Catalog(server.checks().history(), server.slot());
    status = new Status(0, Role.FOLLOWER, null, server.initial(), true);
    StoredSnapshot snapshot = store.snapshot();
    if (snapshot != null) {
      catalog.put(read(snapshot));
      appliedTerm = snapshot.term();
      publishedStates.publish(catalog.state(), appliedTerm, status);
      server.coverage().add(Coverage.Counter.RESTORED_SNAPSHOTS);
    }
    log = new LogThread(server, process, store, each -> received = read(each), answers);
  }

  private Snapshot read(StoredSnapshot snapshot) throws IOException {
    try (InputStream in = snapshot.open()) {
      return catalog.read(snapshot.index(), in);
    } catch (IllegalArgumentException e) {
      throw new Violation("an intact snapshot cannot be read", e);
    }
  }

  Snapshot state() {
    return catalog.state();
  }

  /** Before the core gets an input: sends the messages that were waiting for it. */
  void before(Input input) {
    if (input instanceof Input.Persisted done) {
      waitingMessages.persisted(done).forEach(this::send);
    } else if (input instanceof Input.NotPersisted) {
      waitingMessages.notPersisted();
    }
  }

  /** Sets the server's status for the next effects. */
  void status(Status now) {
    status = now;
  }

  private void countEffect() {
    server.disk().countdown().countEffect();
  }

  @Override
  public void persist(Persist persist) {
    countEffect();
    server.checker().logModel().requested(persist, status.leads(), catalog.state().index());
    log.persist(persist);
  }

  @Override
  public void probe() {
    countEffect();
    if (server.seams().probesStorage()) {
      log.add(new LogTasks.Job.Probe());
    }
  }

  @Override
  public void send(Message message) {
    countEffect();
    server.checker().sends(message, catalog.state().index());
    server.cluster().send(server.slot(), message);
  }

  @Override
  public void sendWhenDurable(Output.Waiting waiting) {
    countEffect();
    if (server.seams().waits()) {
      waitingMessages.add(List.of(waiting));
    } else {
      send(waiting.message());
    }
  }

  @Override
  public void restore(long index) {
    countEffect();
    Snapshot another = received;
    received = null;
    if (server.seams().putsInPlace()) {
      Violation.unless(
          another != null && another.index() == index,
          () -> "the core requests the state of entry %d, which was not received".formatted(index));
      catalog.put(another == null ? Snapshot.EMPTY : another);
      appliedTerm = server.checks().history().term(index);
    }
  }

  @Override
  public Command.Result apply(Entry entry) {
    countEffect();
    server.coverage().add(Coverage.Counter.APPLIED);
    appliedTerm = entry.term();
    return catalog.apply(status.term(), entry);
  }

  @Override
  public void publish() {
    countEffect();
    publishedStates.publish(catalog.state(), appliedTerm, status);
  }

  @Override
  public void resolved(Output.Resolved resolved, Command.@Nullable Result result) {
    countEffect();
    requests.resolved(resolved, result);
  }

  @Override
  public void read(Output.SafeRead read) {
    countEffect();
    requests.read(read, publishedStates.visible(), status.leads());
  }

  @Override
  public void snapshot(Output.SnapshotWanted wanted) {
    countEffect();
    long index = catalog.state().index();
    Violation.unless(
        wanted.index() == index,
        () -> "the core requests a snapshot of %d at %d".formatted(wanted.index(), index));
    Snapshot state = server.seams().captured(catalog.before(), catalog.state());
    log.add(new LogTasks.Job.Save(wanted, Catalog.parts(state)));
  }

  @Override
  public void chunk(Output.ChunkWanted wanted) {
    countEffect();
    log.add(new LogTasks.Job.Read(wanted));
  }

  @Override
  public void store(Output.ChunkToStore chunk) {
    countEffect();
    log.store(chunk);
  }
}
