package io.discovery.backend.access;

import io.discovery.acl.NodeClaims;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.values.FeatureLevel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records which certificate has which node name. Callers repeat what they see, so a failed write is
 * not repeated here. Any thread; returns at once.
 */
public final class OwnerRecorder {
  private final CatalogAccess catalog;

  /** The certnames for which a write is in progress. */
  private final Set<String> writing = ConcurrentHashMap.newKeySet();

  public OwnerRecorder(CatalogAccess catalog) {
    this.catalog = catalog;
  }

  /** Records a machine that this server takes for a server. */
  public void server(String node, String certname) {
    submit(NodeClaims.record(node, certname, /* server= */ true, catalog.published().snapshot()));
  }

  void submit(Command.@Nullable OwnerSet command) {
    Snapshot state = catalog.published().snapshot();
    if (command != null
        && state.featureLevel() >= FeatureLevel.OWNERS
        && catalog.published().knownLeader()
        && writing.add(command.certname())) {
      var _ = catalog.submit(command).whenComplete((_, _) -> writing.remove(command.certname()));
    }
  }
}
