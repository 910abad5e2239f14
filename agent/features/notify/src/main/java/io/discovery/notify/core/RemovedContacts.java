package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Contacts;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.notify.part.AlertState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds recorded failures that no message can end, because their contact was removed. */
public final class RemovedContacts {
  private RemovedContacts() {}

  /** Those of the {@link #unconfigured} contacts that no incident or message names any more. */
  public static Set<String> of(Snapshot state, Set<String> unconfigured) {
    AlertState alerts = AlertState.in(state);
    Set<String> removed = new TreeSet<>(unconfigured);
    alerts.outbox().forEach(each -> each.contacts().forEach(removed::remove));
    alerts.incidents().values().forEach(each -> each.contacts().forEach(removed::remove));
    return removed;
  }

  /** The failing contacts that no setting or service names. It may look at every service. */
  public static Set<String> unconfigured(Snapshot state, List<String> globalContacts) {
    Set<String> removed = new TreeSet<>(AlertState.in(state).failures().keySet());
    globalContacts.forEach(removed::remove);
    for (NodeEntry node : state.registry().nodes().values()) {
      if (removed.isEmpty()) {
        break;
      }
      node.services().values().forEach(each -> Contacts.of(each.value()).forEach(removed::remove));
    }
    return removed;
  }
}
