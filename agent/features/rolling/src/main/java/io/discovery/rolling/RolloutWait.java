package io.discovery.rolling;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Deadline;
import io.discovery.command.Response;
import io.discovery.rolling.RollingJson.StatusJson;
import io.discovery.rolling.RollingJson.TurnJson;
import io.discovery.rolling.part.Turn;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** {@code rolling status -wait}: follows rollouts until they have ended or failed. */
final class RolloutWait {
  /** The status of a large rollout is long, and a turn takes many seconds. */
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final ApiClient client;
  private final String service;
  private final Consumer<String> progress;
  private List<String> shown = List.of();

  /** The state of the rollouts, with the exit status for it. */
  enum Result {
    COMPLETE(0),
    FAILED(1),
    OPEN(75);

    final int exitStatus;

    Result(int exitStatus) {
      this.exitStatus = exitStatus;
    }

    static Result of(StatusJson status) {
      List<TurnJson> open =
          status.rollouts().stream()
              .flatMap(it -> it.turns().stream())
              .filter(turn -> !turn.retired())
              .toList();
      if (open.stream().anyMatch(turn -> turn.state() == Turn.State.FAILED)) {
        return FAILED;
      }
      return open.isEmpty() ? COMPLETE : OPEN;
    }
  }

  /**
   * @param service empty for all
   * @param progress gets each new summary of a rollout
   */
  RolloutWait(ApiClient client, String service, Consumer<String> progress) {
    this.client = client;
    this.service = service;
    this.progress = progress;
  }

  /** The present status, with only the rollout of the service. */
  StatusJson read() {
    Response answer = client.send("GET", "/v1/rolling/status").ok();
    return answer.as(StatusJson.class).of(service);
  }

  /** A misspelt name must not pass for a rollout that has ended. */
  void requireService(StatusJson status) {
    if (service.isEmpty() || !status.rollouts().isEmpty()) {
      return;
    }
    Response instances = client.get(PercentEncoding.target("/v1/catalog/service/{}", service)).ok();
    if (instances.text().strip().equals("[]")) {
      throw new ApiException(
          "There is no service \"%s\"; specify an existing service, or omit -service."
              .formatted(service));
    }
  }

  /** Returns the last status. The wait outlasts a restart of the agent and an election. */
  StatusJson await(Duration longest) {
    StatusJson[] last = new StatusJson[1];
    boolean ended =
        new Deadline(longest, INTERVAL)
            .until(() -> {
              last[0] = read();
              return hasEnded(last[0]);
            });
    return ended ? last[0] : read();
  }

  private boolean hasEnded(StatusJson status) {
    if (Result.of(status) != Result.OPEN) {
      return true;
    }
    List<String> lines =
        status.rollouts().stream().map(it -> it.service() + ": " + it.summary()).toList();
    lines.stream().filter(line -> !shown.contains(line)).forEach(progress);
    shown = lines;
    return false;
  }
}
