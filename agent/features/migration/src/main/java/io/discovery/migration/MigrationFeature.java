package io.discovery.migration;

import io.discovery.api.parts.Feature;
import io.discovery.config.schema.ConfigSection;
import io.discovery.migration.verbs.CompareCommand;
import io.discovery.migration.verbs.ImportCommand;
import io.discovery.runtime.Scheduler;
import java.util.List;
import java.util.Map;

/** The mirror of a Consul cluster, on a server. */
public final class MigrationFeature implements Feature {
  @Override
  public List<ConfigSection> sections() {
    return List.of(MirrorKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("compare", CompareCommand.class, "import", ImportCommand.class);
  }

  @Override
  public Running open(Host host) {
    Server server = host.server();
    return server == null
        ? _ -> {}
        : new ConsulMirror(
            host.parts().catalog(),
            server.leadership(),
            host.parts().datacenter(),
            Scheduler.SYSTEM);
  }
}
