package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Node;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A living member at 10.0.0.1, and a second machine with its name. */
class NodeNamesTest {
  private long now;
  private final NodeNames names = new NodeNames(() -> now);

  NodeNamesTest() {
    names.found(Map.of("web", InetAddress.ofLiteral("10.0.0.1")));
  }

  private static Command registration(String address) {
    return new Command.Register(Node.ofAgent("Web", "id", address), false, List.of(), List.of());
  }

  @Test
  void theSecondIsRefusedWhileTheMemberLives_andReportedIfThatLasts() {
    names.check("Web", registration("10.0.0.1"));
    names.check("an-operator", registration("10.0.0.2"));
    for (int second = 0; second <= 30; second += 5) {
      assertEquals(List.of(), names.duplicates());
      now = TimeUnit.SECONDS.toNanos(second);
      assertThrows(CommandFailure.class, () -> names.check("Web", registration("10.0.0.2")));
    }
    assertEquals(List.of("web"), names.duplicates());
    names.found(Map.of());
    names.check("Web", registration("10.0.0.2"));
    now += TimeUnit.SECONDS.toNanos(16);
    assertEquals(List.of(), names.duplicates());
  }
}
