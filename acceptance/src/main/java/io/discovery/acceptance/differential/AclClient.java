package io.discovery.acceptance.differential;

import io.discovery.acceptance.Http;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.util.HashMap;
import java.util.Map;

/**
 * Sends requests with a token. Each server generates its own ids, so requests and answers have an
 * alias such as {@code @alpha@} in their place.
 */
final class AclClient {
  private final Map<String, String> consulIds = new HashMap<>();
  private final Map<String, String> ourIds = new HashMap<>();

  /** Sends a request with the management token. */
  Case.Replies manage(Peers peers, String method, String path, String body) throws IOException {
    return send(peers, Peers.MANAGEMENT_TOKEN, method, path, body);
  }

  /** Writes what later cases rely on. Single quotes in the body stand for double ones. */
  Case.Replies store(Peers peers, String method, String path, String body) throws IOException {
    Case.Replies replies = manage(peers, method, path, body.replace('\'', '"'));
    replies.consul().requireSuccess();
    replies.ours().requireSuccess();
    return replies;
  }

  Case.Replies send(Peers peers, String token, String method, String path, String body)
      throws IOException {
    String target = path + (path.contains("?") ? "&" : "?") + "token=" + token;
    Http.Reply consul;
    try {
      consul = send(peers.consul(), consulIds, method, target, body);
    } catch (IOException e) {
      // Go's server closes the connection when a handler panics.
      consul = new Http.Reply(0, "", HttpHeaders.of(Map.of(), (_, _) -> true));
    }
    return new Case.Replies(consul, send(peers.ours(), ourIds, method, target, body));
  }

  private static Http.Reply send(
      Peers.Peer peer, Map<String, String> ids, String method, String path, String body)
      throws IOException {
    return aliased(peer.http().send(method, resolved(path, ids), resolved(body, ids)), ids);
  }

  /**
   * Gives an alias to a generated member of two answers, and returns the answers with it. For a
   * server that has refused, it stands for an id that nothing has.
   */
  Case.Replies alias(String alias, String member, Case.Replies replies) {
    return new Case.Replies(
        alias(alias, member, replies.consul(), consulIds),
        alias(alias, member, replies.ours(), ourIds));
  }

  private static Http.Reply alias(
      String alias, String member, Http.Reply reply, Map<String, String> ids) {
    String id =
        reply.status() == 200
            ? resolved(reply.json().get(member).text(), ids)
            : "99999999-9999-4999-8999-999999999999";
    ids.put(alias, id);
    return aliased(reply, ids);
  }

  /** Forgets aliases, so that they do not hide an id that a later request chooses. */
  void forget(String... aliases) {
    for (String each : aliases) {
      consulIds.remove(each);
      ourIds.remove(each);
    }
  }

  private static String resolved(String text, Map<String, String> ids) {
    String result = text;
    for (Map.Entry<String, String> each : ids.entrySet()) {
      result = result.replace(each.getKey(), each.getValue());
    }
    return result;
  }

  private static Http.Reply aliased(Http.Reply reply, Map<String, String> ids) {
    String body = reply.body();
    for (Map.Entry<String, String> each : ids.entrySet()) {
      body = body.replace(each.getValue(), each.getKey());
    }
    return new Http.Reply(reply.status(), body, reply.headers());
  }
}
