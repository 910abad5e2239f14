package io.discovery.rolling.core;

import io.discovery.catalog.rolling.Turn;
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
 */
public record RunResult(
    List<String> services,
    List<String> stopped,
    List<String> resources,
    String digest,
    String failure,
    boolean held) {
  public static final RunResult NONE =
      new RunResult(List.of(), List.of(), List.of(), "", "", false);

  public RunResult {
    services = List.copyOf(services);
    stopped = List.copyOf(stopped);
    resources = resources.stream().limit(Turn.Run.MAX_RESOURCES).map(LocalTurn::line).toList();
    digest = LocalTurn.line(digest);
    failure = LocalTurn.line(failure);
  }
}
