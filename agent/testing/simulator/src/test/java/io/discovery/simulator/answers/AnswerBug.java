package io.discovery.simulator.answers;

import io.discovery.simulator.EditedClasses;
import java.util.List;

/** Bugs in the two cores, as edits of their sources. */
public enum AnswerBug {
  TAKES_THE_EMPTY_CATALOG_OF_REBUILT_SERVERS(
      Core.SOURCE,
      "if (settling.begin(",
      "if (!BUG && settling.begin(",
      "REBUILT",
      "a name with a healthy instance is denied"),
  CALLS_A_COPY_WITHOUT_SERVERS_CURRENT(
      Core.SOURCE,
      "last == null || !isInContact(now)",
      "last == null || (!BUG && !isInContact(now))",
      "RPC_BLOCKED",
      "an answer is older than stated"),
  BELIEVES_A_SILENT_AGENT(
      Core.TRUST,
      "doubts.put(name, doubt);",
      "if (!BUG) { doubts.put(name, doubt); }",
      "SMALL_MTU",
      "outdated health is not reported"),
  BELIEVES_BLOCKED_GOSSIP(
      Core.TRUST,
      "filter(this::runs)",
      "filter(each -> !BUG && runs(each))",
      "NO_GOSSIP",
      "a healthy instance stays unlisted");

  private enum Core {
    SOURCE("core/federation", "federation/source/SourceChoice"),
    TRUST("core/catalog", "catalog/leader/HealthTrust");

    final String module;
    final String file;

    Core(String module, String file) {
      this.module = module;
      this.file = file;
    }
  }

  /** The bug of the run on this thread. */
  static final ThreadLocal<AnswerBug> PLANTED = new ThreadLocal<>();

  /** The kind of fault in {@code SiteRun} that shows it soonest. */
  final String provokedBy;

  final String violation;
  private final Core core;
  private final String old;
  private final String replacement;

  AnswerBug(Core core, String old, String replacement, String provokedBy, String violation) {
    this.core = core;
    this.old = old;
    this.replacement = replacement;
    this.provokedBy = provokedBy;
    this.violation = violation;
  }

  EditedClasses.Edit edit() {
    return new EditedClasses.Edit(this, core.module, core.file, List.of(old, replacement));
  }

  /** The value of {@code BUG} in the edits. */
  public boolean isPlanted() {
    return PLANTED.get() == this;
  }
}
