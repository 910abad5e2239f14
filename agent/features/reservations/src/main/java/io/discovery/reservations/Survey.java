package io.discovery.reservations;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Caller;
import io.discovery.acl.Reservations;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.external.part.ExternalState;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the registered instances with reservations. Only the server to which an agent is
 * connected has verified its certificate and address, so all servers are asked. For a server.
 */
record Survey(AgentParts agent) {
  static final String PATH = "/v1/reservations";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** If two servers know an agent that has moved, the earlier constant counts. */
  enum Verdict {
    ALLOWED,
    REFUSED,
    UNKNOWN
  }

  /**
   * An instance with a reserved name.
   *
   * @param reason why it is refused, unknown or exempt; empty if a policy selects its machine
   */
  record Finding(String service, String node, String id, Verdict verdict, String reason) {
    boolean isSelected() {
      return verdict == Verdict.ALLOWED && reason.isEmpty();
    }

    InstanceKey key() {
      return new InstanceKey(FoldedNames.fold(node), id);
    }
  }

  /**
   * The instances with reserved names.
   *
   * @param problem why this cluster enforces no reservation; empty if it does
   */
  record Result(List<Finding> instances, String problem) {}

  /** The instances of the agents that are connected to this server. */
  Result here(Reservations rules) {
    return new Result(
        findings(rules).filter(each -> each.verdict() != Verdict.UNKNOWN).toList(), problem());
  }

  /**
   * All instances. Those of the agents of a silent server are unknown.
   *
   * @param query gives the other servers the same rules
   */
  CompletableFuture<Result> everywhere(Reservations rules, String query) {
    Map<InstanceKey, Finding> found = Collections.synchronizedMap(new LinkedHashMap<>());
    findings(rules).forEach(each -> found.put(each.key(), each));
    BinaryOperator<Finding> better = BinaryOperator.minBy(Comparator.comparing(Finding::verdict));
    Consumer<List<Finding>> add = all -> all.forEach(each -> found.merge(each.key(), each, better));
    return Stages.all(agent.servers().others().stream().map(it -> ask(it, query).thenAccept(add)))
        .thenApply(_ -> new Result(List.copyOf(found.values()), problem()));
  }

  private CompletableFuture<List<Finding>> ask(ServerView.Server server, String query) {
    return agent
        .ask(server, "GET", PATH + "?local" + query, TIMEOUT)
        .thenApply(answer -> Json.read(answer.body().content(), Result.class).instances())
        .exceptionally(_ -> List.of())
        .toCompletableFuture();
  }

  private String problem() {
    AccessSettings settings = agent.backend().access().settings();
    if (!settings.certnames()) {
      return "Reservations have no effect without tls => 'puppet'.";
    }
    return settings.enforcing()
        ? ""
        : "Reservations are not enforced, because access.mode is permissive.";
  }

  private Stream<Finding> findings(Reservations rules) {
    Registry registry = agent.state().registry();
    Map<String, Caller.Certificate> connected =
        agent.backend().access().reservations().connected(agent.state().owners());
    return registry.services().keySet().stream()
        .filter(rules::covers)
        .flatMap(name -> registry.instances(name).stream())
        .map(each -> finding(rules, each.node().value(), each.service().value(), connected));
  }

  private Finding finding(
      Reservations rules, Node node, Service service, Map<String, Caller.Certificate> connected) {
    Caller.Certificate machine = connected.get(FoldedNames.fold(node.name()));
    Verdict verdict = Verdict.ALLOWED;
    String reason = "";
    if (machine != null) {
      reason = Objects.requireNonNullElse(rules.refusal(machine, node, service), "");
      verdict = reason.isEmpty() ? Verdict.ALLOWED : Verdict.REFUSED;
    } else if (!node.name().equalsIgnoreCase(agent.node())
        && ExternalState.in(agent.state()).servicesOn(node.name()).isEmpty()) {
      verdict = Verdict.UNKNOWN;
      reason =
          "the node's certificate is unknown, because no agent with a certificate for this node is"
              + " connected to a server";
    } else {
      reason = "reservations do not apply to servers and external services";
    }
    return new Finding(
        FoldedNames.fold(service.name()), node.name(), service.id(), verdict, reason);
  }
}
