package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.checkpoint.Checkpoint;
import io.discovery.localstate.checkpoint.CheckpointSchedule;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.intervention.Intervention;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The local state of the agent: what this machine declares and measures, and which changes the
 * catalog needs. It is a deterministic state machine; see the package documentation.
 *
 * <p>Used by one thread. The cost of a step is at most proportional to the number of declarations,
 * and usually to the number of items that the input affects.
 */
public final class LocalState {
  /** How long a check waits for its service before a warning: a program needs time to start, ns. */
  private static final long PENDING_WARNING = 60_000_000_000L;

  private final Settings settings;
  private final BooleanSupplier acceptsReports;
  private final TimerQueue timers = new TimerQueue();
  private final CheckpointSchedule checkpoints = new CheckpointSchedule();
  private final Ownership ownership;
  private final Services services = new Services();
  private final Checks checks;
  private final AntiEntropy antiEntropy;
  private final Announcements announcements;
  private final Interventions interventions = new Interventions(timers);
  private final PendingCallers pendingCallers = new PendingCallers(timers);
  private final ServiceReporter reporter;
  private final Requests requests;
  private final Aliases aliases;

  private final DesiredState desired;
  private PSortedMap<String, Service> serviceView = TreePMap.empty();
  private PSortedMap<String, Check> checkView = TreePMap.empty();
  private PSortedMap<String, String> pending = TreePMap.empty();
  private PSortedSet<String> fromFiles = TreePSet.empty();
  private boolean filesRead;
  private boolean filesIncomplete;
  private boolean storeRead;
  private boolean begun;
  private boolean interrupted;
  private long last = Long.MIN_VALUE;

  public LocalState(Settings settings) {
    this(settings, () -> true);
  }

  /**
   * @param acceptsReports whether the report for a TTL check could reach the agent now
   */
  public LocalState(Settings settings, BooleanSupplier acceptsReports) {
    this.acceptsReports = acceptsReports;
    this.settings = settings;
    this.ownership = new Ownership(settings.own());
    this.aliases = new Aliases(settings.node().name());
    this.checks = new Checks(timers, settings.seed(), checkpoints, this::markCheckDirty);
    this.announcements = new Announcements(settings.settleRun(), timers, this::announcementChanged);
    this.desired =
        new DesiredState(
            services,
            checks,
            announcements,
            interventions,
            this::isComplete,
            settings.outputBytes());
    this.antiEntropy =
        new AntiEntropy(settings.node(), desired, timers, settings.seed(), ownership::source);
    this.reporter = new ServiceReporter(ownership, services, checks, antiEntropy);
    this.requests = new Requests(ownership, services, checks, interventions, antiEntropy.catalog());
  }

  /**
   * Processes all events that are due, then one input.
   *
   * @param now monotonic time in nanoseconds, never less than in the step before
   */
  public Output step(long now, Input input) {
    if (now < last) {
      throw new IllegalStateException("invariant broken: time went back");
    }
    last = now;
    StepContext step = new StepContext(now);
    if (!begun) {
      begun = true;
      ownership.touchOwn(step);
    }
    handleDue(step);
    accept(input, step);
    resolve(step);
    if (input instanceof Input.Restored || input instanceof Input.FilesInEffect) {
      // A report that has expired during a stop must not be shown for one step.
      handleDue(step);
      resolve(step);
      if (isComplete()) {
        checks.started();
      }
    }
    updateAliases(step);
    checks.start(step);
    // Before the stored interventions are read, an instance that an operator excluded could be
    // registered without its intervention.
    if (storeRead) {
      antiEntropy.plan(step);
    }
    pendingCallers.finish(antiEntropy, step);
    if (interrupted && isComplete() && antiEntropy.catalog().seen()) {
      interrupted = !antiEntropy.states().areSettled();
    }
    var active = interventions.view();
    LocalView view =
        new LocalView(
            serviceView,
            checkView,
            pending,
            active,
            checks.flapping(),
            checks.definitions(),
            filesRead ? fromFiles : null,
            filesIncomplete,
            antiEntropy.states().anyRefusal());
    Optional<Checkpoint> checkpoint = Optional.empty();
    if (checkpoints.due() <= now) {
      checkpoints.taken(now);
      checkpoint = checkpoint(now, /* last= */ false);
    }
    long wakeAt = Math.min(timers.next(), checkpoints.due());
    return step.output(view, checkpoint, watchRun(), aliases.nodes(), wakeAt);
  }

  /**
   * What the next process needs; empty until the definitions are read, because the stored
   * checkpoint then knows more. Does not change the state.
   *
   * @param last whether the agent stops now
   */
  public Optional<Checkpoint> checkpoint(long now, boolean last) {
    return isComplete()
        ? Optional.of(announcements.checkpoint(fromFiles, checks.results(last, now), now))
        : Optional.empty();
  }

  /** Whether the catalog may still have statuses from before a crash or a reboot. */
  public boolean isCatalogOutdated() {
    return !storeRead || interrupted;
  }

  private boolean isComplete() {
    return filesRead && storeRead;
  }

