package io.discovery.rolling.core;

import io.discovery.rolling.part.Turn;
import java.util.List;

/**
 * What a Puppet run reports at the end of its turn.
 *
 * @param services ids of the instances as the catalog declares them, so without those that it has
 *     renamed
 * @param stopped those of them that the catalog wants stopped
 * @param resources that the run has changed
 * @param digest equal for runs that make the same changes
 * @param failure the guarded resource that has failed, or the refresh that has not happened
 * @param held whether the run has held changes back
 * @param lost ids of the instances that the catalog no longer declares, and does not replace
 * @param unchanged whether a resource has failed, and nothing has changed
 */
public record RunResult(
    List<String> services,
    List<String> stopped,
    List<String> resources,
    String digest,
    String failure,
    boolean held,
    List<String> lost,
    boolean unchanged) {
  public static final RunResult NONE =
      new RunResult(List.of(), List.of(), List.of(), "", "", false);

  public RunResult {
    services = List.copyOf(services);
    stopped = List.copyOf(stopped);
    lost = List.copyOf(lost);
    resources = resources.stream().limit(Turn.Run.MAX_RESOURCES).map(LocalTurn::line).toList();
    digest = LocalTurn.line(digest);
    failure = LocalTurn.line(failure);
  }

  /** A result as the module of version 0.4.0 reports it. */
  public RunResult(
      List<String> services,
      List<String> stopped,
      List<String> resources,
      String digest,
      String failure,
      boolean held) {
    this(services, stopped, resources, digest, failure, held, List.of(), false);
  }

  RunResult with(String otherDigest, List<String> missing, boolean harmless) {
    return new RunResult(
        services, stopped, resources, otherDigest, failure, held, missing, harmless);
  }
}
