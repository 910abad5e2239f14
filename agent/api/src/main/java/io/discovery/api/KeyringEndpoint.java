package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.GossipKeys;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.document.SecretFields;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.raft.ReadConsistency;
import io.discovery.serf.Gossip;
import io.discovery.serf.GossipAccess;
import io.discovery.serf.GossipEncryption;
import io.discovery.serf.KeyReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/operator/keyring}: the keys with which members encrypt gossip. */
final class KeyringEndpoint {
  /** Largest body, bytes: a key has 44 characters. */
  private static final int MAX_BODY = 4 << 10;

  /** Consul's limit. */
  private static final long MAX_RELAYS = 5;

  private final Gossip gossip;
  private final CatalogAccess catalog;
  private final String datacenter;

  KeyringEndpoint(Gossip gossip, CatalogAccess catalog, String datacenter) {
    this.catalog = catalog;
    this.gossip = gossip;
    this.datacenter = datacenter;
  }

  void list(HttpExchange exchange) {
    boolean _ = exchange.query().flag("local-only");
    exchange.after(
        gossip.keys(new KeyRequest.List(), relayFactor(exchange)),
        report -> {
          requireSuccess(report);
          JsonText out = exchange.json().list().object();
          out.flag("WAN", false).text("Datacenter", datacenter).text("Segment", "");
          if (!report.messages().isEmpty()) {
            out.texts("Messages", report.messages());
          }
          if (gossip.encryption().isManaged()) {
            out.flag("Managed", true);
          }
          counts(out, "Keys", report.keys());
          counts(out, "PrimaryKeys", report.primaries());
          out.number("NumNodes", report.members()).end().endList();
          exchange.answer(ResponseContent.json(out));
        });
  }

  private static void counts(JsonText out, String name, SortedMap<String, Integer> counts)
      throws IOException {
    out.name(name).object();
    for (Map.Entry<String, Integer> each : counts.entrySet()) {
      out.number(each.getKey(), each.getValue());
    }
    out.end();
  }

  void install(HttpExchange exchange) {
    change(exchange, key -> gossip.keys(new KeyRequest.Install(key), relayFactor(exchange)));
  }

  void remove(HttpExchange exchange) {
    change(exchange, key -> gossip.keys(new KeyRequest.Remove(key), relayFactor(exchange)));
  }

  void use(HttpExchange exchange) {
    boolean force = exchange.query().flag("force");
    change(exchange, key -> gossip.useKey(key, relayFactor(exchange), force));
  }

  void rotation(HttpExchange exchange) {
    exchange.after(
        catalog.current(ReadConsistency.LEASE).thenApply(_ -> true),
        _ -> answer(exchange, managedKeys()));
  }

  void rotate(HttpExchange exchange) {
    GossipKeys before = managedKeys();
    if (before.phase() != GossipKeys.Phase.COMPLETE) {
      throw inProgress();
    }
    GossipKeys next = before.rotateTo(GossipEncryption.newKey(), System.currentTimeMillis());
    exchange.after(
        exchange.submit(catalog, new Command.GossipKeysSet(before.version(), next)),
        applied -> {
          if (!(applied.result() instanceof Command.Result.Done)) {
            throw inProgress();
          }
          answer(exchange, next);
        });
  }

  private static HttpProblem inProgress() {
    return new HttpProblem(409, "another rotation is in progress; try again in ten seconds");
  }

  private GossipKeys managedKeys() {
    if (gossip.encryption().management() != GossipAccess.KeyManagement.ON) {
      throw HttpProblem.bad(
          "the servers manage the gossip key only with verify_incoming and server_certnames, and"
              + " without encrypt; replace a key of your own with -install, -use and -remove");
    }
    return catalog.published().snapshot().gossipKeys();
  }

  private static void answer(HttpExchange exchange, GossipKeys keys) throws IOException {
    JsonText out = exchange.json().object();
    out.number("Version", keys.version())
        .text("Phase", keys.phase().name().toLowerCase(Locale.ROOT));
    out.flag("Encrypted", !keys.accepts("")).end();
    exchange.answer(ResponseContent.json(out));
  }

  private interface Change {
    CompletionStage<KeyReport> with(Key key);
  }

  private void change(HttpExchange exchange, Change change) {
    if (gossip.encryption().isManaged()) {
      throw HttpProblem.bad(
          "the servers manage the gossip key; replace it with `discovery keyring -rotate`");
    }

    if (exchange.query().flag("local-only")) {
      throw HttpProblem.bad(
          "Invalid use of local-only: local-only can only be set for list requests");
    }
    exchange.body(
        MAX_BODY,
        body ->
            exchange.after(
                change.with(key(body)),
                report -> {
                  requireSuccess(report);
                  exchange.answer(ResponseContent.EMPTY);
                }));
  }

  private static Key key(byte[] body) {
    Problems problems = new Problems(BodyProblems.SOURCE);
    try {
      Fields given = Fields.of(JsonDocument.readObject(BodyProblems.SOURCE, body), problems);
      String key = SecretFields.text(given, "Key").reveal();
      given.finishLeniently();
      if (!problems.none()) {
        throw BodyProblems.of(problems.all());
      }
      return new Key(key);
    } catch (DocumentException e) {
      throw ConsulErrorTexts.refusal(List.of(e.problem()), _ -> ConsulErrorTexts.UNDECODED);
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
    errors.add(datacenter + " (LAN) error: " + report.error());
    report.messages().forEach((node, message) -> errors.add(node + ": " + message));
    report.unresponsive().forEach(node -> errors.add(node + ": no answer"));
    StringBuilder text = new StringBuilder();
    text.append(errors.size()).append(errors.size() == 1 ? " error" : " errors");
    text.append(" occurred:\n");
    errors.forEach(error -> text.append("\t* ").append(error).append('\n'));
    throw new HttpProblem(500, text.append('\n').toString());
  }
}
