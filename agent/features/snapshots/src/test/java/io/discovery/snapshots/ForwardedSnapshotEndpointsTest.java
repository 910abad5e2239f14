package io.discovery.snapshots;

import io.discovery.api.RunningApi;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The clients of an agent that forwards its requests to a server must see no difference. */
@Tag("slow")
class ForwardedSnapshotEndpointsTest extends SnapshotEndpointsTest {
  @BeforeAll
  static void forwardRequests() {
    RunningApi.forwarding = true;
  }

  @AfterAll
  static void answerRequests() {
    RunningApi.forwarding = false;
  }
}
