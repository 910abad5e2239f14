package io.discovery.server;

import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.LocalAgentHandler;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Service;
import io.discovery.client.RemoteCatalog;
import io.discovery.rpc.ContextExecutor;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.runtime.Scheduler;
import io.discovery.tls.Tls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A client agent without services, HTTP API and DNS. */
final class Client implements AutoCloseable {
  final String node;
  final RemoteCatalog catalog;
  private final PeerConnections connections;

  Client(Fleet fleet, String node) {
    this(fleet, node, Duration.ofHours(1));
  }

  Client(Fleet fleet, String node, Duration maxStale) {
    this(fleet, node, node, maxStale, null);
  }

  /**
   * @param claimed the name in its hello
   */
  Client(Fleet fleet, String claimed, String node, Duration maxStale, @Nullable Tls tls) {
    this.node = node;
    PeerIdentity self = new PeerIdentity(UUID.randomUUID(), null, "dc1", claimed, true);
    connections = new PeerConnections(() -> fleet.vertx, "", () -> self, tls);
    catalog =
        new RemoteCatalog(
            Scheduler.SYSTEM,
            ContextExecutor.of(fleet.vertx),
            connections,
            new FixedServers(fleet.addresses),
            node,
            maxStale,
            fleet.clientAccess());
  }

  /** Answers forwarded requests with the name of its node. */
  void answer() {
    ResponsePart name = ResponsePart.of(node.getBytes(StandardCharsets.UTF_8));
    RequestForwarder api =
        asked ->
            CompletableFuture.completedFuture(
                new ForwardedResponse(200, List.of(), name, asked.about()));
    connections.answerBy(new LocalAgentHandler(node, api)::called);
  }

  /** Registers an instance of web on this agent's node. */
  void register(int port) {
    Command command = Samples.register(node, "10.0.0.1", Service.of("web", "web", port));
    Object _ = Fleet.retry(() -> catalog.submit(command));
  }

  /** Returns the ports of web as this agent knows them, or null. */
  @Nullable List<Integer> web() {
    Snapshot known = catalog.viewForDns(new Topic.OfService("web"));
    return known == null
        ? null
        : known.registry().instances("web").stream()
            .map(each -> each.service().value().port())
            .toList();
  }

  @Override
  public void close() {
    catalog.close();
    connections.close();
  }
}
