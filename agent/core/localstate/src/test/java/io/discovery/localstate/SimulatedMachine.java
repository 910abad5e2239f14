package io.discovery.localstate;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ResultHandling;
import io.discovery.localstate.definition.ServiceDefinition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A local state that is connected to a real catalog, in virtual time. */
final class SimulatedMachine {
  static final long SECOND = 1_000_000_000L;

  /** Interval at which the machine reports whether the Puppet agent runs. */
  static final long LOOK = SECOND / 2;

  static final String NAME = "web1.example.lan";
  static final Node NODE =
      new Node(
          NAME, "id-1", "10.0.0.1", Collections.emptySortedMap(), Collections.emptySortedMap());

  final Map<Long, Output.Run> running = new LinkedHashMap<>();
  final Deque<Output.Submission> submitted = new ArrayDeque<>();
  final List<String> notices = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();

  /** The start times of all runs, by check id. */
  final Map<String, List<Long>> runs = new TreeMap<>();

  final List<Output.Storing> stored = new ArrayList<>();
  final List<Long> finished = new ArrayList<>();
  final SortedMap<String, Declaration> files = new TreeMap<>();
  LocalState state;
  LocalView view = new LocalView(Collections.emptySortedMap(), Collections.emptySortedMap());
  Snapshot catalog = Snapshot.EMPTY;
  Output.@Nullable Refusal refusal;
  long now;
  long wakeAt;
  int commands;

  /** Whether a run of the Puppet agent is in progress. */
  boolean puppetRuns;

  boolean watchRun;
  int checkpoints;
  private Checkpoint checkpoint = Checkpoint.EMPTY;
  private long checkpointAt;
  private long lookAt;
  private long tickets;

  SimulatedMachine(Settings settings) {
    state = new LocalState(settings);
  }

  /** A machine that has read its files, its store and the catalog. */
  static SimulatedMachine ready(Duration settleNew) {
    SimulatedMachine machine =
        new SimulatedMachine(new Settings(NODE, Declaration.NONE, settleNew, 7));
    machine.boot();
    return machine;
  }

  static SimulatedMachine ready() {
    return ready(Duration.ZERO);
  }

  final void boot() {
    boot(Resumption.FIRST_START);
  }

  private void boot(Resumption resumption) {
    observe();
    take(new Input.Restored(List.of(), List.of(), List.of(), 0, resumption));
    drop();
    commit();
  }

  /** Stops the agent in order, and starts it again a second later. */
  void restart(Settings settings) {
    Resumption pause = stop(true, true, Duration.ofSeconds(1));
    state = new LocalState(settings);
    boot(pause);
  }

  /** Ends the process, and returns what the next one finds after the time. */
  Resumption stop(boolean orderly, boolean sameBoot, Duration down) {
    if (orderly) {
      checkpoint = state.checkpoint(now, true).orElseThrow();
      checkpointAt = now;
    }
    running.clear();
    submitted.clear();
    now += down.toNanos();
    return Resumption.of(checkpoint, orderly, sameBoot, Duration.ofNanos(now - checkpointAt));
  }

  /** Starts a process that does not see the catalog yet. */
  void start(Settings settings, Resumption resumption) {
    state = new LocalState(settings);
    take(new Input.Restored(List.of(), List.of(), List.of(), 0, resumption));
    drop();
  }

  static CheckDefinition check(String id, String serviceId, CheckKind kind) {
    return new CheckDefinition(
        id,
        id,
        "",
        serviceId,
        CheckStatus.CRITICAL,
        kind,
        kind instanceof CheckKind.Ttl ? Duration.ZERO : Duration.ofSeconds(10),
        Duration.ofSeconds(5));
  }

  static CheckDefinition with(CheckDefinition c, ResultHandling handling) {
    return new CheckDefinition(
        c.id(),
        c.name(),
        c.notes(),
        c.serviceId(),
        c.initialStatus(),
        c.kind(),
        c.interval(),
        c.timeout(),
        handling);
  }

  static CheckDefinition tcp(String id, String serviceId) {
    return check(id, serviceId, new CheckKind.Tcp("localhost", 8140));
  }

  static CheckDefinition script(String id, String serviceId) {
    return check(id, serviceId, new CheckKind.Script(CommandLine.of("/bin/true")));
  }

  static CheckDefinition ttl(String id, String serviceId) {
    return check(id, serviceId, new CheckKind.Ttl(Duration.ofSeconds(20)));
  }

  static ServiceDefinition service(String id, CheckDefinition... checks) {
    return new ServiceDefinition(Service.of(id, id, 80), List.of(checks));
  }

  /** The same service, announced after the Puppet run. */
  static ServiceDefinition afterRun(ServiceDefinition service) {
    return new ServiceDefinition(service.service(), service.checks(), AnnouncePolicy.AFTER_RUN);
  }

  static Declaration declares(ServiceDefinition... services) {
    return new Declaration(List.of(services), List.of());
  }

  static Declaration declares(CheckDefinition... checks) {
    return new Declaration(List.of(), List.of(checks));
  }

  /** Creates or changes a file. */
  void file(String path, Declaration declaration) {
    files.put(path, declaration);
    drop();
  }

  void remove(String path) {
    files.remove(path);
    drop();
  }

