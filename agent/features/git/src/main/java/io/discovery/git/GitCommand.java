package io.discovery.git;

import static io.discovery.git.CommitPlan.abbreviated;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Columns;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.StatusText;
import io.discovery.command.VerbGroup;
import io.discovery.document.shell.ShellWords;
import io.discovery.git.GitJson.KeyChange;
import io.discovery.git.GitJson.PlanJson;
import io.discovery.git.GitJson.SourceJson;
import io.discovery.git.GitJson.SourceProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code git}: the Git sources of the key/value store. */
@Command(
    name = "git",
    description = "Shows and controls the Git sources that fill the KV store.",
    subcommands = {
      GitCommand.Accept.class,
      GitCommand.Diff.class,
      GitCommand.Forget.class,
      GitCommand.Reset.class,
      GitCommand.Status.class,
      GitCommand.Sync.class
    })
public final class GitCommand extends VerbGroup {
  /** Longer than a server waits for the leader's fetch. */
  static final Duration TIMEOUT = Duration.ofMinutes(6);

  /** What all subcommands have. */
  abstract static class Subcommand extends ApiVerb {

    @Override
    protected ApiClient client() {
      return super.client().withReadTimeout(TIMEOUT);
    }

    List<SourceJson> sources() {
      return client().get("/v1/git/status").list(SourceJson.class);
    }

    /** The given names; if there are none, those of all sources. */
    List<String> namesOrAll(List<String> given) {
      List<String> names =
          given.isEmpty() ? sources().stream().map(SourceJson::name).toList() : given;
      if (names.isEmpty()) {
        throw new ApiException(
            "No Git source is visible. Add git_sync to the configuration of the"
                + " servers, or use a token that may read the source's keys.");
      }
      return names;
    }

    /** Lets the leader fetch, and prints the result. Returns whether it succeeded. */
    boolean fetch(String path) {
      Response answer = client().send("PUT", path);
      if (answer.status() != 200) {
        warn(answer.status() == 409 ? answer.text() : answer.refusal());
        return false;
      }
      SourceJson source = answer.as(SourceJson.class);
      show(
          "%s is at commit %s (%s), %s keys"
              .formatted(
                  source.name(), abbreviated(source.commit()), source.subject(), source.keys()));
      return true;
    }
  }

  @Command(
      name = "status",
      description = {
        "Shows each Git source: its commit, any problem, and any keys that were edited by hand.",
        "The exit status is 1 if a source has a problem or edited keys."
      })
  static final class Status extends Subcommand {
    @Mixin private FormatOption format;

    @Override
    protected void run() {
      List<SourceJson> sources = sources();
      format.print(sources, () -> print(sources));
      failIf(sources.stream().anyMatch(each -> each.problem() != null || !each.edited().isEmpty()));
    }

    private void print(List<SourceJson> sources) {
      Columns table = new Columns("Name", "Prefix", "Commit", "Time", "Keys", "Edited", "State");
      List<String> findings = new ArrayList<>();
      for (SourceJson each : sources) {

        table.row(
            each.name(),
            each.prefix(),
            abbreviated(each.commit()),
            each.time(),
            each.keys(),
            each.editedKeys(),
            state(each));
        addFindings(each, findings);
      }
      table.print(out());
      findings.forEach(each -> ("\n" + each).lines().forEach(this::show));
    }

    private static StatusText state(SourceJson source) {
      SourceProblem problem = source.problem();
      if (problem == null) {
        return source.commit().isEmpty()
            ? StatusText.warning("not fetched yet")
            : StatusText.good("up to date");
      }
      String kind = problem.kind();
      return kind.equals("waiting")
          ? StatusText.warning("waits for accept")
          : StatusText.bad("blocked: " + kind);
    }

    private static void addFindings(SourceJson source, List<String> findings) {
      SourceProblem problem = source.problem();
      String name = source.name();
      if (problem != null) {
        String commit =
            problem.commit().isEmpty() ? "" : ", commit " + abbreviated(problem.commit());
        String since = problem.since().isEmpty() ? "" : ", since " + problem.since();
        findings.add(name + commit + since + ": " + problem.text());
      }
      List<String> edited = source.edited();
      if (!edited.isEmpty()) {
        findings.add(
            ("%s has keys that were edited by hand; commit the change, or undo it"
                    + " with: %s\nEdited keys:\n  %s")
                .formatted(
                    name,
                    ShellWords.of("discovery", "git", "reset", name),
                    String.join("\n  ", edited)));
      }
    }
  }

