package io.discovery.timeline.core;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.timeline.core.EventKind.Group;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes from events what a reader may not see of the present. Readers select among the results,
 * so that a selection cannot test a hidden name.
 */
public final class EventVisibility {
  private final Permissions reader;
  private final Level ofKeys;
  private final boolean allNodes;
  private final boolean registry;
  private final boolean acls;
  private final boolean diagnostics;

  /**
   * @param keyList see {@code acl.enable_key_list_policy}: events list keys, too
   * @param asked node of the agent that the reader has asked. A reader of its log may also ask it
   *     for the Puppet runs of other machines
   */
  public EventVisibility(Permissions reader, boolean keyList, String asked) {
    this.reader = reader;
    ofKeys = keyList ? Level.LIST : Level.READ;
    allNodes = reader.allows(Requirement.readAll(Resource.NODE));
    registry = reader.readsRegistry();
    diagnostics = reader.allows(new Requirement.Diagnostics(asked));
    acls = reader.allows(Requirement.read(Resource.ACL, ""));
  }

  /**
   * What the reader lacks to see all events of a selection. It does not depend on the events, so it
   * tells nothing about them.
   *
   * @param key the beginning of the selected keys; null if no key is selected
   */
  public List<String> lacks(Selection of, @Nullable String key) {
    Set<Group> groups = of.kinds().stream().map(EventKind::group).collect(Collectors.toSet());
    boolean ofAll =
        !Collections.disjoint(groups, Set.of(Group.TURN, Group.INCIDENT, Group.OPERATOR));
    boolean ofServices = ofAll || groups.contains(Group.INSTANCE) || groups.contains(Group.CHECK);
    boolean ofCluster = of.node().isEmpty() && of.service().isEmpty();
    List<String> lacking = new ArrayList<>();
    if (!groups.equals(Set.of(Group.KEY)) && !reads(Resource.NODE, ofAll ? "" : of.node())) {
      lacking.add("node:read on all machines");
    }
    if (ofServices && !reads(Resource.SERVICE, ofAll ? "" : of.service())) {
      lacking.add("service:read on all services");
    }
    if (key != null
        && groups.contains(Group.KEY)
        && !reader.allows(new Requirement.Prefix(Resource.KEY, key, ofKeys))) {
      lacking.add("key:" + (ofKeys == Level.LIST ? "list" : "read") + " on all selected keys");
    }
    if (ofCluster
        && groups.contains(Group.OPERATOR)
        && !reader.allows(Requirement.read(Resource.OPERATOR, ""))) {
      lacking.add("operator:read");
    }
    if (ofCluster && groups.equals(Set.of(Group.OPERATOR)) && !acls) {
      lacking.add("acl:read");
    }
    return lacking;
  }

  /** The event as the reader may see it; null if it is hidden. */
  public @Nullable Event of(Event event) {
    if (reader == Permissions.BuiltIn.ALL) {
      return event;
    }
    if (!shows(event)) {
      return null;
    }
    if (registry && diagnostics && (acls || event.token().isEmpty())) {
      return event;
    }
    Event.Builder shown = event.toBuilder();
    if (!registry) {
      shown.services(event.services().stream().filter(it -> reads(Resource.SERVICE, it)).toList());
    }
    if (!allNodes) {
      shown.counts(null, null);
    }
    if (!acls) {
      shown.token("");
    }
    if (!readsDiagnostics(event)) {
      switch (event.kind().group()) {
        case PUPPET, TURN -> shown.version("").details(List.of());
        case INSTANCE, CHECK, MACHINE, OPERATOR -> shown.actor("").token("");
        // Every reader of a key may ask who has written it.
        case KEY, INCIDENT, LEADER -> {}
      }
    }
    return shown.build();
  }

  private boolean shows(Event event) {
    return switch (event.kind().group()) {
      case INSTANCE -> readsInstance(event);
      case CHECK ->
          (event.subject().isEmpty() && event.services().isEmpty() && !event.check().isEmpty())
              ? reads(Resource.NODE, event.node())
              : readsInstance(event);
      case MACHINE, PUPPET, LEADER -> reads(Resource.NODE, event.node());
      case TURN, INCIDENT -> registry;
      case OPERATOR -> showsAction(event);
      case KEY -> allows(Resource.KEY, event.subject(), ofKeys);
    };
  }

  private boolean showsAction(Event event) {
    OperatorAction action = OperatorAction.of(event.subject());
    if (action == null) {
      return reader.allows(Requirement.write(Resource.ACL, ""));
    }
    return switch (action.scope()) {
      case INSTANCE ->
          event.check().equals(Check.NODE_MAINTENANCE)
              ? reads(Resource.NODE, event.node())
              : readsInstance(event);
      case REGISTRY -> registry;
      case SERVERS -> reader.allows(Requirement.read(Resource.OPERATOR, ""));
      case DIAGNOSTICS -> readsDiagnostics(event);
      case ACLS -> acls;
      case QUERIES -> reads(Resource.QUERY, "");
      case KEYS -> reads(Resource.KEY, "");
    };
  }

  private boolean readsDiagnostics(Event event) {
    return registry && (diagnostics || reader.allows(new Requirement.Diagnostics(event.node())));
  }

  private boolean readsInstance(Event event) {
    return registry
        || (reads(Resource.NODE, event.node()) && reads(Resource.SERVICE, event.service()));
  }

  private boolean reads(Resource resource, String name) {
    return allows(resource, name, Level.READ);
  }

  /** An event without a name, such as a summary, may be about any objects of that kind. */
  private boolean allows(Resource resource, String name, Level level) {
    return reader.allows(
        name.isEmpty()
            ? new Requirement.Prefix(resource, "", level)
            : new Requirement.Named(resource, name, level));
  }
}
