package io.discovery.acceptance.differential;

import io.discovery.acceptance.Http;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.util.Map;

/** Requests that Consul may leave unanswered: Go closes the connection when a handler panics. */
final class StoreRequests {
  private static final Http.Reply NONE =
      new Http.Reply(0, "", HttpHeaders.of(Map.of(), (_, _) -> true));

  private StoreRequests() {}

  static Http.Reply toConsul(Http consul, String method, String path, String body)
      throws IOException {
    try {
      return consul.send(method, path, body);
    } catch (IOException e) {
      consul.get("/v1/status/leader").requireSuccess();
      return NONE;
    }
  }

  /**
   * Like {@link Case#compare(Case.Replies)}; a missing answer has the status {@code none}. The text
   * of a refusal becomes a trait, because it names the cause more exactly than the input does.
   */
  static void compare(Case current, Case.Replies replies) {
    if (replies.consul().status() != 200) {
      current.trait("Consul says " + replies.consul().body());
    }
    if (replies.ours().status() != 200) {
      current.trait("discovery says " + replies.ours().body());
    }
    if (replies.consul().status() == NONE.status()) {
      current.compare("status", "none", String.valueOf(replies.ours().status()));
    } else {
      current.compare(replies);
    }
  }
}
