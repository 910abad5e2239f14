package io.discovery.rolling;

import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.fixtures.Await;
import io.discovery.rolling.RollingJson.LocalTurnJson;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** From a held change to the helper's socket. */
@Timeout(120)
class ExtraRunLoopTest {
  private static final String ROUTES = "/v1/agent/rolling/";

  @Test
  void aHeldChangeWithAFreeSlotAsksForARun_whichIsCountedUntilTheTurnEnds(@TempDir Path data)
      throws IOException {
    Path socket = data.resolve("s");
    String keys = "extra_puppet_runs { socket = '" + socket + "' }";
    try (ServerSocketChannel helper = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        FeatureAgent agent =
            new FeatureAgent(
                new RollingFeature(), data, FeatureAgent.Role.SERVER, RunningApi.ACCESS, keys)) {
      helper.bind(UnixDomainSocketAddress.of(socket));
      agent.registerLocal("{'Name': 'web'}");
      String query = "?service=web&author=Puppet&grace=0s&timeout=1h&run-age=1s&catalog-age=1s";
      byte[] turn = agent.put(ROUTES + "change" + query, "").getBytes(StandardCharsets.UTF_8);
      agent.put(
          ROUTES + "turn/" + Json.read(turn, LocalTurnJson.class).id() + "?step=postpone", "");
      try (SocketChannel asked = helper.accept()) {
        asked.write(StandardCharsets.UTF_8.encode("started\n"));
      }
      Path counts = data.resolve("extra-runs.json");
      Await.equal(true, () -> Files.exists(counts));
      agent.put(ROUTES + "withdraw" + query, "");
      Await.equal(false, () -> Files.exists(counts));
    }
  }
}
