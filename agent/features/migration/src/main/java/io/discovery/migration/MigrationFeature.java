package io.discovery.migration;

import io.discovery.api.parts.Feature;
import io.discovery.config.schema.ConfigSection;
import java.util.List;

/** The mirror of a Consul cluster, on a server. */
public final class MigrationFeature implements Feature {
  @Override
  public List<ConfigSection> sections() {
    return List.of(MirrorKeys.SECTION);
  }

  @Override
  public Running open(Host host) {
    Server server = host.server();
    return server == null
        ? _ -> {}
        : new ConsulMirror(host.parts().catalog(), server.leadership(), host.parts().datacenter());
  }
}
