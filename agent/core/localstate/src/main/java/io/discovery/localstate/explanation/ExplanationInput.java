package io.discovery.localstate.explanation;

import io.discovery.catalog.registry.Instance;
import io.discovery.document.Problem;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * All information that an explanation is based on.
 *
 * @param here the agent that explains
 * @param catalog the state of its cluster
 * @param local the agent's report about its own services
 * @param files the definition files on its node that are in effect, in part or as a whole, and
 *     those that are refused
 * @param dns how its DNS answers
 * @param now ms since the epoch
 * @param showsSecrets whether the reader may read the definition files
 */
public record ExplanationInput(
    LocalNode here,
    Catalog catalog,
    ServiceReport local,
    List<File> files,
    DnsRules dns,
    long now,
    boolean showsSecrets) {
  public ExplanationInput {
    files = List.copyOf(files);
  }

  /**
   * The agent that explains.
   *
   * @param address the address of its node
   * @param onlyPassing whether its DNS excludes instances with warnings
   */
  public record LocalNode(String node, String address, String datacenter, boolean onlyPassing) {}

  /**
   * The state of the cluster.
   *
   * @param problem why the servers cannot be reached, in which case the rest may be out of date;
   *     else empty
   * @param refusal which server refuses this agent and why; else empty
   * @param knowsServer whether this agent has the address of any server, or is one
   * @param leader whether the cluster has a leader
   * @param instances all instances of the service
   * @param services the names of all services if the service has no instance; else unspecified
   * @param nodes the nodes with their addresses if the request names another node; else unspecified
   * @param nodeLeft whether the requested node is a member that has left
   */
  public record Catalog(
      String problem,
      String refusal,
      boolean knowsServer,
      boolean leader,
      List<Instance> instances,
      SortedSet<String> services,
      SortedMap<String, String> nodes,
      boolean nodeLeft) {
    public Catalog {
      instances = List.copyOf(instances);
    }
  }

  /**
   * A definition file.
   *
   * @param places the position of each declared id
   * @param problems why the file is refused, in part or as a whole; empty if it is accepted
   * @param named whether the file contains the service's name
   */
  public record File(
      String path,
      Map<DeclaredId, Declared.Location> places,
      List<Problem> problems,
      boolean named) {
    public File {
      places = Map.copyOf(places);
      problems = List.copyOf(problems);
    }
  }
}
