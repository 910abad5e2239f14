package io.discovery.timeline.store;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.api.parts.Feature;
import io.discovery.config.schema.ConfigSection;
import io.discovery.runtime.Scheduler;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerTimelineTest {
  @Test
  void aDirectoryThatCannotBeUsedIsAFaultAndAGap(@TempDir Path data) throws IOException {
    Path obstacle = Files.createFile(data.resolve("timeline"));
    Feature feature =
        new Feature() {
          @Override
          public List<ConfigSection> sections() {
            return List.of(TimelineKeys.SECTION);
          }

          @Override
          public Running open(Host host) {
            return new ServerTimeline(host, Scheduler.SYSTEM);
          }
        };
    try (FeatureAgent agent =
        new FeatureAgent(feature, data, FeatureAgent.Role.SERVER, RunningApi.ACCESS, "")) {
      ServerTimeline timeline = (ServerTimeline) agent.feature();
      assertEquals(
          List.of(new Gap(1, 2)),
          timeline.scan(new Selection(1, 2, "", "", true), _ -> true, () -> false));
      assertEquals(List.of("timeline"), timeline.faults().getFirst().names());
      assertStatus(500, agent.api.get("/v1/timeline/stored"));

      Files.delete(obstacle);
      assertStatus(200, agent.api.get("/v1/timeline/stored"));
      assertStatus(400, agent.api.get("/v1/timeline/stored?span=1"));
    }
  }
}
