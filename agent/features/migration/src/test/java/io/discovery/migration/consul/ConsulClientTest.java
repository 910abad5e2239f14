package io.discovery.migration.consul;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.migration.ScriptedConsul;
import java.io.IOException;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a request to Consul may do, and how its failures are told. */
@Timeout(120)
class ConsulClientTest {
  private static final int MOST_BYTES = 1 << 20;

  @AutoClose private final ScriptedConsul consul = new ScriptedConsul();

  ConsulClientTest() throws IOException {}

  private ConsulClient client(String token, String datacenter) throws URISyntaxException {
    return new ConsulClient(
        ConsulClient.url(consul.address()),
        token,
        null,
        datacenter,
        new ConsulClient.Limits(Duration.ofSeconds(50), MOST_BYTES));
  }

  private String failure(String token) {
    return String.valueOf(
        assertThrows(ConsulFailure.class, () -> client(token, "").list("/v1/x", String.class))
            .getMessage());
  }

  @Test
  void everyReadNamesTheDatacenter() throws Exception {
    consul.answer("/v1/x", 200, "['a']");
    assertEquals(List.of("a"), client("t", "dc1").list("/v1/x", String.class));
    assertEquals(List.of("a"), client("t", "dc1").list("/v1/x?recurse", String.class));
    assertEquals(List.of("GET /v1/x?dc=dc1 t", "GET /v1/x?recurse&dc=dc1 t"), consul.requests);
  }

  @Test
  void theTokenFollowsNoRedirect() {
    consul.answer("/v1/x", 307, "", Map.of("Location", "http://" + consul.address() + "/v1/y"));
    assertTrue(failure("s3cr3t").contains("status 307"));
    assertEquals(List.of("GET /v1/x s3cr3t"), consul.requests);
  }

  @Test
  void aTokenWithALineBreakIsNeitherSentNorShown() {
    String message = failure("s3cr3t\nAccessorID");
    assertTrue(message.contains("line break") && !message.contains("s3cr3t"), message);
    assertEquals(List.of(), consul.requests);
  }

  @Test
  void aRefusalIsShortenedAndHasARemedy() {
    consul.answer("/v1/x", 403, "Permission denied " + "x".repeat(10_000));
    String message = failure("");
    assertContains(message, "status 403", "give a token");
    assertTrue(message.length() < 400, message);
  }

  @Test
  void anAnswerIsLimitedInSize() {
    consul.answer("/v1/x", 200, "['" + "x".repeat(MOST_BYTES) + "']");
    assertTrue(failure("").contains("exceeds the limit of 1 MiB"));
  }
}
