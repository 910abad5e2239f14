package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.AgentOptions;
import io.discovery.config.ConfigReader;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientBackendTest {
  @TempDir private Path directory;

  @Test
  void aClientAgentStopsEvenIfNoServerAnswers() throws Exception {
    Object _ =
        ClientBackend.completeSoon(new CompletableFuture<>())
            .toCompletableFuture()
            .get(30, TimeUnit.SECONDS);
  }

  @Test
  void aClientAgentCanLeaveBeforeItHasFoundAServer() throws Exception {
    AgentOptions options = new AgentOptions();
    options.set(NodeKeys.DATA_DIR, directory.toString());
    options.set(NetworkKeys.BIND, "127.0.0.1");
    AgentConfig config = ConfigReader.read(AgentSchema.ALL, options);
    ShutdownStack parts = new ShutdownStack();
    Vertx vertx = Vertx.vertx();
    parts.started(() -> ShutdownStack.await(vertx.close()));
    try {
      AgentBackend backend =
          new ClientBackend(config, directory, ListenerTls.open(config), parts, vertx);
      Object _ = backend.leave(false).toCompletableFuture().get(30, TimeUnit.SECONDS);
    } finally {
      parts.stop();
    }
  }
}
