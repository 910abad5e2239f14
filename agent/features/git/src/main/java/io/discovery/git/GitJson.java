package io.discovery.git;

import io.discovery.api.json.Json;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.WallTimes;
import io.discovery.git.part.GitKey;
import io.discovery.git.part.GitProblem;
import io.discovery.git.part.GitRevision;
import io.discovery.git.part.GitSource;
import io.discovery.git.part.GitState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JSON of {@code /v1/git}. Every list has a limit, so that the leader can relay the answer. */
public final class GitJson {
  /** Most edited keys that a status names. */
  private static final int MAX_EDITED = 50;

  /** Most characters in the keys of a list of changes, with a fixed cost for each. */
  private static final int MAX_CHANGES_LENGTH = 64 << 10;

  private static final int CHANGE_LENGTH = 32;

  /** Most bytes in all values of a history. */
  private static final int MAX_VALUES_BYTES = 64 << 10;

  /** Longest author and subject, characters. */
  private static final int MAX_LINE = 200;

  private GitJson() {}

  /** A source with the commit in effect, which is empty before the first one. */
  public record SourceJson(
      String name,
      String source,
      String branch,
      String prefix,
      String commit,
      String author,
      String time,
      String subject,
      long index,
      int keys,
      int editedKeys,
      List<String> edited,
      @Nullable SourceProblem problem) {
    static SourceJson of(GitStatus status, WallTimes times) {
      GitSettings settings = status.settings();
      GitSource source = status.source();
      GitRevision at = source.revision();
      GitProblem problem = status.problem();
      GitSource.Reported reported = source.problem();
      String since =
          reported == null ? "" : Instant.ofEpochMilli(times.of(reported.sinceMillis())).toString();
      return new SourceJson(
          status.name(),
          settings == null ? "" : settings.remote().toString(),
          settings == null ? "" : settings.remote().branch(),
          settings == null ? at.prefix() : settings.mapping().prefix(),
          at.commit(),
          line(at.author()),
          timeOf(at.commit(), at.timeMillis()),
          line(at.subject()),
          at.commit().isEmpty() ? 0 : source.index(),
          source.owned().byName().size(),
          source.edited().size(),
          source.edited().stream().limit(MAX_EDITED).toList(),
          problem == null
              ? null
              : new SourceProblem(
                  problem.kind(),
                  problem.commit(),
                  problem.file(),
                  problem.line(),
                  problem.text(),
                  since));
    }
  }

  /** Why a source is not up to date. */
  public record SourceProblem(
      String kind, String commit, String file, int line, String text, String since) {}

  /** What a commit would change; the list may be shorter than the total. */
  public record PlanJson(
      String commit,
      String author,
      String time,
      String subject,
      boolean rewritten,
      int total,
      int deleted,
      List<KeyChange> changes) {
    static PlanJson of(CommitPlan plan, GitSource source) {
      Set<String> overwritten = new HashSet<>(plan.overwritten());
      List<KeyChange> changes = new ArrayList<>();
      int length = 0;
      for (GitKey each : plan.changes()) {
        length += each.key().length() + CHANGE_LENGTH;
        if (length > MAX_CHANGES_LENGTH) {
          break;
        }
        String action =
            switch (each) {
              case GitKey _ when each.value() == null -> "delete";
              case GitKey _ when overwritten.contains(each.key()) -> "overwrite";
              case GitKey _ -> source.owned().byName().containsKey(each.key()) ? "change" : "add";
            };
        changes.add(new KeyChange(each.key(), action));
      }
      GitRevision at = plan.revision();
      return new PlanJson(
          at.commit(),
          line(at.author()),
          timeOf(at.commit(), at.timeMillis()),
          line(at.subject()),
          plan.rewritten(),
          plan.changes().size(),
          plan.deleted().size(),
          changes);
    }
  }

  /** What a commit does with a key. */
  public record KeyChange(String key, String action) {}

  /** The earlier values of a key, the newest first. */
  public record HistoryJson(
      String key, String source, boolean edited, boolean complete, List<KeyVersion> versions) {
    static HistoryJson of(String source, String key, KeyHistory history, Snapshot state) {
      List<KeyVersion> versions = new ArrayList<>();
      int bytes = 0;
      for (KeyHistory.Version each : history.versions()) {
        GitRepository.Commit at = each.commit();
        byte[] value = each.value();
        int size = value == null ? 0 : value.length;
        boolean fits = bytes + size <= MAX_VALUES_BYTES;
        bytes += fits ? size : 0;
        versions.add(
            new KeyVersion(
                at.id(),
                line(at.author()),
                timeOf(at.id(), at.timeMillis()),
                line(at.subject()),
                each.file(),
                value == null,
                size,
                Optional.ofNullable(fits ? value : null)));
      }
      boolean edited = GitState.in(state).source(source).edited().contains(key);
      return new HistoryJson(key, source, edited, history.complete(), versions);
    }
  }

  /** A key after a commit; without the value if that is deleted or too large for the answer. */
  public record KeyVersion(
      String commit,
      String author,
      String time,
      String subject,
      String file,
      boolean deleted,
      int size,
      @Json.NullIfEmpty Optional<byte[]> value) {}

  private static String timeOf(String commit, long millis) {
    return commit.isEmpty() ? "" : Instant.ofEpochMilli(millis).toString();
  }

  private static String line(String text) {
    return Json.beginning(text, MAX_LINE);
  }
}
