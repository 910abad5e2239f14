package io.discovery.simulator;

import io.discovery.catalog.Apply;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.RollingCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.rolling.RollingState;
import io.discovery.catalog.rolling.Turn;
import java.util.List;

/** Bugs in rolling restarts. Runs of {@link Kind#ROLLING} must detect them. */
enum RollingBug implements BugSeams {
  /** A delayed declaration replaces the node's newer turns. */
  DECLARATION_IGNORES_ITS_VERSION {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      return command instanceof RollingCommands.Declare old
              && applied.result() instanceof Command.Result.Conflict
          ? instead(
              before,
              applied,
              new RollingCommands.Declare(
                  old.node(), before.rolling().of(old.node()).version(), old.requests()))
          : applied;
    }
  },
  /** Only the holders of slots count against the budget, not the instances that are down. */
  BUDGET_COUNTS_ONLY_HOLDERS {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      RollingState after = applied.next().rolling();
      if (!(command instanceof RollingCommands.Declare c)
          || !(applied.result() instanceof Command.Result.Done)
          || !after.holding().isEmpty()
          || !after.pauses().isEmpty()) {
        return applied;
      }
      List<Turn.Request> granted = c.requests().stream().map(RollingBug::granted).toList();
      return instead(before, applied, new RollingCommands.Declare(c.node(), c.version(), granted));
    }
  };

  private static Turn.Request granted(Turn.Request of) {
    Turn.State state = of.state() == Turn.State.WAITING ? Turn.State.HELD : of.state();
    return new Turn.Request(
        of.id(),
        of.serviceIds(),
        of.reboot(),
        state,
        of.author(),
        of.reason(),
        of.limitMillis(),
        "",
        of.run());
  }

  private static ApplyResult instead(Snapshot before, ApplyResult applied, Command command) {
    return Apply.apply(before, applied.next().index(), applied.next().clusterTime(), command);
  }
}
