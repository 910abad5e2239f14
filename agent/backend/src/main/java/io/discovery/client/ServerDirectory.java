package io.discovery.client;

import java.util.List;

/** The known servers. Any thread. */
public interface ServerDirectory {
  /**
   * Returns the addresses at which they listen for other agents, {@code host:port}; empty if no
   * server is known.
   */
  List<String> servers();

  /** Registers a callback for changes of the servers. It runs on an unspecified thread. */
  void onChange(Runnable changed);

  /** Called when a server answers and none did before. Returns at once. */
  default void reached(String server) {}
}
