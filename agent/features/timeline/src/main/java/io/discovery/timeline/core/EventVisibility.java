package io.discovery.timeline.core;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes from events what a reader may not see of the present. Readers select among the results,
 * so that a selection cannot test a hidden name.
 */
public final class EventVisibility {
  private final Permissions reader;
  private final boolean allNodes;
  private final boolean registry;

  public EventVisibility(Permissions reader) {
    this.reader = reader;
    allNodes = reads(Resource.NODE, "");
    registry = reader.readsRegistry();
  }

  /** Whether the reader may know the counts of a service, which include every machine. */
  public boolean showsCounts(String service) {
    return allNodes && reads(Resource.SERVICE, service);
  }

  /** The event as the reader may see it; null if it is hidden. */
  public @Nullable Event of(Event event) {
    if (reader == Permissions.BuiltIn.ALL) {
      return event;
    }
    if (!shows(event)) {
      return null;
    }
    Event.Builder shown = event.toBuilder();
    if (!registry) {
      shown.services(event.services().stream().filter(it -> reads(Resource.SERVICE, it)).toList());
    }
    if (!allNodes) {
      shown.counts(null, null);
    }
    if (event.kind().group() == EventKind.Group.PUPPET && !showsDiagnostics(event.node())) {
      shown.details(List.of());
    }
    return shown.build();
  }

  private boolean shows(Event event) {
    return switch (event.kind().group()) {
      case INSTANCE, CHECK -> reads(Resource.NODE, event.node()) && readsServices(event);
      case MACHINE, PUPPET -> reads(Resource.NODE, event.node());
      case TURN, INCIDENT, OPERATOR -> registry;
      case LEADER -> reads(Resource.NODE, event.node());
      case KEY -> reads(Resource.KEY, event.subject());
    };
  }

  private boolean readsServices(Event event) {
    boolean ofMachine = event.subject().isEmpty() && !event.node().isEmpty();
    return ofMachine || reads(Resource.SERVICE, event.service());
  }

  private boolean showsDiagnostics(String node) {
    return registry && reader.allows(new Requirement.Diagnostics(node));
  }

  /** A summary without a name stands for any objects of that kind. */
  private boolean reads(Resource resource, String name) {
    return reader.allows(
        name.isEmpty() ? Requirement.readAll(resource) : Requirement.read(resource, name));
  }
}
