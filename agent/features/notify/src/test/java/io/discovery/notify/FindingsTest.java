package io.discovery.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.json.Json;
import io.discovery.api.model.LastChangeJson;
import io.discovery.api.parts.OwnApi;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.notify.core.Notification;
import io.discovery.notify.core.Notification.Item;
import io.discovery.notify.part.Incident;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the timeline adds to messages. */
class FindingsTest {
  private static Notification failureOn(String node) {
    var last = new Incident.LastMessage("down", false, 0, 1);
    return new Notification(
        new Incident(node, Incident.Kind.SERVICE, List.of(), List.of(), List.of(), 0, last, null),
        Notification.Event.PROBLEM,
        List.of(new Item(node, "web", "web", 0, List.of())),
        List.of());
  }

  /** The first question is answered only if the second does not wait for it. */
  @Test
  void allMessagesAskAtOnceAndAMissingAnswerIsLeftOut() {
    CompletableFuture<ForwardedResponse> first = new CompletableFuture<>();
    CompletableFuture<ForwardedResponse> second = new CompletableFuture<>();
    ResponsePart body = ResponsePart.of(Json.write(new LastChangeJson("", "", "a commit")));
    RequestForwarder api =
        asked -> {
          if (!asked.target().startsWith(LastChangeJson.PATH)) {
            return CompletableFuture.failedFuture(new IllegalStateException("no agent"));
          }
          if (asked.target().endsWith("?node=a&id=web")) {
            return first;
          }
          first.complete(new ForwardedResponse(200, List.of(), body, ""));
          return second;
        };
    Notification a = failureOn("a");
    Notification b = failureOn("b");
    assertEquals(
        Map.of(a.items().getFirst(), List.of("change  a commit"), b.items().getFirst(), List.of()),
        new Findings(new OwnApi(api, "server")).of(List.of(a, b)));
    assertTrue(second.isCancelled());
  }
}
