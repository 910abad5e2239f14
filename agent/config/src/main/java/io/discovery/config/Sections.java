package io.discovery.config;

import io.discovery.catalog.PreparedQuery;
import io.discovery.document.Fields;
import io.discovery.document.Keys;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.federation.DatacenterSettings;
import io.discovery.git.GitSettings;
import io.discovery.localstate.definition.DefinitionSet.PathState;
import io.discovery.migration.MirrorSettings;
import io.discovery.notify.NotifySettings;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All keys that {@link SectionFiles} follows. Deterministic; used by one thread. */
public final class Sections {
  /**
   * What the files declare.
   *
   * @param notifications null if no file has the key
   * @param mirror null if no file has the key
   */
  public record InEffect(
      List<GitSettings> gitSources,
      @Nullable NotifySettings notifications,
      List<PreparedQuery> queries,
      Set<String> refusedQueryFiles,
      @Nullable MirrorSettings mirror,
      List<DatacenterSettings> datacenters) {
    public static final InEffect NOTHING =
        new InEffect(List.of(), null, List.of(), Set.of(), null, List.of());
  }

  private final SectionFiles<GitSettings> git = new SectionFiles<>(new GitSyncSection());
  private final SectionFiles<NotifySettings> notify = new SectionFiles<>(new NotifySection());
  private final SectionFiles<PreparedQuery> queries = new SectionFiles<>(new QuerySection());
  private final SectionFiles<MirrorSettings> mirror = new SectionFiles<>(new MirrorSection());
  private final SectionFiles<DatacenterSettings> datacenters =
      new SectionFiles<>(new DatacentersSection());

  private static Stream<SectionFiles.Section<?>> all() {
    return Stream.of(
        new GitSyncSection(),
        new NotifySection(),
        new QuerySection(),
        new MirrorSection(),
        new DatacentersSection());
  }

  /** Whether a key of the top level, in any spelling, is one of these. */
  static boolean isKey(String key) {
    return all().anyMatch(each -> Keys.fold(each.key()).equals(Keys.fold(key)));
  }

  /** Adds the problems of a document's entries. */
  static void check(Value.Obj top, Problems problems) {
    for (SectionFiles.Section<?> section : all().toList()) {
      for (Fields each : SectionFiles.entries(Fields.of(top, problems), section.key())) {
        var _ = section.read(each);
        each.finish();
      }
    }
  }

  /** See {@link SectionFiles#observe}. */
  public SortedMap<String, PathState> observe(SortedMap<String, PathState> changes) {
    return datacenters.observe(
        mirror.observe(queries.observe(notify.observe(git.observe(changes)))));
  }

  public InEffect inEffect() {
    return new InEffect(
        git.inEffect(),
        notify.inEffect().isEmpty() ? null : notify.inEffect().getFirst(),
        queries.inEffect(),
        queries.refusedFiles(),
        mirror.inEffect().isEmpty() ? null : mirror.inEffect().getFirst(),
        datacenters.inEffect());
  }

  /** The key that has the problem; empty if the problem is none of these keys. */
  public String keyOf(Problem problem) {
    return Stream.of(git, notify, queries, mirror, datacenters)
        .filter(each -> each.has(problem))
        .map(SectionFiles::key)
        .findFirst()
        .orElse("");
  }
}
