package io.discovery.simulator;

import io.discovery.catalog.Apply;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExternalCommands;
import io.discovery.catalog.Snapshot;
import java.util.List;

/** Bugs in the checks of external services. Runs of {@link Kind#EXTERNAL} must detect them. */
enum ExternalBug implements BugSeams {
  /** A delayed report replaces newer results. */
  REPORT_IGNORES_ITS_VERSION {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      return command instanceof ExternalCommands.Report old
          ? instead(
              before,
              applied,
              new ExternalCommands.Report(
                  old.runner(), before.external().runner(old.runner()).version(), old.findings()))
          : applied;
    }
  },

  /** A check that has a runner keeps it, also when that machine is gone. */
  CHECKS_NEVER_MOVE {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      return command instanceof ExternalCommands.Assign && !before.external().runners().isEmpty()
          ? instead(before, applied, new ExternalCommands.Assign(List.of()))
          : applied;
    }
  };

  private static ApplyResult instead(Snapshot before, ApplyResult applied, Command command) {
    return Apply.apply(before, applied.next().index(), applied.next().clusterTime(), command);
  }
}
