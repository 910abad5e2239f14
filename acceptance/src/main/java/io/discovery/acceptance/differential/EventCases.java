package io.discovery.acceptance.differential;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** Fires a user event with filters, and lists what the agent has kept of it. */
final class EventCases implements Cases {
  private static final String INDEX = "X-Consul-Index";

  @Override
  public void prepare(Peers peers) throws IOException {
    QueryCases.store(
        peers, "/v1/agent/service/register", "{'Name': 'cache', 'Tags': ['blue', 'v1']}");
    QueryCases.store(peers, "/v1/agent/service/register", "{'ID': 'smtp1', 'Name': 'mail'}");
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    current.generatedMembers("ID", "LTime");
    String unique = Long.toHexString(current.random().nextLong());
    String name =
        current.oneOf("deploy-", "deploy-", "Deploy.", "a/b-", "a b+", "é", "consul:") + unique;
    String filters =
        filter(
                current,
                "node",
                35,
                "nodea",
                "^node",
                "NODEA",
                "(?i)NODEA",
                "other",
                "a$",
                ".*",
                "(",
                "(?=n)",
                "\\pL")
            + filter(
                current, "service", 45, "cache", "^ca", "CACHE", "mail", "smtp", "absent", "consul",
                ".", "[")
            + filter(current, "tag", 20, "blue", "^v\\d$", "BLUE", "red", ".*", "*");
    String payload =
        current.chance(5)
            ? "x".repeat(current.oneOf(List.of(200, 600, 20_000)))
            : current.oneOf("", "1.2.3", "{\"a\": \"<b>\"}", "é\n");
    current.trait("payload of " + payload.length());
    current.request("PUT /v1/event/fire/NAME");
    String path = current.chance(3) ? "" : encoded(name).replace("%2F", "/");
    Case.Replies fired =
        current.exchange(
            peers,
            "PUT",
            "/v1/event/fire/" + path + "?" + filters + current.oneOf("", "", "dc=home"),
            payload);
    if (fired.succeeded()) {
      awaitDelivery(peers, unique);
      current.request("GET /v1/event/list");
      String options =
          current.oneOf(
              "", "", "&index=2", "&index=1&wait=1ms", "&index=x", "&wait=x", "&stale", "&dc=home");
      current.trait(options);
      Case.Replies listed =
          current.exchange(peers, "GET", "/v1/event/list?name=" + encoded(name) + options, "");
      if (listed.succeeded()) {
        current.compare(INDEX, index(listed.consul()), index(listed.ours()));
      }
    }
  }

  private static String filter(Case current, String key, int percent, String... expressions) {
    if (!current.chance(percent)) {
      return "";
    }
    String expression = current.chance(10) ? "" : current.oneOf(expressions);
    current.trait(key + "=" + expression);
    return key + "=" + encoded(expression) + "&";
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** An agent handles its own events in order, so a later one shows that the first is handled. */
  private static void awaitDelivery(Peers peers, String marker) throws IOException {
    QueryCases.store(peers, "/v1/event/fire/" + marker, "");
    for (Peers.Peer each : peers.both()) {
      Eventually.awaitTrue(
          "the event " + marker + " is delivered",
          () ->
              each.http()
                  .get("/v1/event/list?index=1&wait=10s&name=" + marker)
                  .body()
                  .contains(marker));
    }
  }

  /** Clients compute the index from the id of the last event, to find where they have stopped. */
  private static String index(Http.Reply reply) {
    String index = reply.headers().firstValue(INDEX).orElse("absent");
    List<Json> events = reply.json().elements();
    if (events.isEmpty()) {
      return index;
    }
    UUID id = UUID.fromString(events.getLast().get("ID").text());
    long expected = id.getMostSignificantBits() ^ id.getLeastSignificantBits();
    return index.equals(Long.toUnsignedString(expected)) ? "of the last event" : index;
  }
}
