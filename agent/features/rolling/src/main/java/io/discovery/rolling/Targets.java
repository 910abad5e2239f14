package io.discovery.rolling;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.json.Json;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.rolling.RollingJson.NodeJson;
import io.discovery.rolling.RollingJson.TargetJson;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The instances of a node to which other agents may connect: those whose turn has its slots. */
final class Targets {
  /** Enough that one machine with an old agent or a fault of its own does not decide. */
  private static final int PEERS = 3;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private Targets() {}

  /** Reads them on a server. */
  static List<TargetJson> of(Snapshot state, String name) {
    NodeEntry node = state.registry().findNode(name);
    if (node == null) {
      return List.of();
    }
    Map<String, TargetJson> targets = new TreeMap<>();
    for (Turn turn : RollingState.in(state).of(name).turns()) {
      for (String id : turn.state().holds() ? turn.request().serviceIds() : List.<String>of()) {
        Versioned<Service> found = node.services().get(id);
        if (found != null) {
          Service service = found.value();
          String address =
              service.address().isEmpty() ? node.node().value().address() : service.address();
          targets.put(
              id, new TargetJson(id, address, service.port(), peers(state, name, turn, service)));
        }
      }
    }
    return List.copyOf(targets.values());
  }

  /** A renamed instance has its peers under the old name, which the turn keeps. */
  private static List<String> peers(Snapshot state, String node, Turn turn, Service service) {
    return Stream.concat(Stream.of(service.name()), turn.instances().values().stream())
        .distinct()
        .flatMap(name -> state.registry().instances(name).stream())
        .filter(Targets::hasLivingAgent)
        .map(it -> it.node().value().name())
        .filter(name -> !name.equalsIgnoreCase(node))
        .distinct()
        .sorted()
        .limit(PEERS)
        .toList();
  }

  private static boolean hasLivingAgent(Instance instance) {
    return instance.checks().stream()
        .map(Versioned::value)
        .anyMatch(it -> it.id().equals(Check.SERF_HEALTH) && it.status() == CheckStatus.PASSING);
  }

  /** Asks the servers for one of them. */
  static CompletableFuture<Optional<TargetJson>> fetch(OwnApi api, String node, String id) {
    return api.send("GET", CatalogSync.path(node) + "?targets", TIMEOUT)
        .thenApply(answer -> find(answer.status(), answer.body(), id));
  }

  private static Optional<TargetJson> find(int status, byte[] body, String id) {
    if (status != 200) {
      throw new HttpProblem(
          status, "the servers do not tell this agent which instances are in a turn");
    }
    return Json.read(body, NodeJson.class).targets().stream()
        .filter(it -> it.id().equals(id))
        .findFirst();
  }
}