  /** Reports the state of all services with this name. Does not change the state. */
  public ServiceReport serviceReport(long now, String serviceName) {
    return reporter.reportOn(serviceName, checkView, pending.keySet(), now);
  }

  /** Without a checkpoint, only the catalog tells which services are new. */
  private boolean watchRun() {
    return announcements.anyWaiting()
        && (announcements.isResumed() || antiEntropy.catalog().seen());
  }

  private void handleDue(StepContext step) {
    for (var due = timers.poll(step.now); due != null; due = timers.poll(step.now)) {
      handle(due.due(), step);
    }
  }

  private void handle(ScheduledEvent due, StepContext step) {
    switch (due) {
      case ScheduledEvent.Run _,
          ScheduledEvent.Recheck _,
          ScheduledEvent.Slow _,
          ScheduledEvent.Overdue _,
          ScheduledEvent.OutputShown _ ->
          checks.handle(due, step);
      case ScheduledEvent.DeregisterCritical end ->
          ownership.deregisterCritical(checks.serviceOf(end.checkId()), end.checkId(), step);
      case ScheduledEvent.StillPending still ->
          reporter
              .stray(still.checkId())
              .ifPresent(it -> step.warn(it.text() + "; " + it.remedy()));
      case ScheduledEvent.Expiry expiry ->
          checks.expired(expiry.checkId(), acceptsReports.getAsBoolean(), step);
      case ScheduledEvent.Settled settled -> settle(settled.serviceId());
      case ScheduledEvent.Announced announced -> announcements.due(announced.serviceId(), step);
      case ScheduledEvent.Ended ended ->
          interventions.end(ended.key(), "its time has expired", step);
      case ScheduledEvent.DropInterventions gone ->
          interventions.forgotten(gone.serviceId(), services.has(gone.serviceId()), step);
      case ScheduledEvent.Unanswered command -> antiEntropy.unanswered(command.command(), step);
      case ScheduledEvent.Retry _ -> {}
      case ScheduledEvent.RetryOf retry -> antiEntropy.retry(retry.subject());
      case ScheduledEvent.Comparison _ -> antiEntropy.compareAll(step.now);
      case ScheduledEvent.CallerTimeout waited -> pendingCallers.waited(waited.ticket(), step);
    }
  }

  private void accept(Input input, StepContext step) {
    switch (input) {
      case Input.FilesInEffect files -> {
        ownership.files(files.byPath(), step);
        filesRead = true;
        filesIncomplete = files.incomplete();
        nowComplete(step.now);
      }
      case Input.Restored restored -> {
        checks.resume(restored.resumption());
        announcements.resume(restored.resumption(), step.now);
        ownership.restored(restored, step);
        interventions.restored(restored.interventions(), restored.wallClock(), step);
        storeRead = true;
        interrupted = restored.resumption().kind() == Resumption.Kind.INTERRUPTION;
        nowComplete(step.now);
      }
      case Input.Request request -> {
        requests.handle(request, step);
        await(request.ticket(), step);
      }
      case Input.RunChecks r -> checks.runNow(services.checksOf(r.serviceId()), r.discard(), step);
      case Input.Reloaded _ -> ownership.reloaded(step);
      case Input.PuppetRun run -> announcements.puppetRun(run.live(), step);
      case Input.Finished f -> checks.finished(f.run(), f.status(), f.output(), step);
      case Input.NotRun n -> checks.endRun(n.run());
      case Input.CatalogEntry view -> update(view, step);
      case Input.AliasedNodeEntry n -> aliases.update(n.name(), n.node().orElse(null));
      case Input.Members members -> antiEntropy.members(members.count());
      case Input.Settled s -> antiEntropy.settled(s.command(), s.outcome(), step);
      case Input.TimePassed _ -> {}
    }
  }

  private void nowComplete(long now) {
    if (isComplete() && !timers.has(new ScheduledEvent.Comparison())) {
      antiEntropy.compareAll(now);
      checkpoints.changed(now);
    }
  }

  /** Makes the caller wait for all items that its input affected, unless the input was refused. */
  private void await(long ticket, StepContext step) {
    if (step.refused()) {
      return;
    }
    Set<SyncItem> subjects = new HashSet<>();
    step.touchedServices.forEach(id -> subjects.add(new SyncItem.OfService(id)));
    step.touchedChecks.forEach(id -> subjects.add(new SyncItem.OfCheck(id)));
    pendingCallers.open(ticket, subjects, step.now);
  }

  private void update(Input.CatalogEntry view, StepContext step) {
    boolean first = !antiEntropy.catalog().seen();
    antiEntropy.update(view.index(), view.node().orElse(null));
    if (first) {
      checks.rememberAll(antiEntropy.catalog(), settings.node().id(), step);
      announcements.firstView(antiEntropy.catalog(), step.now);
    }
    for (String id : services.settling()) {
      if (antiEntropy.catalog().service(id) != null) {
        settle(id);
      }
    }
  }

