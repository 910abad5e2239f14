package io.discovery.api;

import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * The data that {@code /v1/agent/self} and {@code /v1/status} show. Any thread; all methods return
 * at once.
 */
public interface AgentInfo {
  /** The identity of this agent; never changes. */
  Identity identity();

  /** The configuration in effect, by the names of Consul's {@code DebugConfig}; without secrets. */
  SortedMap<String, Setting> settings();

  /** Current statistics by group ({@code agent}, {@code raft}, {@code runtime} …) and name. */
  SortedMap<String, SortedMap<String, String>> stats();

  /** The result of reading the definition files. */
  Definitions definitions();

  /** Whether the agent has the services and checks of its files, as it has soon after its start. */
  boolean definitionsLoaded();

  /** Completes when it has them, or when requests have waited long enough. */
  default CompletableFuture<?> definitionsLoadedOrOverdue() {
    return CompletableFuture.completedFuture(null);
  }

  /** {@code ip:port} of every server that takes part in consensus; empty if unknown. */
  List<String> serverPeers();

  /**
   * The identity of an agent.
   *
   * @param revision source revision of the build, or empty
   * @param meta the node's metadata
   */
  record Identity(
      String datacenter,
      String nodeName,
      String nodeId,
      boolean server,
      String revision,
      String version,
      SortedMap<String, String> meta) {}

  /**
   * The result of reading the definition files.
   *
   * @param inEffect number of files with at least one definition in effect
   * @param quarantined problems by path of each file that was refused, completely or in part
   */
  record Definitions(int inEffect, SortedMap<String, List<String>> quarantined) {}

  /** A value of the configuration. */
  sealed interface Setting {
    /** A string, or any other value in its written form. */
    record Text(String value) implements Setting {}

    /** A number. */
    record Int(long value) implements Setting {}

    /** A boolean. */
    record Flag(boolean value) implements Setting {}

    /** A list of strings. */
    record Texts(List<String> values) implements Setting {
      public Texts {
        values = List.copyOf(values);
      }
    }
  }
}
