package io.discovery.agent;

import io.discovery.config.keys.CoreKeys;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.datacenters.DatacenterKeys;
import io.discovery.git.GitKeys;
import io.discovery.migration.MirrorKeys;
import io.discovery.notify.NotifyKeys;
import io.discovery.snapshots.SnapshotKeys;
import io.discovery.watches.WatchKeys;
import java.util.List;

/** The configuration keys of the agent with all its features. */
public final class AgentSchema {
  public static final ConfigSchema ALL =
      CoreKeys.with(
          List.of(
              DatacenterKeys.SECTION,
              GitKeys.SECTION,
              MirrorKeys.SECTION,
              NotifyKeys.SECTION,
              SnapshotKeys.SECTION,
              WatchKeys.SECTION));

  private AgentSchema() {}
}