  /** Updates all affected services and checks to their current declarations. */
  private void resolve(StepContext step) {
    ownership.recover(checks::isCritical, step);
    List<Service> answered = new ArrayList<>();
    for (String id : step.touchedServices) {
      Service old = announcements.isWaiting(id) ? null : services.get(id);
      resolveService(id, step);
      if (old != null && !services.has(id)) {
        answered.add(old);
      }
    }
    announcements.replaced(answered, services::get);
    // The service determines whether its checks are pending, and their service name and tags.
    for (String id : step.touchedServices) {
      step.touchedChecks.addAll(services.checksOf(id));
      step.touchedChecks.addAll(interventions.checksOf(id));
    }
    for (String id : step.touchedChecks) {
      resolveCheck(id, step);
    }
  }

  /** Updates the alias checks, which depend on the current results of all others. */
  private void updateAliases(StepContext step) {
    for (Aliases.Finding finding : aliases.findings(desired, checkView)) {
      if (checks.applyDerived(finding, step)) {
        resolveCheck(finding.checkId(), step);
      }
    }
  }

  private void resolveService(String id, StepContext step) {
    Owned<Service> owned = ownership.service(id);
    boolean ofFile = owned != null && owned.owner() instanceof Owner.File;
    fromFiles = ofFile ? fromFiles.plus(id) : fromFiles.minus(id);
    if (owned == null) {
      if (services.has(id)) {
        announcements.disappeared(id, step.now);
        interventions.serviceGone(id, step.now);
        reporter.undeclared(id, step.now);
      }
      services.remove(id);
      serviceView = serviceView.minus(id);
      timers.cancel(new ScheduledEvent.Settled(id));
    } else {
      Service old = services.get(id);
      boolean added = old == null;
      reporter.declared(owned);
      Service service = interventions.weighted(owned.value());
      if (old != null && !old.tags().equals(service.tags())) {
        antiEntropy.catalog().retagged(id);
      }
      services.put(service);
      if (!(owned.owner() instanceof Owner.Agent)) {
        serviceView = serviceView.plus(id, service);
      }
      if (added && mustSettle(id, owned.owner())) {
        services.unsettle(id);
        timers.set(new ScheduledEvent.Settled(id), step.now + settings.settleNew().toNanos());
      }
      if (added) {
        announcements.appeared(id, ownership.announce(id), antiEntropy.catalog(), step);
      } else {
        announcements.changed(id, ownership.announce(id));
      }
    }
    announcementChanged(id);
    antiEntropy.markDirty(new SyncItem.OfService(id));
  }

  /** Updates the check that holds back a new service. */
  private void announcementChanged(String serviceId) {
    String id = AnnouncePolicy.checkId(serviceId);
    show(id, announcements.check(services.get(serviceId)));
    markCheckDirty(id);
    if (fromFiles.contains(serviceId)) {
      checkpoints.changed(last);
    }
  }

  /**
   * Whether a new service must wait for a check. API clients register a service with its checks;
   * only files arrive one after the other.
   */
  private boolean mustSettle(String id, Owner owner) {
    return owner instanceof Owner.File
        && settings.settleNew().isPositive()
        && antiEntropy.catalog().service(id) == null
        && services.checksOf(id).isEmpty();
  }

  private void settle(String id) {
    timers.cancel(new ScheduledEvent.Settled(id));
    services.settle(id);
    antiEntropy.markDirty(new SyncItem.OfService(id));
    services.checksOf(id).forEach(this::markCheckDirty);
    announcementChanged(id);
  }

  private void markCheckDirty(String id) {
    antiEntropy.markDirty(new SyncItem.OfCheck(id));
  }

  private void resolveCheck(String id, StepContext step) {
    Intervention.Key intervention = Intervention.Key.ofCheck(id);
    if (intervention != null) {
      show(id, interventions.check(intervention, services.get(intervention.serviceId())));
      markCheckDirty(id);
      return;
    }
    Owned<CheckDefinition> owned = ownership.check(id);
    CheckDefinition definition = owned == null ? null : owned.value();
    services.assign(id, definition == null ? null : definition.serviceId());
    String serviceId = definition == null ? "" : definition.serviceId();
    boolean waits = !serviceId.isEmpty() && !services.has(serviceId);
    if (!waits) {
      timers.cancel(new ScheduledEvent.StillPending(id));
    } else if (!pending.containsKey(id)) {
      timers.set(new ScheduledEvent.StillPending(id), step.now + PENDING_WARNING);
    }
    pending = waits ? pending.plus(id, serviceId) : pending.minus(id);
    CheckDefinition active = waits && !ownership.hasFailed(serviceId) ? null : definition;
    checks.declare(id, active, antiEntropy.catalog().check(id), step);
    aliases.declare(id, active);
    if (services.isSettling(serviceId)) {
      settle(serviceId);
    }
    CheckState state = checks.get(id);
    show(id, state == null || waits ? null : state.here(services.get(serviceId)));
  }

  /** Sets what the agent's own API returns for a check. */
  private void show(String id, @Nullable Check check) {
    checkView = check == null ? checkView.minus(id) : checkView.plus(id, check);
  }
}
