package io.discovery.api.cluster;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.OperatorJson.KeyringJson;
import io.discovery.api.model.OperatorJson.RotationJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Command;
import io.discovery.catalog.GossipKeys;
import io.discovery.document.SecretFields;
import io.discovery.document.text.Phrases;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.raft.ReadConsistency;
import io.discovery.serf.GossipAccess;
import io.discovery.serf.GossipEncryption;
import io.discovery.serf.KeyReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code /v1/operator/keyring}: the keys with which members encrypt gossip. */
public record KeyringEndpoint(AgentParts agent) implements Endpoints {
  /** Largest body, bytes: a key has 44 characters. */
  private static final int MAX_BODY = 4 << 10;

  /** Consul's limit. */
  private static final long MAX_RELAYS = 5;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/operator/keyring", Route.Scope.CLUSTER_BY_COMMANDS)
        .get("", Permission.KEYRING_READ, this::list, "Installed gossip keys.")
        .post("", Permission.KEYRING_WRITE, this::install, "Installs a gossip key.")
        .put("", Permission.KEYRING_WRITE, this::use, "Changes the primary gossip key.")
        .delete("", Permission.KEYRING_WRITE, this::remove, "Removes a gossip key.")
        .in(Route.Scope.CLUSTER)
        .get(
            "/rotation",
            Permission.KEYRING_READ,
            this::rotation,
            "Phase of the gossip key's rotation.")
        .put(
            "/rotation",
            Permission.KEYRING_WRITE,
            this::rotate,
            "Replaces the gossip key that the servers manage.");
  }

  private void list(HttpExchange exchange) {
    boolean _ = exchange.query().flag("local-only");
    exchange.after(
        agent.gossip().keys(new KeyRequest.List(), relayFactor(exchange)),
        report -> {
          requireSuccess(report);
          exchange.json(
              List.of(
                  new KeyringJson(
                      false,
                      agent.datacenter(),
                      "",
                      report.messages(),
                      agent.gossip().encryption().isManaged(),
                      report.keys(),
                      report.primaries(),
                      report.members())));
        });
  }

  private void install(HttpExchange exchange) {
    change(
        exchange, key -> agent.gossip().keys(new KeyRequest.Install(key), relayFactor(exchange)));
  }

  private void remove(HttpExchange exchange) {
    change(exchange, key -> agent.gossip().keys(new KeyRequest.Remove(key), relayFactor(exchange)));
  }

  private void use(HttpExchange exchange) {
    boolean force = exchange.query().flag("force");
    change(exchange, key -> agent.gossip().useKey(key, relayFactor(exchange), force));
  }

  private void rotation(HttpExchange exchange) {
    exchange.after(
        agent.catalog().current(ReadConsistency.LEASE), _ -> answer(exchange, managedKeys()));
  }

  private void rotate(HttpExchange exchange) {
    GossipKeys before = managedKeys();
    if (before.phase() != GossipKeys.Phase.COMPLETE) {
      throw inProgress();
    }
    GossipKeys next = before.rotateTo(GossipEncryption.newKey(), System.currentTimeMillis());
    exchange.after(
        exchange.submit(agent.catalog(), new Command.GossipKeysSet(before.version(), next)),
        applied -> {
          if (!(applied.result() instanceof Command.Result.Done)) {
            throw inProgress();
          }
          answer(exchange, next);
        });
  }

  private static HttpProblem inProgress() {
    return new HttpProblem(
        409, "another rotation of the gossip key is in progress; try again in ten seconds");
  }

  private GossipKeys managedKeys() {
    if (agent.gossip().encryption().management() != GossipAccess.KeyManagement.ON) {
      throw HttpProblem.bad(
          "the servers do not manage the gossip key, so they cannot rotate it."
              + " They manage it only if verify_incoming, verify_outgoing and"
              + " server_certnames are set and \"encrypt\" is unset. To replace the key by hand,"
              + " run `discovery keyring` with -install, -use and -remove");
    }
    return agent.state().gossipKeys();
  }

  private static void answer(HttpExchange exchange, GossipKeys keys) {
    String phase = keys.phase().name().toLowerCase(Locale.ROOT);
    exchange.json(new RotationJson(keys.version(), phase, !keys.accepts("")));
  }

  private void change(HttpExchange exchange, Function<Key, CompletionStage<KeyReport>> change) {
    if (agent.gossip().encryption().isManaged()) {
      throw HttpProblem.bad(
          "the servers manage the gossip key, so the keyring cannot be changed by hand; replace the"
              + " key with `discovery keyring -rotate`");
    }

    if (exchange.query().flag("local-only")) {
      throw HttpProblem.bad(
          "Invalid use of local-only: local-only can only be set for list requests");
    }
    exchange.body(
        MAX_BODY,
        body ->
            exchange.after(
                change.apply(key(body)),
                report -> {
                  requireSuccess(report);
                  exchange.answer(ResponseContent.EMPTY);
                }));
  }

  private static Key key(byte[] body) {
    try {
      return new Key(BodyProblems.read(body, given -> SecretFields.text(given, "Key")).reveal());
    } catch (IllegalArgumentException e) {
      throw HttpProblem.bad(String.valueOf(e.getMessage()));
    }
  }

  private static int relayFactor(HttpExchange exchange) {
    @Nullable Long relays = exchange.query().unsigned("relay-factor");
    if (relays == null) {
      return 0;
    }
    if (relays < 0 || relays > MAX_RELAYS) {
      throw HttpProblem.bad("Invalid relay-factor: Relay factor must be in range: [0, 5]");
    }
    return relays.intValue();
  }

  /**
   * Reports failures in Consul's words and form, because Consul's command line shows them
   * unchanged.
   */
  private void requireSuccess(KeyReport report) {
    if (report.error().isEmpty()) {
      return;
    }
    List<String> errors = new ArrayList<>();
    errors.add(agent.datacenter() + " (LAN) error: " + report.error());
    report.messages().forEach((node, message) -> errors.add(node + ": " + message));
    report.unresponsive().forEach(node -> errors.add(node + ": no answer"));
    String list = errors.stream().map(each -> "\t* " + each + "\n").collect(Collectors.joining());
    throw new HttpProblem(
        500, Phrases.count(errors.size(), "error") + " occurred:\n" + list + "\n");
  }
}
