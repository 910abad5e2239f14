package io.discovery.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Topic;
import io.discovery.federation.Poll;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NewClusterTest {
  private static final Topic.Subscribable WEB = new Topic.OfService("web");
  private static final Version OLD = new Version(1, 50);
  private final NewCluster cluster = new NewCluster();

  private long delay(int second, Topic.Subscribable topic, Version seen) {
    Poll poll = new Poll(Scope.LOCAL, List.of(new Poll.Wanted(topic, seen)), false);
    return cluster
        .delay(
            TimeUnit.SECONDS.toNanos(second),
            poll,
            List.of(new Update.Changed(new Version(2, 5), new byte[0], 0)))
        .toSeconds();
  }

  @Test
  void onlyServicesOfTheOldClusterWait_andAllUntilTheSameTime() {
    assertEquals(10, delay(100, WEB, OLD));
    assertEquals(0, delay(101, new Topic.OfNode("own"), OLD));
    assertEquals(0, delay(101, WEB, Version.NONE));
    assertEquals(0, delay(101, WEB, new Version(2, 4)));
    assertEquals(6, delay(104, new Topic.OfBriefService("db"), OLD));
    assertEquals(0, delay(110, WEB, OLD));
  }
}
