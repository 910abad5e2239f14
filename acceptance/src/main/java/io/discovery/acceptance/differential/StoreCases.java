package io.discovery.acceptance.differential;

import static io.discovery.acceptance.differential.CatalogShapes.mostly;
import static io.discovery.acceptance.differential.Shape.list;
import static io.discovery.acceptance.differential.Shape.literals;
import static io.discovery.acceptance.differential.Shape.member;
import static io.discovery.acceptance.differential.Shape.number;
import static io.discovery.acceptance.differential.Shape.struct;
import static io.discovery.acceptance.differential.Shape.text;

import io.discovery.acceptance.Http;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Requests for keys, sessions and transactions, each on the content of a {@link StoreContent}. */
final class StoreCases implements Cases {
  private static final List<String> KEYS =
      List.of(
          "$P/a", "$P/a", "$P/a", "$P/a/b", "$P/held", "$P/held", "$P/held", "$P/new", "$P/new",
          "$P/dir/", "$P/", "$P", "$P/A", "");

  private static final List<String> ODD_KEYS =
      List.of(
          "$P/a%20b",
          "$P/a+b",
          "$P/a%2Fb",
          "$P/%C3%A4",
          "$P/%F0%9F%98%80",
          "$P/a%3Fb",
          "$P/a%25b",
          "$P/%22%3C%5C",
          "$P/a;b=c",
          "$P/.a",
          "$P//a",
          "$P/a/../b",
          "$P/%FF",
          "$P/a%0Ab");

  private static final List<String> SESSIONS =
      List.of("$HOLDER", "$HOLDER", "$OTHER", "$OTHER", CatalogShapes.NODE_ID, "no-uuid", "");

  private static final List<String> INDEXES =
      List.of("$INDEX", "$INDEX", "$INDEX", "0", "0", "1", "", "-1", "x");

  private static final List<String> FLAGS =
      List.of("0", "7", "7", "007", "18446744073709551615", "18446744073709551616", "-1", "");

  private static final Shape CHECK_IDS = list(mostly("disk", "serfHealth", "web", "down", "none"));

  private static final Shape SESSION =
      struct(
          member("ID", 5, text(CatalogShapes.NODE_ID)),
          member("Name", 50, text("lock", "Vault <Lock> ü")),
          member("Node", 60, text("n1", "n1", "n1", "n1", "N1", "n2", Peers.NODE)),
          member(
              "LockDelay",
              40,
              literals(
                  "0",
                  "15",
                  "999",
                  "1000",
                  "15000000000",
                  "1.5",
                  "\"15s\"",
                  "\"0s\"",
                  "\"2m\"",
                  "\"500ns\"",
                  "\"15\"",
                  "\"\"",
                  "\"-1s\"")),
          member("Behavior", 40, text("release", "release", "delete", "delete", "Delete")),
          member("TTL", 40, text("10s", "30s", "90m", "24h", "0s", "0", "9s", "25h", "15", "soon")),
          member("Checks", 25, CHECK_IDS),
          member("NodeChecks", 55, CHECK_IDS),
          member(
              "ServiceChecks",
              15,
              list(
                  struct(
                      member("ID", 95, mostly("web", "disk", "none")),
                      member("Namespace", 20, text("", "default", "other"))))),
          member("CreateIndex", 5, number(7)));

  private final List<String> others = new ArrayList<>();

  @Override
  public void prepare(Peers peers) throws IOException {
    for (Peers.Peer each : peers.both()) {
      Http.Reply created = each.http().put("/v1/session/create", "{\"LockDelay\": 0}");
      others.add(created.requireSuccess().json().get("ID").text());
    }
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    // The text of an error in a transaction.
    current.generatedMembers("What");
    int kind = current.random().nextInt(10);
    StoreContent content = new StoreContent(peers, current, others);
    if (kind < 2) {
      readKeys(current, content);
    } else if (kind < 4) {
      writeKey(current, content);
    } else if (kind < 5) {
      createSession(current, content);
    } else if (kind < 6) {
      useSession(current, content);
    } else {
      StoreTransactions.run(peers, current, content);
    }
  }

  private static String key(Case current) {
    String key = current.oneOf(current.chance(20) ? ODD_KEYS : KEYS);
    current.trait("key " + key);
    return "/v1/kv/" + key;
  }

  private static void maybe(
      Case current, StringJoiner query, int percent, String name, List<String> values) {
    if (current.chance(percent)) {
      String parameter = name + "=" + current.oneOf(values);
      current.trait("?" + parameter);
      query.add(parameter);
    }
  }

  private static void readKeys(Case current, StoreContent content) throws IOException {
    StringJoiner query = new StringJoiner("&", "?", "");
    List<String> switches = List.of("", "", "true", "false");
    List<String> separators = List.of("/", "/", "/", "", "a", "/b", "%C3%A4");
    maybe(current, query, 35, "recurse", switches);
    maybe(current, query, 40, "keys", switches);
    maybe(current, query, 25, "raw", switches);
    maybe(current, query, 30, "separator", separators);
    maybe(current, query, 15, "seperator", separators);
    current.request("GET /v1/kv/KEY");
    content.exchange("GET", key(current) + query, "");
  }

  private static void writeKey(Case current, StoreContent content) throws IOException {
    StringJoiner query = new StringJoiner("&", "?", "");
    String method = current.chance(70) ? "PUT" : "DELETE";
    boolean puts = method.equals("PUT");
    maybe(current, query, 25, "cas", INDEXES);
    maybe(current, query, puts ? 30 : 3, "flags", FLAGS);
    maybe(current, query, puts ? 25 : 3, "acquire", SESSIONS);
    maybe(current, query, puts ? 20 : 3, "release", SESSIONS);
    maybe(current, query, puts ? 3 : 35, "recurse", List.of("", "true", "false"));
    current.request(method + " /v1/kv/KEY");
    String value = current.oneOf("1", "1", "", "two\nlines ü", "\0");
    if (content.exchange(method, key(current) + query, puts ? value : "").succeeded()) {
      content.compareKeys();
    }
  }

  private static void createSession(Case current, StoreContent content) throws IOException {
    current.request("PUT /v1/session/create");
    String body = current.chance(5) ? "" : MalformedJson.maybe(current, SESSION.generate(current));
    if (content.createSession("$NEW", body).succeeded()) {
      content.compareRead("session", "/v1/session/info/$NEW");
    }
  }

  /** Renews or ends a session, and then tries to take the key that it has held. */
  private static void useSession(Case current, StoreContent content) throws IOException {
    String route = "/v1/session/" + current.oneOf("renew", "destroy", "destroy", "info") + "/";
    // $OTHER outlasts the case.
    String id = current.oneOf(SESSIONS).replace("$OTHER", "$HOLDER");
    current.trait("session " + id);
    String method = route.contains("info") ? "GET" : "PUT";
    current.request(method + " " + route + "ID");
    if (content.exchange(method, route + id, "").succeeded()) {
      content.compareKeys();
      content.exchange("PUT", "/v1/kv/$P/held?acquire=$OTHER", "taken");
    }
  }
}
