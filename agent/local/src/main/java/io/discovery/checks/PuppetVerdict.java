package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the state of Puppet. Pure: time and file contents are arguments.
 *
 * <p>The text contains the time of the last run, not its age. So it changes once per run, and an
 * unchanged text is not replicated again.
 */
final class PuppetVerdict {
  /**
   * If the clock was set back, the last run is in the future. Up to this many seconds it counts as
   * a run that has just ended.
   */
  private static final long CLOCK_SKEW = 300;

  private static final String SUMMARY = "last_run_summary.yaml";

  private PuppetVerdict() {}

  /** What was found in place of the summary. */
  sealed interface Found {
    /** A valid summary. */
    record Run(RunSummary summary) implements Found {}

    /** There is no file. */
    record Missing() implements Found {}

    /** A file that cannot be evaluated; {@code why} is the end of a sentence. */
    record Unusable(String why) implements Found {}
  }

  /**
   * The state of Puppet as its files show it.
   *
   * @param directory directory of the files, for messages
   * @param disabled why Puppet's agent is disabled, possibly empty; null if it is not disabled
   * @param inProgress whether a run is in progress
   */
  record State(String directory, Found found, @Nullable String disabled, boolean inProgress) {}

  /**
   * Evaluates a state.
   *
   * @param now wall clock, seconds since the epoch
   */
  static CheckResult evaluate(State state, Duration maxAge, long now) {
    return switch (state.found()) {
      case Found.Run run -> evaluate(run.summary(), state, maxAge, now);
      case Found.Missing _ -> critical(state, withoutSummary(state));
      case Found.Unusable unusable ->
          critical(
              state,
              "the result of the last Puppet run is unknown, because "
                  + state.directory()
                  + "/"
                  + SUMMARY
                  + " is unusable ("
                  + unusable.why()
                  + "); run \"puppet agent -t\" to write the file again, and see \"systemctl status"
                  + " discovery-puppet.service\"");
    };
  }

  private static String withoutSummary(State state) {
    return (state.inProgress()
            ? "the first Puppet run is in progress"
            : "no Puppet run has been seen")
        + ": there is no "
        + state.directory()
        + "/"
        + SUMMARY
        + (state.inProgress() ? "; wait for the run to end" : "; run \"puppet agent -t\"")
        + "; if the file is still missing, check \"systemctl status"
        + " discovery-puppet.path\" and the check's state_dir";
  }

  private static CheckResult evaluate(RunSummary run, State state, Duration maxAge, long now) {
    String when = "last run " + Instant.ofEpochSecond(run.lastRun());
    List<String> failures = failures(run);
    long age = now - run.lastRun();
    boolean stale = age > maxAge.toSeconds();
    if (!failures.isEmpty() || stale) {
      StringBuilder text = new StringBuilder(when);
      if (stale) {
        text.append(" is older than max_age ").append(Durations.format(maxAge));
        text.append(failures.isEmpty() ? "" : " and");
      }
      if (!failures.isEmpty()) {
        text.append(" failed: ").append(String.join(", ", failures));
      }
      String remedy =
          failures.isEmpty()
              ? "; see \"systemctl status puppet\", or run \"puppet agent -t\""
              : "; see the log of that run, or run \"puppet agent -t\"";
      return critical(
          state, text + (state.inProgress() && stale ? "; a run is in progress" : "") + remedy);
    }
    if (age < -CLOCK_SKEW) {
      return warning(
          when + " is in the future, so its age is unknown; correct this machine's clock");
    }
    if (state.disabled() != null) {
      return warning(disabled(state.disabled()) + "; " + describeRun(when, run));
    }
    return new CheckResult(CheckStatus.PASSING, describeRun(when, run));
  }

  /** Why a run failed, in phrases; empty if it did not. */
  static List<String> failures(RunSummary run) {
    List<String> failures = new ArrayList<>();
    if (run.resources() == 0) {
      failures.add("no catalog was applied");
    }
    if (run.failed() > 0) {
      failures.add(run.failed() + " of " + plural(run.resources(), "resource") + " failed");
    }
    if (run.failedToRestart() > 0) {
      failures.add(run.failedToRestart() + " failed to restart");
    }
    if (run.failed() == 0 && run.failedEvents() > 0) {
      failures.add(plural(run.failedEvents(), "event") + " failed");
    }
    RunSummary.Report report = run.report();
    if (report == null) {
      return failures;
    }
    if (report.aborted() && run.resources() > 0) {
      failures.add("it was aborted before the end of the catalog");
    }
    if (report.failed() && failures.isEmpty()) {
      failures.add("its report has the status \"failed\"");
    }
    if (report.postrunFailed()) {
      failures.add("postrun_command failed");
    }
    if (report.cachedCatalogStatus().equals("on_failure")) {
      failures.addFirst(
          "the Puppet server was unreachable or sent no catalog, so the cached one was used");
    }
    return failures;
  }

  private static String describeRun(String when, RunSummary run) {
    String text =
        when + ": " + plural(run.resources(), "resource") + ", " + run.changed() + " changed";
    RunSummary.Report report = run.report();
    if (run.held()) {
      text +=
          "; changes to guarded resources are held until this machine's turn (see \"discovery"
              + " rolling status\")";
    } else if (run.noopEvents() > 0) {
      text += ", " + plural(run.noopEvents(), "change") + " skipped by noop";
    }
    if (report == null) {
      return text
          + "; there is no report, so this check cannot tell whether Puppet used a cached catalog";
    }
    return report.cachedCatalogStatus().equals("explicitly_requested")
        ? text + "; the cached catalog was used, because use_cached_catalog is set"
        : text;
  }

  private static String plural(long n, String what) {
    return n + " " + what + (n == 1 ? "" : "s");
  }

  private static String disabled(String why) {
    return "the Puppet agent is disabled"
        + (why.isEmpty() ? "" : " (" + why + ")")
        + "; enable it with \"puppet agent --enable\"";
  }

  private static CheckResult critical(State state, String text) {
    return CheckResult.critical(
        state.disabled() == null ? text : text + "; " + disabled(state.disabled()));
  }

  private static CheckResult warning(String text) {
    return new CheckResult(CheckStatus.WARNING, text);
  }
}