  /** Creates or changes a file, and applies the resulting commands. */
  void declare(String path, Declaration declaration) {
    file(path, declaration);
    commit();
  }

  /** Removes a file, and applies the resulting commands. */
  void undeclare(String path) {
    remove(path);
    commit();
  }

  /** Takes an input, and applies the resulting commands. */
  void handle(Input input) {
    take(input);
    commit();
  }

  /** Lets time pass, and then applies the resulting commands. */
  void passAndCommit(long nanos) {
    pass(nanos);
    commit();
  }

  private void drop() {
    take(new Input.FilesInEffect(new TreeMap<>(files)));
  }

  long ticket() {
    return ++tickets;
  }

  Output take(Input input) {
    Output output = state.step(now, input);
    output.stop().forEach(running::remove);
    for (Output.Run run : output.start()) {
      running.put(run.number(), run);
      runs.computeIfAbsent(run.check().id(), _ -> new ArrayList<>()).add(now);
    }
    submitted.addAll(output.submit());
    commands += output.submit().size();
    for (Output.Notice notice : output.notices()) {
      notices.add(notice.text());
      if (notice.warning()) {
        warnings.add(notice.text());
      }
    }
    stored.addAll(output.store());
    if (output.checkpoint().isPresent()) {
      checkpoint = output.checkpoint().get();
      checkpointAt = now;
      checkpoints++;
    }
    finished.addAll(output.finished());
    refusal = output.refusal().orElse(null);
    view = output.view();
    if (output.watchRun() && !watchRun) {
      lookAt = now;
    }
    watchRun = output.watchRun();
    wakeAt = output.wakeAt();
    return output;
  }

  /** Passes the current catalog to the agent. */
  void observe() {
    take(new Input.CatalogEntry(catalog.index(), catalog.registry().node(NAME)));
  }

  /** Applies all submitted commands, and those that follow from them. */
  void commit() {
    for (int rounds = 0; !submitted.isEmpty(); rounds++) {
      if (rounds > 1_000) {
        throw new AssertionError("the agent keeps submitting commands: " + submitted);
      }
      Output.Submission next = submitted.remove();
      Command.Result result = apply(next.command());
      observe();
      take(new Input.Settled(next.number(), outcome(result)));
    }
  }

  CommandOutcome outcome(Command.Result result) {
    return switch (result) {
      case Command.Result.Done _, Command.Result.Conflict _ ->
          new CommandOutcome.Done(catalog.index());
      case Command.Result.Refused refused -> new CommandOutcome.Refused(refused.why());
    };
  }

  /** Applies a command to the catalog. The agent does not see the change yet. */
  Command.Result apply(Command command) {
    ApplyResult applied = Apply.apply(catalog, catalog.index() + 1, 0, command);
    catalog = applied.next();
    return applied.result();
  }

  /** Lets time pass. All timers fire on time; runs do not end. */
  void pass(long nanos) {
    long until = now + nanos;
    while (Math.min(wakeAt, watchRun ? lookAt : Long.MAX_VALUE) <= until) {
      if (watchRun && lookAt <= wakeAt) {
        now = Math.max(now, lookAt);
        lookAt = now + LOOK;
        take(new Input.PuppetRun(puppetRuns));
      } else {
        now = Math.max(now, wakeAt);
        take(new Input.TimePassed());
      }
    }
    now = until;
    take(new Input.TimePassed());
  }

  /** The log lines with this prefix. */
  List<String> logged(String prefix) {
    return notices.stream().filter(each -> each.startsWith(prefix)).toList();
  }

  /** The current run of the check, if there is one. */
  Optional<Output.Run> run(String checkId) {
    return running.values().stream().filter(run -> run.check().id().equals(checkId)).findFirst();
  }

  /** Ends the current run of the check with this result. */
  void ends(String checkId, CheckStatus status, String output) {
    Output.Run run = run(checkId).orElseThrow(() -> new AssertionError("not running: " + checkId));
    running.remove(run.number());
    take(new Input.Finished(run.number(), status, output));
  }

  /** Ends the current run of the check with this result and applies the resulting commands. */
  void finds(String checkId, CheckStatus status, String output) {
    ends(checkId, status, output);
    commit();
  }

  @Nullable NodeEntry entry() {
    return catalog.registry().node(NAME).orElse(null);
  }

  @Nullable Check inCatalog(String checkId) {
    NodeEntry entry = entry();
    return entry == null || !entry.checks().containsKey(checkId)
        ? null
        : entry.checks().get(checkId).value();
  }

  /** Status of a check in the catalog, or null if it is not there. */
  @Nullable CheckStatus status(String checkId) {
    Check check = inCatalog(checkId);
    return check == null ? null : check.status();
  }

  /** Whether the service is in the catalog without an announcement check. */
  boolean announced(String id) {
    return hasService(id) && inCatalog(AnnouncePolicy.checkId(id)) == null;
  }

  /** Whether the service is in the catalog with a critical announcement check. */
  boolean heldBack(String id) {
    return hasService(id) && status(AnnouncePolicy.checkId(id)) == CheckStatus.CRITICAL;
  }

  boolean hasService(String id) {
    NodeEntry entry = entry();
    return entry != null && entry.services().containsKey(id);
  }
}
