package io.discovery.external.core;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.external.core.ExternalAssignments.Item;
import io.discovery.external.core.ExternalAssignments.Known;
import io.discovery.external.part.ExternalCommands;
import io.discovery.external.part.ExternalCommands.Finding;
import io.discovery.localstate.CommandOutcome;
import io.discovery.localstate.Output;
import io.discovery.localstate.StandaloneChecks;
import io.discovery.localstate.StandaloneChecks.Step;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.ResultHandling;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The external checks that one machine runs: a deterministic state machine. They are scheduled and
 * counted like its own, and go on from the status in the catalog. Used by one thread. Times are
 * monotonic, ns.
 */
public final class ExternalChecks {
  /** Most results in one log entry. */
  private static final int MAX_FINDINGS = 64;

  private static final long NO_VERSION = -1;

  private final String node;
  private final Set<String> dirty = new LinkedHashSet<>();
  private final StandaloneChecks checks;
  private final Map<String, Slot> slots = new LinkedHashMap<>();
  private Map<String, List<CheckDefinition>> own = Map.of();
  private Map<String, List<CheckDefinition>> parsed = Map.of();
  private List<Item> items = List.of();
  private long version = NO_VERSION;

  /** The results of the report that has no outcome yet, by slot. */
  private @Nullable Map<String, Known> sent;

  private long sentVersion;

  /** False while an earlier report may still be applied. Any further one prevents that. */
  private boolean fenced;

  /** What happens to the machine. */
  public sealed interface Event {
    /** The servers have answered. */
    record Assigned(ExternalAssignments assignments) implements Event {}

    /** The checks of the declarations that this machine has itself, by their digest. */
    record Copies(Map<String, List<CheckDefinition>> byDigest) implements Event {}

    /** A run has ended. */
    record Finished(long run, CheckStatus status, String output) implements Event {}

    /** A run has failed for a fault of the agent, which says nothing about the service. */
    record NotRun(long run) implements Event {}

    /** The report has an outcome. A conflict counts as a refusal. */
    record Settled(CommandOutcome outcome) implements Event {}

    /** Nothing but time. */
    record TimePassed() implements Event {}
  }

  /**
   * What the caller must do after a step.
   *
   * @param report to submit, and to answer with {@link Event.Settled}
   */
  public record Effects(
      List<Long> stop,
      List<Output.Run> start,
      ExternalCommands.@Nullable Report report,
      List<Output.Notice> notices,
      long wakeAt) {}

  /** A check of this machine, and what the catalog has of it. */
  private record Slot(String key, Known known) {}

  /**
   * @param seed spreads the runs over their intervals
   */
  public ExternalChecks(String node, long seed) {
    this.node = node;
    checks = new StandaloneChecks(seed, dirty::add);
  }

  /** Whether a kind of check only connects to its target. */
  public static boolean isOfNetwork(CheckKind kind) {
    return kind instanceof CheckKind.Tcp
        || kind instanceof CheckKind.Http
        || kind instanceof CheckKind.Udp
        || kind instanceof CheckKind.Grpc
        || kind instanceof CheckKind.H2Ping;
  }

  /** Whether it reports nothing before the assignments have been read anew. */
  public boolean needsAssignments() {
    return version == NO_VERSION;
  }

  /** The number of checks that it runs. */
  public int count() {
    return slots.size();
  }

  /** Processes the timers that are due, then the event. */
  public Effects step(long now, Event event) {
    Step step = checks.begin(now);
    switch (event) {
      case Event.Assigned(ExternalAssignments view) -> {
        if (view.version() < version) {
          // The answer has crossed a report, or comes from another cluster.
          forgetVersion();
        } else {
          version = view.version();
          items = view.items();
          follow(step, /* isNews= */ true);
        }
      }
      case Event.Copies copies -> {
        own = copies.byDigest();
        follow(step, /* isNews= */ false);
      }
      case Event.Finished run -> step.finished(run.run(), run.status(), run.output());
      case Event.NotRun run -> step.notRun(run.run());
      case Event.Settled settled -> settled(settled.outcome());
      case Event.TimePassed _ -> {}
    }
    Output output = step.end();
    return new Effects(output.stop(), output.start(), report(), output.notices(), output.wakeAt());
  }

