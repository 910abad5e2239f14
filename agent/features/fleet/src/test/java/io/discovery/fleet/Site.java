package io.discovery.fleet;

import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.api.parts.Feature;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Node;
import io.discovery.command.VerbRun;
import io.discovery.fleet.part.FleetPart;
import io.discovery.rolling.part.RollingPart;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The feature in an agent, with a reporter whose steps and clocks the test controls. */
abstract class Site {
  @TempDir Path data;
  final FleetFeature feature = new FleetFeature();
  final List<Command> submitted = new ArrayList<>();
  @AutoClose FeatureAgent agent;
  Reporter reporter;
  long now = Instant.now().getEpochSecond();
  boolean serversAreDown;

  @BeforeEach
  void start() {
    use(new FeatureAgent(withoutLoop(), data));
  }

  private Feature withoutLoop() {
    return host -> {
      Feature.Running running = feature.open(host);
      running.close();
      return running;
    };
  }

  private void use(FeatureAgent started) {
    agent = started;
    agent.api.catalog.add(List.of(new FleetPart(), new RollingPart()));
    agent.registerLocal("{'name': 'web'}");
    reporter = new Reporter(agent.parts(), data, data, this::submit);
  }

  void enableAcls() throws IOException {
    agent.close();
    use(FeatureAgent.withAcls(withoutLoop(), Files.createDirectory(data.resolve("acls"))));
  }

  CompletionStage<CatalogAccess.Applied> submit(Command command) {
    submitted.add(command);
    if (serversAreDown) {
      return CompletableFuture.failedFuture(new IOException("no servers"));
    }
    return CompletableFuture.completedFuture(
        agent.parts().catalog().submit(command).toCompletableFuture().join());
  }

  void register(String node) {
    var _ =
        submit(
            new Command.Register(
                Node.ofAgent(node, node, "192.0.2.1"), false, List.of(), List.of(Samples.alive())));
  }

  void pass(long seconds) {
    for (long end = now + seconds; now < end; now += Reporter.INTERVAL.toSeconds()) {
      var _ = reporter.step(now * 1_000_000_000, now * 1000);
    }
  }

  String run(String words) {
    return VerbRun.of(feature, words, agent.addressOption()).succeeds();
  }

  <T extends Record> T get(String target, Class<T> type) {
    return Json.read(agent.get(target).getBytes(StandardCharsets.UTF_8), type);
  }
}
