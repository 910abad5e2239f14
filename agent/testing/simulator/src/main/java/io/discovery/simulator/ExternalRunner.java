package io.discovery.simulator;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.external.core.ExternalAssignments;
import io.discovery.external.core.ExternalChecks;
import io.discovery.external.core.ExternalChecks.Event;
import io.discovery.localstate.Output;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.simulator.world.RandomSource;
import io.discovery.simulator.world.World;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A machine with the real {@link ExternalChecks}, and a model of its shell: it reads its
 * assignments only when a blocking query would return. It crashes, and is cut off from the servers.
 */
final class ExternalRunner {
  private static final long SECOND = 1_000_000_000L;
  private static final long STEP = SECOND / 5;

  private final String name;
  private final World world;
  private final AgentServerConnection servers;
  private final Map<String, List<CheckDefinition>> copies;
  private final Function<CheckDefinition, CheckStatus> targets;
  private final RandomSource random;
  private @Nullable ExternalChecks checks;
  private long index;
  private long startsAt;
  private boolean reached;

  /**
   * @param copies the declarations that it has itself
   * @param targets what a check finds from here
   */
  ExternalRunner(
      String name,
      World world,
      AgentServerConnection servers,
      Map<String, List<CheckDefinition>> copies,
      Function<CheckDefinition, CheckStatus> targets) {
    this.name = name;
    this.world = world;
    this.servers = servers;
    this.copies = copies;
    this.targets = targets;
    random = world.random();
    world.after(STEP, this::step);
  }

  String name() {
    return name;
  }

  /** Whether a probe of the leader would succeed. */
  boolean answers() {
    return checks != null && reached;
  }

  Set<String> digests() {
    return copies.keySet();
  }

  int count() {
    return checks == null ? 0 : checks.count();
  }

  void crash(long nanos) {
    checks = null;
    reached = false;
    startsAt = world.now() + nanos;
  }

  void cut(long nanos) {
    servers.cut(nanos);
  }

  private void step() {
    world.after(random.between(STEP / 2, STEP), this::step);
    if (checks == null && world.now() >= startsAt) {
      checks = new ExternalChecks(name, random.below(1000));
      apply(checks, new Event.Copies(copies));
    }
    ExternalChecks process = checks;
    if (process == null) {
      return;
    }
    Snapshot state = servers.stateOfServerWithLeader();
    reached = state != null;
    if (state != null
        && (process.needsAssignments() || state.indexOf(new Topic.RunnerOf(name)) > index)) {
      ExternalAssignments view = ExternalAssignments.of(state, name);
      index = view.index();
      apply(process, new Event.Assigned(view));
    } else {
      apply(process, new Event.TimePassed());
    }
  }

  private void apply(ExternalChecks process, Event event) {
    if (!process.equals(checks)) {
      return;
    }
    ExternalChecks.Effects effects = process.step(world.now(), event);
    for (Output.Run each : effects.start()) {
      CheckStatus found = targets.apply(each.check());
      world.after(
          random.between(0, STEP),
          () -> apply(process, new Event.Finished(each.number(), found, found.wireName())));
    }
    if (effects.report() != null) {
      servers.submit(effects.report(), outcome -> apply(process, new Event.Settled(outcome)));
    }
  }
}