  /** Declares the checks of the items; news replace what is known of the catalog. */
  private void follow(Step step, boolean isNews) {
    Map<String, Slot> before = new LinkedHashMap<>(slots);
    Map<String, List<CheckDefinition>> used = new HashMap<>();
    slots.clear();
    for (Item item : items) {
      List<CheckDefinition> definitions =
          item.definition().isEmpty()
              ? own.getOrDefault(item.digest(), List.of())
              : used.computeIfAbsent(item.digest(), _ -> parse(item, step));
      for (Known known : item.checks()) {
        String id = item.node() + "/" + known.id() + (item.confirms() ? " (confirmation)" : "");
        Slot slot =
            isNews || !before.containsKey(id) ? new Slot(item.key(), known) : before.get(id);
        definitions.stream()
            .filter(each -> each.id().equals(known.id()))
            .findFirst()
            .ifPresent(each -> declare(id, slot, each, item.confirms(), step));
      }
    }
    parsed = used;
    before.keySet().stream().filter(id -> !slots.containsKey(id)).forEach(step::remove);
  }

  /** Programs never come from the catalog. */
  private List<CheckDefinition> parse(Item item, Step step) {
    List<CheckDefinition> known = parsed.get(item.digest());
    if (known != null) {
      return known;
    }
    byte[] json = item.definition().getBytes(StandardCharsets.UTF_8);
    if (DefinitionParser.stored(item.node(), json, DefinitionPermissions.overApi(false))
        instanceof ParseResult.Accepted<Declared> accepted) {
      return accepted.value().declaration().services().stream()
          .flatMap(each -> each.checks().stream())
          .filter(each -> isOfNetwork(each.kind()))
          .toList();
    }
    step.warn(
        "cannot run the checks of an external service on node "
            + item.node()
            + ", because this agent cannot parse their definition; a server probably runs a newer"
            + " version of discovery, so upgrade this agent");
    return List.of();
  }

  private void declare(String id, Slot slot, CheckDefinition of, boolean confirms, Step step) {
    // The runner has counted the failures already.
    ResultHandling handling = confirms ? ResultHandling.DEFAULT : of.handling();
    CheckDefinition check =
        new CheckDefinition(
            id,
            of.name(),
            of.notes(),
            of.serviceId(),
            of.initialStatus(),
            of.kind(),
            of.interval(),
            of.timeout(),
            handling);
    Known known = slot.known();
    // A check without output has never run. It runs at once, and so does a confirmation.
    Check last =
        confirms || known.output().isEmpty()
            ? null
            : new Check(
                id,
                "",
                known.status(),
                "",
                known.output(),
                of.serviceId(),
                "",
                List.of(),
                "",
                check.digest());
    slots.put(id, slot);
    step.declare(check, last);
  }

  private void settled(CommandOutcome outcome) {
    Map<String, Known> results = Objects.requireNonNull(sent, "a report was sent");
    sent = null;
    dirty.addAll(results.keySet());
    if (!(outcome instanceof CommandOutcome.Done done)) {
      forgetVersion();
    } else if (version != sentVersion && version < done.index()) {
      forgetVersion();
    } else {
      fenced = true;
      if (version == sentVersion) {
        version = done.index();
        results.forEach(
            (id, result) -> slots.computeIfPresent(id, (_, old) -> new Slot(old.key(), result)));
      }
    }
  }

  private void forgetVersion() {
    version = NO_VERSION;
    fenced = false;
  }

  private ExternalCommands.@Nullable Report report() {
    if (sent != null || needsAssignments()) {
      return null;
    }
    Map<String, Known> results = new LinkedHashMap<>();
    List<Finding> findings = new ArrayList<>();
    for (Iterator<String> ids = dirty.iterator();
        ids.hasNext() && findings.size() < MAX_FINDINGS;
        ids.remove()) {
      String id = ids.next();
      Slot slot = slots.get(id);
      Check shown = checks.measured(id);
      if (slot != null && shown != null) {
        Known result = new Known(slot.known().id(), shown.status(), shown.output());
        if (!result.equals(slot.known())) {
          results.put(id, result);
          findings.add(new Finding(slot.key(), result.id(), result.status(), result.output()));
        }
      }
    }
    if (findings.isEmpty() && (fenced || items.isEmpty())) {
      return null;
    }
    sent = results;
    sentVersion = version;
    fenced = false;
    return new ExternalCommands.Report(node, version, findings);
  }
}
