package io.discovery.localstate;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.localstate.definition.AnnouncePolicy;
import org.jspecify.annotations.Nullable;

/**
 * Entries of a node in the catalog that should not be there.
 *
 * @param node name of the node
 */
record StaleCatalogEntries(
    String node,
    DesiredState desired,
    CatalogState catalog,
    SyncStates states,
    UndeclaredEntries undeclared,
    MirroredEntries mirrored) {
  /**
   * The command that removes the item. Null if the item should stay, is removed together with its
   * service, or is not in the catalog.
   *
   * @param unseen whether this agent has written the item, although its view may lack it
   */
  @Nullable Command removal(SyncItem subject, boolean unseen) {
    return switch (subject) {
      case SyncItem.OfNode _ -> null;
      case SyncItem.OfService s -> {
        boolean superfluous =
            desired.service(s.id()) == null
                && !desired.isSettling(s.id())
                && (unseen || catalog.service(s.id()) != null);
        yield superfluous && undeclared.isDue(s)
            ? new Command.DeregisterService(node, s.id())
            : null;
      }
      case SyncItem.OfCheck c -> {
        Check found = catalog.check(c.id());
        boolean superfluous =
            desired.check(c.id()) == null && (found == null ? unseen : needsOwnCommand(found));
        boolean due = undeclared.isDue(c) || mirrored.isReplaced(c);
        yield superfluous && due ? new Command.DeregisterCheck(node, c.id()) : null;
      }
    };
  }

  /**
   * Whether a check needs a command of its own: not if its service is deregistered, which removes
   * the check, too. The cluster's own check is never removed.
   */
  private boolean needsOwnCommand(Check found) {
    String service = found.serviceId();
    boolean goesWithService =
        catalog.service(service) != null
            && desired.service(service) == null
            && undeclared.isDue(new SyncItem.OfService(service));
    return !goesWithService && !Check.isOfLeader(found.id()) && otherChecksRegistered(found.id());
  }

  /**
   * Whether the check that holds back a service may be removed: only after all other checks of the
   * service are in the catalog.
   */
  private boolean otherChecksRegistered(String announcement) {
    String id = AnnouncePolicy.serviceOf(announcement);
    return id == null
        || desired.service(id) == null
        || desired.checksOf(id).stream().allMatch(this::isRegisteredOrPaused);
  }

  private boolean isRegisteredOrPaused(String checkId) {
    Check expected = desired.check(checkId);
    return expected == null
        || catalog.has(expected)
        || states.isPaused(new SyncItem.OfCheck(checkId));
  }
}