  @Command(
      name = "sync",
      description = "Fetches now, and waits until the newest commit is in effect.")
  static final class Sync extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The sources. Default: all.")
    private List<String> names = new ArrayList<>();

    @Override
    protected void run() {
      boolean all = true;
      for (String name : namesOrAll(names)) {
        all &= fetch("/v1/git/sync/" + PercentEncoding.encodePath(name));
      }
      failIf(!all);
    }
  }

  @Command(
      name = "accept",
      description =
          "Approves and applies a waiting commit. A commit needs approval if it deletes many keys,"
              + " follows a force push, or overwrites keys that did not come from this Git source.")
  static final class Accept extends Subcommand {
    @Parameters(
        index = "0",
        paramLabel = "COMMIT",
        description = "The commit id, or at least its first 7 characters.")
    private String commit = "";

    @Parameters(
        index = "1..*",
        paramLabel = "NAME",
        description = "The sources. Default: all sources in which the commit awaits approval.")
    private List<String> names = new ArrayList<>();

    @Override
    protected void run() {
      List<String> chosen = names.isEmpty() ? waiting() : names;
      if (chosen.isEmpty()) {
        throw new ApiException(
            "No source is waiting for approval of commit "
                + commit
                + ". \"discovery git status\" shows the commits that await approval.");
      }
      String query = "?commit=" + PercentEncoding.encode(commit);
      boolean all = true;
      for (String name : chosen) {
        all &= fetch("/v1/git/accept/" + PercentEncoding.encodePath(name) + query);
      }
      failIf(!all);
    }

    private List<String> waiting() {
      String prefix = commit.toLowerCase(Locale.ROOT);
      return sources().stream()
          .filter(each -> each.problem() != null && each.problem().commit().startsWith(prefix))
          .map(SourceJson::name)
          .toList();
    }
  }

  @Command(
      name = "diff",
      description = "Fetches now, and lists the keys that the newest commit would change.")
  static final class Diff extends Subcommand {
    @Mixin private FormatOption format;

    @Parameters(paramLabel = "NAME", description = "The sources. Default: all.")
    private List<String> names = new ArrayList<>();

    @Override
    protected void run() {
      boolean json = format.isJson();
      Map<String, PlanJson> plans = new LinkedHashMap<>();
      for (String name : namesOrAll(names)) {
        PlanJson plan =
            client().get("/v1/git/diff/" + PercentEncoding.encodePath(name)).as(PlanJson.class);
        if (json) {
          plans.put(name, plan);
        } else {
          print(name, plan);
        }
      }
      if (json) {
        format.printJson(plans);
      }
    }

    private void print(String name, PlanJson plan) {
      List<KeyChange> changes = plan.changes();
      int total = plan.total();
      show(
          "%s: commit %s by %s (%s) changes %d keys"
              .formatted(name, abbreviated(plan.commit()), plan.author(), plan.subject(), total));
      Columns table = Columns.plain();
      changes.forEach(each -> table.row(each.action(), each.key()));
      table.print(out());
      if (total > changes.size()) {
        println("and " + (total - changes.size()) + " more");
      }
    }
  }

  @Command(name = "reset", description = "Resets manually edited keys to their values in Git.")
  static final class Reset extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The source.")
    private String name = "";

    @Override
    protected void run() {
      client().put("/v1/git/reset/" + PercentEncoding.encodePath(name));
      println("The keys of " + name + " now match Git.");
    }
  }

  @Command(
      name = "forget",
      description =
          "Removes a source that is no longer configured. Its keys stay, as ordinary keys.")
  static final class Forget extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The source.")
    private String name = "";

    @Override
    protected void run() {
      client().delete("/v1/git/source/" + PercentEncoding.encodePath(name));
      println("The source " + name + " is removed; its keys stay.");
    }
  }
}
