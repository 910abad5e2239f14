package io.discovery.catalog.change;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * Changes the registry or the sessions, together with what depends on them: a session ends with its
 * node or its checks, and a prepared query with its session.
 */
public final class CascadingChange {
  private CascadingChange() {}

  public static ApplyResult registry(Snapshot at, Function<RegistryChange, Command.Result> step) {
    RegistryChange change = new RegistryChange(at.registry(), at.index(), at.featureLevel());
    Command.Result result = step.apply(change);
    if (result instanceof Command.Result.Refused) {
      return new ApplyResult(at, result, Set.of());
    }
    Set<Topic> changed = new HashSet<>(change.topics());
    SessionChange sessions = new SessionChange(at.with(change.finish()));
    sessions.endInvalid(changed);
    changed.addAll(sessions.topics());
    return QueryChange.follow(
        new ApplyResult(sessions.finish(), result, changed), sessions.ended());
  }

  public static ApplyResult sessions(Snapshot at, Function<SessionChange, Command.Result> step) {
    SessionChange change = new SessionChange(at);
    Command.Result result = step.apply(change);
    return QueryChange.follow(
        new ApplyResult(change.finish(), result, change.topics()), change.ended());
  }
}
