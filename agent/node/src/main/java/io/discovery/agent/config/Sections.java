package io.discovery.agent.config;

import io.discovery.agent.git.GitSettings;
import io.discovery.agent.notifications.NotifySettings;
import io.discovery.local.definition.DefinitionSet.PathState;
import io.discovery.local.document.Problem;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** All keys that {@link SectionFiles} follows. Deterministic; used by one thread. */
public final class Sections {
  /**
   * What the files declare.
   *
   * @param notifications null if no file has the key
   */
  public record InForce(List<GitSettings> gitSources, @Nullable NotifySettings notifications) {
    public static final InForce NOTHING = new InForce(List.of(), null);
  }

  private final SectionFiles<GitSettings> git = new SectionFiles<>(new GitSyncSection());
  private final SectionFiles<NotifySettings> notify = new SectionFiles<>(new NotifySection());

  /** See {@link SectionFiles#observe}. */
  public SortedMap<String, PathState> observe(SortedMap<String, PathState> changes) {
    return notify.observe(git.observe(changes));
  }

  public InForce inForce() {
    return new InForce(
        git.inForce(), notify.inForce().isEmpty() ? null : notify.inForce().getFirst());
  }

  /** The key that has the problem; empty if the problem is none of these keys. */
  public String keyOf(Problem problem) {
    return git.has(problem) ? git.key() : notify.has(problem) ? notify.key() : "";
  }
}
