package io.discovery.server;

import io.discovery.client.ServerDirectory;
import java.util.List;

/** Servers that never change. */
record FixedServers(List<String> servers) implements ServerDirectory {
  FixedServers {
    servers = List.copyOf(servers);
  }

  @Override
  public void onChange(Runnable changed) {}
}
