package io.discovery.api;

import io.discovery.api.parts.ServerView;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.catalog.AutopilotSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Three servers, the first of which is the leader. */
public final class ThreeServers implements ServerView {
  public static final String CLUSTER = "6b1c1d2e-0000-4000-8000-000000000001";

  final List<String> removed = new ArrayList<>();

  /** Answers the HTTP requests that are sent to a server. */
  public BiFunction<String, ForwardedRequest, CompletionStage<ForwardedResponse>> answers =
      (_, _) ->
          CompletableFuture.failedStage(new CommandFailure(CommandFailure.Kind.BUSY, "no answer"));

  @Override
  public List<Server> servers() {
    return List.of(
        new Server("id-1", "server1", "10.0.0.1:8300", true, true, true),
        new Server("id-2", "server2", "10.0.0.2:8300", false, true, true),
        new Server("id-3", "server3", "10.0.0.3:8300", false, false, false));
  }

  @Override
  public String self() {
    return "id-1";
  }

  @Override
  public String cluster() {
    return CLUSTER;
  }

  @Override
  public CompletionStage<ForwardedResponse> ask(
      String address, ForwardedRequest request, Duration timeout) {
    return answers.apply(address, request);
  }

  /** As in the recorded answers of Consul. */
  @Override
  public List<String> voters() {
    return List.of(RunningApi.LEADER);
  }

  @Override
  public CompletionStage<List<Health>> health() {
    return CompletableFuture.completedStage(
        servers().stream()
            .map(each ->
                new Health(each, each.alive(), Duration.ofMillis(20), 7, Duration.ofSeconds(9)))
            .toList());
  }

  @Override
  public AutopilotSettings autopilotSettings() {
    return AutopilotSettings.DEFAULT;
  }

  @Override
  public CompletionStage<@Nullable Void> remove(String id) {
    removed.add(id);
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<String> transfer(String id) {
    return CompletableFuture.completedStage(id.isEmpty() ? "id-2" : id);
  }
}
