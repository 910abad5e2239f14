package io.discovery.acceptance.differential;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What both servers store during one of the {@link StoreCases}: keys, a node with a service and
 * checks, and sessions. Requests and answers have placeholders for what differs:
 *
 * <ul>
 *   <li>{@code $P}: the prefix of the keys. It is new in each case, because a lock delay outlasts
 *       it
 *   <li>{@code $INDEX}: the modify index of all entries but the key {@code held}
 *   <li>{@code $HOLDER}: the session that holds that key; {@code $OTHER}: one that holds none
 * </ul>
 */
final class StoreContent {
  private static final String ENTRIES =
      """
      [{"KV": {"Verb": "delete-tree"}}, %s,
       {"KV": {"Verb": "set", "Key": "$P/a", "Value": "MQ=="}},
       {"KV": {"Verb": "set", "Key": "$P/a/b", "Value": "AP8=", "Flags": 7}},
       {"KV": {"Verb": "set", "Key": "$P/a/b/c", "Value": "Mw=="}},
       {"KV": {"Verb": "set", "Key": "$P/a b", "Value": "NA=="}},
       {"KV": {"Verb": "set", "Key": "$P/dir/"}},
       {"KV": {"Verb": "set", "Key": "$P/ä", "Value": "NQ=="}},
       {"Node": {"Verb": "set", "Node": {"Node": "n1", "ID": "%s", "Address": "192.0.2.1"}}},
       {"Service": {"Verb": "set", "Node": "n1", "Service": {"Service": "web", "Tags": ["a"]}}},
       {"Check": {"Verb": "set", "Check": {"Node": "n1", "Name": "disk", "Status": "warning"}}},
       {"Check": {"Verb": "set", "Check": {"Node": "n1", "Name": "down"}}},
       {"Check": {"Verb": "set", "Check":
         {"Node": "n1", "Name": "web", "ServiceID": "web", "Status": "passing"}}}]
      """
          .formatted(CatalogShapes.REMOVE_NODES, CatalogShapes.NODE_ID);

  private final Case current;
  private final List<Side> sides = new ArrayList<>();

  /** One server, and the values of the placeholders there. */
  private static final class Side {
    final Http http;
    final boolean isConsul;
    final Map<String, String> names = new LinkedHashMap<>();
    String index = "0";

    Side(Http http, boolean isConsul) {
      this.isConsul = isConsul;
      this.http = http;
    }

    Http.Reply send(String method, String path, String body) throws IOException {
      Http.Reply reply =
          isConsul
              ? StoreRequests.toConsul(http, method, filled(path), filled(body))
              : http.send(method, filled(path), filled(body));
      String text = reply.body();
      for (Map.Entry<String, String> name : names.entrySet()) {
        text = text.replace(name.getValue(), name.getKey());
      }
      return new Http.Reply(reply.status(), text, reply.headers());
    }

    private String filled(String text) {
      String filled = text.replace("$INDEX", index);
      for (Map.Entry<String, String> name : names.entrySet()) {
        filled = filled.replace(name.getKey(), name.getValue());
      }
      return filled;
    }

    Http.Reply createSession(String name, String body) throws IOException {
      Http.Reply reply = send("PUT", "/v1/session/create", body);
      if (reply.status() != 200) {
        return reply;
      }
      String id = reply.json().get("ID").text();
      names.put(name, id);
      return new Http.Reply(200, reply.body().replace(id, name), reply.headers());
    }
  }

  /**
   * Replaces the content of the last case on both servers.
   *
   * @param others the id of {@code $OTHER} on each server
   */
  StoreContent(Peers peers, Case current, List<String> others) throws IOException {
    this.current = current;
    String prefix = "p" + Long.toUnsignedString(current.random().nextLong());
    String session =
        """
        {"Node": "n1", "NodeChecks": ["disk"], "Behavior": "%s", "LockDelay": "%s", "TTL": "%s"}\
        """
            .formatted(
                current.oneOf("release", "delete"),
                current.oneOf("0s", "1m"),
                current.oneOf("", "1h"));
    current.input("$HOLDER is " + session);
    for (Peers.Peer peer : peers.both()) {
      Side side = new Side(peer.http(), peer.equals(peers.consul()));
      side.names.put("$P", prefix);
      Http.Reply stored = side.send("PUT", "/v1/txn", ENTRIES).requireSuccess();
      side.index = stored.json().get("Results").get(0).get("KV").get("ModifyIndex").text();
      side.createSession("$HOLDER", session).requireSuccess();
      side.names.put("$OTHER", others.get(sides.size()));
      side.send("PUT", "/v1/kv/$P/held?acquire=$HOLDER", "1").requireSuccess();
      sides.add(side);
    }
  }

  /** Sends a request to both servers, and compares the answers. */
  Case.Replies exchange(String method, String path, String body) throws IOException {
    Case.Replies replies = send(method, path, body);
    StoreRequests.compare(current, replies);
    return replies;
  }

  private Case.Replies send(String method, String path, String body) throws IOException {
    current.input((method + " " + path + " " + body).strip());
    return new Case.Replies(
        sides.getFirst().send(method, path, body), sides.getLast().send(method, path, body));
  }

  /** Like {@link #exchange}; the id of the session gets this placeholder. */
  Case.Replies createSession(String name, String body) throws IOException {
    current.input("PUT /v1/session/create " + body);
    Case.Replies replies =
        new Case.Replies(
            sides.getFirst().createSession(name, body), sides.getLast().createSession(name, body));
    StoreRequests.compare(current, replies);
    return replies;
  }

  /** Compares a read of what the request has stored, as this part of the request's result. */
  void compareRead(String part, String path) throws IOException {
    Case.Replies replies = send("GET", path, "");
    current.compare(part, content(replies.consul()), content(replies.ours()));
  }

  private static Json content(Http.Reply reply) {
    return reply.status() == 404 ? new Json(List.of()) : reply.requireSuccess().json();
  }

  /** Compares all keys. */
  void compareKeys() throws IOException {
    compareRead("kv", "/v1/kv/?recurse");
  }
}
