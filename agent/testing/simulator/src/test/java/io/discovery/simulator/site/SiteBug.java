package io.discovery.simulator.site;

import io.discovery.simulator.EditedClasses;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Bugs of the agent, as edits of its sources. */
public enum SiteBug {
  // Faults of version 0.5.0.
  REBOOT_BYPASSES_THE_GUARD(
      "",
      "promise 2",
      Source.ANNOUNCEMENTS.edit(
          "forEach(id -> remember(id, now));",
          "forEach(id -> { if (!BUG) { remember(id, now); } });"),
      Source.BUDGET.edit("onlyFailedAreRepaired = ", "onlyFailedAreRepaired = !BUG && ")),
  SERVER_THAT_LEFT_NEVER_RETURNS(
      "",
      "an agent does not recover",
      Source.REJOIN.edit("started = true;", "started = true; over = BUG && !member;")),
  HANDOVER_ANSWERS_429(
      "RESTART",
      "429",
      Source.RAFT.edit(
          "return TRANSFERRING;",
          "return BUG ? new Outcome.Rejected(Outcome.Reason.BUSY, \"transfer\") : TRANSFERRING;"),
      Source.PROBLEM.edit(
          "case BUSY -> new HttpProblem(500,", "case BUSY -> new HttpProblem(BUG ? 429 : 500,")),

  // Broken rules of turns and of external checks.
  BUDGET_COUNTS_ONLY_HOLDERS(
      "RESTART_IN_TURN",
      "begins a turn while",
      Source.BUDGET.edit("failed.containsAll(serving) ?", "BUG || failed.containsAll(serving) ?")),
  FAILED_CHANGE_FREES_ITS_SLOT(
      "BAD_COMMIT",
      "promise 2: a bad commit",
      Source.BUDGET.edit(
          "turn.state().holds() &&",
          "turn.state().holds() && !(BUG && turn.state() == Turn.State.FAILED) &&")),
  ROLLOUT_BEGINS_WIDE(
      "BAD_COMMIT",
      "promise 2: a bad commit",
      Source.ORDER.edit("return changing.isEmpty()", "return BUG || changing.isEmpty()")),
  FAILURE_STOPS_NOTHING(
      "BAD_COMMIT",
      "promise 2: a bad commit",
      Source.ORDER.edit("if (failed.isPresent())", "if (!BUG && failed.isPresent())")),
  CHECKS_ALONE_DECIDE(
      "BAD_COMMIT",
      "promise 2: a bad commit",
      Source.OBSERVER.edit("if (own == null ||", "if (BUG || own == null ||")),
  EXTERNAL_CHECKS_NEVER_MOVE(
      "POWER_LOSS",
      "the external check is outdated",
      Source.EXTERNAL.edit(
          "change.assign(c.assignments())",
          "change.assign(BUG && !change.next.runners().isEmpty() ? List.of() : c.assignments())")),

  // Broken rules of answers.
  TAKES_THE_EMPTY_CATALOG_OF_REBUILT_SERVERS(
      "REBUILT",
      "a name with a healthy instance is denied",
      Source.CHOICE.edit("if (settling.begin(", "if (!BUG && settling.begin(")),
  CALLS_A_COPY_WITHOUT_SERVERS_CURRENT(
      "RPC_BLOCKED",
      "an answer is older than stated",
      Source.CHOICE.edit(
          "last == null || !isInContact(now)", "last == null || (!BUG && !isInContact(now))")),
  BELIEVES_A_SILENT_AGENT(
      "SMALL_MTU",
      "outdated health is not reported",
      Source.SURVEY.edit("doubts.put(name, doubt);", "if (!BUG) { doubts.put(name, doubt); }")),
  BELIEVES_BLOCKED_GOSSIP(
      "NO_GOSSIP",
      "a healthy instance stays unlisted",
      Source.OUTAGE.edit("name -> runs(seen, name)", "name -> !BUG && runs(seen, name)")),
  NEVER_FORGETS_A_CALLER(
      "POWERED_OFF",
      "a dead instance stays listed",
      Source.CALLS.edit(
          "return node != null && contacts", "return BUG || node != null && contacts")),
  HIDES_BLOCKED_GOSSIP(
      "NO_GOSSIP",
      "blocked gossip is not reported",
      Source.MEMBERS.edit("if (kept && !Serf", "if (!BUG && kept && !Serf"));

  private enum Source {
    CHOICE("core/federation", "federation/source/SourceChoice"),
    SURVEY("core/catalog", "catalog/leader/DoubtSurvey"),
    OUTAGE("core/catalog", "catalog/leader/GossipOutage"),
    MEMBERS("core/catalog", "catalog/leader/Reconciliation"),
    CALLS("core/catalog", "catalog/leader/Observation"),
    BUDGET("features/rolling", "rolling/part/RestartBudget"),
    ORDER("features/rolling", "rolling/part/RolloutOrder"),
    EXTERNAL("features/external", "external/part/ExternalChange"),
    OBSERVER("features/rolling", "rolling/MachineObserver"),
    ANNOUNCEMENTS("core/localstate", "localstate/Announcements"),
    REJOIN("server", "server/Rejoin"),
    RAFT("core/raft", "raft/RaftCore"),
    PROBLEM("api", "api/http/HttpProblem");

    private final String module;
    private final String file;

    Source(String module, String file) {
      this.module = module;
      this.file = file;
    }

    Function<SiteBug, EditedClasses.Edit> edit(String old, String replacement) {
      return bug -> new EditedClasses.Edit(bug, module, file, List.of(old, replacement));
    }
  }

  static @Nullable SiteBug planted;

  /** The kind of fault or the event that shows it soonest; see {@link SiteRun#runWithOnly}. */
  final String provokedBy;

  final String violation;

  @SuppressWarnings("ImmutableEnumChecker") // a list that cannot be modified
  final List<EditedClasses.Edit> edits;

  @SafeVarargs
  @SuppressWarnings("varargs")
  SiteBug(String provokedBy, String violation, Function<SiteBug, EditedClasses.Edit>... edits) {
    this.provokedBy = provokedBy;
    this.violation = violation;
    this.edits = Stream.of(edits).map(each -> each.apply(this)).toList();
  }

  /** The value of {@code BUG} in the edits. */
  public boolean isPlanted() {
    return planted == this;
  }
}
