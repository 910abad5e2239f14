package io.discovery.api;

import io.discovery.catalog.GitKey;
import io.discovery.catalog.GitProblem;
import io.discovery.catalog.GitRevision;
import io.discovery.catalog.GitSource;
import io.discovery.catalog.Snapshot;
import io.discovery.git.CommitPlan;
import io.discovery.git.GitRepository;
import io.discovery.git.GitSettings;
import io.discovery.git.GitStatus;
import io.discovery.git.KeyHistory;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/** The JSON of {@code /v1/git}. Every list has a limit, so that the leader can relay the answer. */
final class GitShapes {
  /** Most edited keys that a status names. */
  private static final int MAX_EDITED = 50;

  /** Most characters in the keys of a list of changes, with a fixed cost for each. */
  private static final int MAX_CHANGES_LENGTH = 64 << 10;

  private static final int CHANGE_LENGTH = 32;

  /** Most bytes in all values of a history. */
  private static final int MAX_VALUES_BYTES = 64 << 10;

  /** Longest author and subject, characters. */
  private static final int MAX_LINE = 200;

  private GitShapes() {}

  static JsonText status(JsonText out, GitStatus status) throws IOException {
    GitSettings settings = status.settings();
    GitSource source = status.source();
    GitRevision revision = source.revision();
    out.object()
        .text("Name", status.name())
        .text("Source", settings == null ? "" : settings.remote().toString())
        .text("Branch", settings == null ? "" : settings.remote().branch())
        .text("Prefix", settings == null ? revision.prefix() : settings.mapping().prefix());
    commit(out, revision.commit(), revision.author(), revision.timeMillis(), revision.subject())
        .number("Index", revision.commit().isEmpty() ? 0 : source.index())
        .number("Keys", source.owned().byName().size())
        .number("EditedKeys", source.edited().size())
        .texts("Edited", source.edited().stream().limit(MAX_EDITED).toList())
        .name("Problem");
    GitProblem problem = status.problem();
    if (problem == null) {
      return out.none().end();
    }
    GitSource.Reported reported = source.problem();
    return out.object()
        .text("Kind", problem.kind())
        .text("Commit", problem.commit())
        .text("File", problem.file())
        .number("Line", problem.line())
        .text("Text", problem.text())
        .text(
            "Since",
            reported == null ? "" : Instant.ofEpochMilli(reported.sinceMillis()).toString())
        .end()
        .end();
  }

  static JsonText plan(JsonText out, CommitPlan plan, GitSource source) throws IOException {
    GitRevision revision = plan.revision();
    commit(
            out.object(),
            revision.commit(),
            revision.author(),
            revision.timeMillis(),
            revision.subject())
        .flag("Rewritten", plan.rewritten())
        .number("Total", plan.changes().size())
        .number("Deleted", plan.deleted().size())
        .name("Changes")
        .list();
    Set<String> overwritten = new HashSet<>(plan.overwritten());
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
      out.object().text("Key", each.key()).text("Action", action).end();
    }
    return out.endList().end();
  }

  static JsonText history(JsonText out, String name, String key, KeyHistory history, Snapshot state)
      throws IOException {
    out.object()
        .text("Key", key)
        .text("Source", name)
        .flag("Edited", state.git().source(name).edited().contains(key))
        .flag("Complete", history.complete())
        .name("Versions")
        .list();
    int bytes = 0;
    for (KeyHistory.Version each : history.versions()) {
      GitRepository.Commit commit = each.commit();
      byte[] value = each.value();
      commit(out.object(), commit.id(), commit.author(), commit.timeMillis(), commit.subject())
          .text("File", each.file())
          .flag("Deleted", value == null)
          .number("Size", value == null ? 0 : value.length);
      if (value != null && bytes + value.length <= MAX_VALUES_BYTES) {
        bytes += value.length;
        out.base64("Value", value);
      }
      out.end();
    }
    return out.endList().end();
  }

  private static JsonText commit(
      JsonText out, String id, String author, long millis, String subject) throws IOException {
    return out.text("Commit", id)
        .text("Author", beginning(author))
        .text("Time", id.isEmpty() ? "" : Instant.ofEpochMilli(millis).toString())
        .text("Subject", beginning(subject));
  }

  private static String beginning(String text) {
    return text.codePointCount(0, text.length()) <= MAX_LINE
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_LINE)) + "…";
  }
}
