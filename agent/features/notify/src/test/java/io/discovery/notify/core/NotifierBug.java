package io.discovery.notify.core;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.notify.part.Silence;
import java.util.ArrayList;
import java.util.List;

/** Bugs that {@link NotifierSimulationTest} must detect. Each changes the commands in the log. */
enum NotifierBug {
  /** Only what is registered is expected. */
  SHUTDOWN_IS_FORGOTTEN(Inbox.UNREPORTED) {
    @Override
    List<Command> instead(Snapshot before, Command command) {
      return command instanceof ExpectedCommands.Declare ? List.of() : List.of(command);
    }
  },
  /** A shutdown resolves the incidents of the machine. */
  SHUTDOWN_RETIRES(Inbox.FALSE_OK) {
    @Override
    List<Command> instead(Snapshot before, Command command) {
      return command instanceof Command.DeregisterNode(String node)
          ? List.of(new ExpectedCommands.Leave(node), command)
          : List.of(command);
    }
  },
  RETIREMENT_IS_IGNORED(Inbox.NEVER_ENDS) {
    @Override
    List<Command> instead(Snapshot before, Command command) {
      return command instanceof ExpectedCommands.Retire ? List.of() : List.of(command);
    }
  },
  ACKNOWLEDGEMENT_COVERS_GROWTH(Inbox.UNREPORTED) {
    @Override
    List<Command> instead(Snapshot before, Command command) {
      if (!(command instanceof AlertCommands.Decide c)) {
        return List.of(command);
      }
      List<AlertMessage> sent = new ArrayList<>(c.messages());
      for (Incident each : AlertState.in(before).incidents().values()) {
        sent.removeIf(it ->
            each.acknowledgement() != null
                && it.incident().equals(each.id())
                && it.event().equals("update"));
      }
      return List.of(
          new AlertCommands.Decide(c.version(), c.open(), c.closed(), sent, c.settled()));
    }
  },
  SILENCE_NEVER_ENDS(Inbox.UNREPORTED) {
    @Override
    List<Command> instead(Snapshot before, Command command) {
      return List.of(
          command instanceof AlertCommands.AddSilence(Silence it, long now)
              ? new AlertCommands.AddSilence(
                  new Silence(it.target(), "", "", it.fromMillis(), Long.MAX_VALUE), now)
              : command);
    }
  },
  SILENCE_IS_IGNORED(Inbox.SILENCED) {
    @Override
    List<Command> instead(Snapshot before, Command command) {
      return command instanceof AlertCommands.AddSilence ? List.of() : List.of(command);
    }
  };

  /** The beginning of the violation by which it must be found. */
  final String violation;

  NotifierBug(String violation) {
    this.violation = violation;
  }

  abstract List<Command> instead(Snapshot before, Command command);
}
