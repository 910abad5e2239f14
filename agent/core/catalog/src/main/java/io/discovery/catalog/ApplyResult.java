package io.discovery.catalog;

import java.util.Set;

/**
 * The result of applying one command.
 *
 * @param changed topics whose index has changed; a {@link Topic.Key} also covers every prefix of
 *     the key, and {@link Topic.Everything} covers every topic
 */
public record ApplyResult(Snapshot next, Command.Result result, Set<Topic> changed) {
  public ApplyResult {
    changed = Set.copyOf(changed);
  }

  public static ApplyResult done(Snapshot next, Topic... changed) {
    return new ApplyResult(next, Command.Result.DONE, Set.of(changed));
  }

  public static ApplyResult conflict(Snapshot next) {
    return new ApplyResult(next, Command.Result.CONFLICT, Set.of());
  }

  public static ApplyResult refused(Snapshot next, String why) {
    return new ApplyResult(next, new Command.Result.Refused(why), Set.of());
  }
}
