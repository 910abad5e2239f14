package io.discovery.catalog.change.expected;

import static io.discovery.catalog.change.expected.NodeChanges.hasFailed;

import io.discovery.catalog.Command;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.change.CascadingChange;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.expected.Removal.Reason;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import java.util.List;
import java.util.stream.Collectors;

/** Retires a machine: at once, or when its node is removed. */
final class Retirement {
  /** Scripts remove a machine from Puppet first, and shut it down within this time, ms. */
  private static final long RETIRING_MILLIS = 3_600_000;

  private final ExpectedDraft draft;
  private final AbsenceEnding ending;

  Retirement(ExpectedDraft draft) {
    this.draft = draft;
    ending = new AbsenceEnding(draft);
  }

  Command.Result retire(ExpectedCommands.Retire c) {
    String author =
        c.author()
            .codePoints()
            .limit(ExpectedCommands.Retire.MAX_AUTHOR)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    NodeEntry node = draft.at.registry().findNode(c.node());
    if (node == null) {
      // For force-leave, a certname or an earlier removal does not make a name known.
      boolean known =
          !draft.next.absencesOn(c.node()).isEmpty()
              || (!c.alsoRunning() && isRemembered(c.node()));
      return known ? retireRemoved(c.node(), author) : Command.Result.CONFLICT;
    }
    if (hasFailed(node)) {
      Command.Result result = retireAtRemoval(c.node(), RETIRING_MILLIS, author);
      draft.include(CascadingChange.registry(draft.at, change -> change.removeNode(c.node())));
      return result;
    }
    if (!node.checks().containsKey(Check.SERF_HEALTH)) {
      return new Command.Result.Refused(
          "it has no agent; remove its declaration, or deregister it from the catalog");
    }
    if (c.alsoRunning()) {
      return retireAtRemoval(c.node(), RETIRING_MILLIS, author);
    }
    List<Absence> absent = Expectations.absentOn(draft.at, c.node());
    absent.forEach(each -> ending.end(each, Reason.RETIRED, author));
    return absent.isEmpty()
        ? new Command.Result.Refused(
            "its agent is running; shut the machine down first, or run \"discovery leave\" on it")
        : Command.Result.DONE;
  }

  private boolean isRemembered(String node) {
    return Expectations.removal(draft.at, node, "") != null
        || !PuppetDeclarations.keys(draft.at, node).isEmpty();
  }

  private Command.Result retireRemoved(String node, String author) {
    for (Removal each : draft.next.removalsOn(node)) {
      if (each.reason() == Reason.EXPIRED) {
        draft.next =
            draft.next.plus(
                new Removal(
                    each.node(),
                    each.serviceId(),
                    each.service(),
                    Reason.RETIRED,
                    author,
                    draft.now));
      }
    }
    ending.endMachine(node, null, Reason.RETIRED, author);
    return Command.Result.DONE;
  }

  Command.Result retireAtRemoval(String node, long withinMillis, String author) {
    if (draft.at.registry().findNode(node) == null) {
      return retire(new ExpectedCommands.Retire(node, author));
    }
    draft.next =
        draft.next.with(node, draft.next.plan(node).retiring(draft.now + withinMillis, author));
    return Command.Result.DONE;
  }
}
