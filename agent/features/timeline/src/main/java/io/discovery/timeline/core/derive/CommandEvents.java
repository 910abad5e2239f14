package io.discovery.timeline.core.derive;

import io.discovery.acl.AuditedChange;
import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Topic;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertState;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.OperatorAction;
import java.util.List;

/** The events that only the command shows: actions of operators, runs of Puppet, and elections. */
final class CommandEvents {
  private CommandEvents() {}

  /** Adds those of a command that has succeeded. */
  static void add(Command command, EntryEvents events) {
    AppliedEntry entry = events.entry;
    if (command instanceof Command.Note note && note.action().equals(Command.Note.ELECTED)) {
      if (note.termStart() == entry.before().termStart()) {
        events.add(Event.of(EventKind.LEADER_ELECTED).node(note.node()));
      }
    } else if (command instanceof FleetCommands.ReportPuppet report) {
      PuppetEvents.add(report, events);
    } else if (mayBeAction(command, entry)) {
      for (AuditedChange change : AuditedChange.of(command, entry.before())) {
        if (OperatorAction.of(change.action()) != null) {
          events.add(action(command, change, events));
        }
      }
    }
  }

  /** Servers repeat their declarations of policies, and take the steps of a rotation themselves. */
  private static boolean mayBeAction(Command command, AppliedEntry entry) {
    if (command instanceof Command.Acl) {
      return entry.changed().contains(new Topic.Acls());
    }
    if (command instanceof Command.GossipKeysSet) {
      return !entry.origin().equals(Origin.NONE);
    }
    return !(command instanceof Command.KvPut
        || command instanceof Command.Register
        || command instanceof Command.OwnerSet
        || command instanceof Command.Transaction);
  }

  private static Event.Builder action(Command command, AuditedChange change, EntryEvents events) {
    Event.Builder event =
        events.byClient(Event.of(EventKind.OPERATOR_ACTION).subject(change.action()));
    return switch (command) {
      case RollingCommands.Pause c -> decided(event, c.decision(), events);
      case RollingCommands.Resume c -> decided(event, c.decision(), events);
      case RollingCommands.Allow c -> decided(event, c.decision(), events);
      case RollingCommands.Accept c -> decided(event, c.decision(), events);
      case RollingCommands.Release c ->
          events.onMachine(decided(event, c.decision(), events), c.node());
      case AlertCommands.Acknowledge c ->
          events
              .byClient(ofIncidents(event, c.name(), events), c.acknowledgement().author())
              .text(c.acknowledgement().reason());
      case AlertCommands.Withdraw c -> ofIncidents(event, c.name(), events);
      case AlertCommands.AddSilence c ->
          events
              .byClient(
                  SilenceEvents.onTarget(event, c.silence().target(), events), c.silence().author())
              .text(c.silence().reason());
      case AlertCommands.EndSilences c -> SilenceEvents.onTarget(event, c.target(), events);
      case ExpectedCommands.Retire c ->
          events.onMachine(events.byClient(event, c.author()), c.node());
      case ExpectedCommands.Leave c ->
          events.onMachine(event, c.node()).text("its agent leaves permanently");
      case Command.Acl c -> event.details(List.of(change.object())).text(effect(c, change));
      case Command.Note c -> events.onMachine(event, c.node());
      default -> event.details(change.object().isEmpty() ? List.of() : List.of(change.object()));
    };
  }

  private static String effect(Command.Acl command, AuditedChange change) {
    if (command instanceof Command.TokenDelete
        || command instanceof Command.PolicyDelete
        || command instanceof Command.RoleDelete) {
      return "deleted";
    }
    return change.oldIndex() == 0 ? "created" : "updated";
  }

  private static Event.Builder decided(
      Event.Builder event, RollingCommands.Decision decision, EntryEvents events) {
    return events
        .byClient(event, decision.author())
        .service(decision.service())
        .text(decision.reason());
  }

  private static Event.Builder ofIncidents(Event.Builder event, String name, EntryEvents events) {
    boolean isMachine =
        AlertState.in(events.entry.before()).incidents().values().stream()
            .flatMap(each -> each.machines().stream())
            .anyMatch(name::equalsIgnoreCase);
    return isMachine ? events.onMachine(event, name) : event.service(name);
  }
}
