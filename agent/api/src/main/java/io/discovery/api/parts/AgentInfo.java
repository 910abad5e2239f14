package io.discovery.api.parts;

import io.discovery.api.model.AgentJson.Identity;
import io.discovery.api.model.AgentJson.MemberJson;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * The data that {@code /v1/agent/self} and {@code /v1/status} show. Any thread; all methods return
 * at once.
 */
public interface AgentInfo {
  /** The identity of this agent; never changes. */
  Identity identity();

  /** This agent as a member. */
  MemberJson self();

  /** All members, this agent included. */
  List<MemberJson> members();

  /** The version of each member by its name, in the form of {@link Identity#version}. */
  default Map<String, String> versions() {
    return Map.of();
  }

  /** The metadata of the node. */
  Map<String, String> meta();

  /** The configuration in effect, by the names of Consul's {@code DebugConfig}; without secrets. */
  Map<String, Object> settings();

  /** Current statistics by group ({@code agent}, {@code raft}, {@code runtime} …) and name. */
  Map<String, Map<String, String>> stats();

  /** The result of reading the definition files. */
  Definitions definitions();

  /** Whether the agent has the services and checks of its files, as it has soon after its start. */
  boolean definitionsLoaded();

  /** Completes when it has them, or when requests have waited long enough. */
  default CompletableFuture<?> definitionsLoadedOrOverdue() {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * The result of reading the definition files.
   *
   * @param inEffect number of files with at least one definition in effect
   * @param quarantined problems by path of each file that was refused, completely or in part
   */
  record Definitions(int inEffect, SortedMap<String, List<String>> quarantined) {}
}
