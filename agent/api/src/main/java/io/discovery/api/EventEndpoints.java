package io.discovery.api;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.gossip.FilterExpression;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.wire.Envelopes;
import io.discovery.serf.Gossip;
import io.discovery.serf.UserEvent;
import io.discovery.serf.UserEvents;
import java.io.IOException;
import java.util.List;

/** {@code /v1/event}: user events, which gossip delivers to all agents. */
final class EventEndpoints {
  private final Gossip gossip;

  EventEndpoints(Gossip gossip) {
    this.gossip = gossip;
  }

  void fire(HttpExchange exchange) {
    String name = exchange.tail("Missing name");
    exchange.require(Requirement.write(Resource.EVENT, name));
    Query query = exchange.query();
    String service = filter(query, "service");
    String tag = filter(query, "tag");
    String node = filter(query, "node");
    if (!tag.isEmpty() && service.isEmpty()) {
      throw HttpProblem.bad("Cannot provide tag filter without service filter");
    }
    exchange.body(
        HttpLimits.BODY,
        payload -> {
          UserEvent event = UserEvent.of(name, payload, node, service, tag);
          if (event.size() > Limits.EVENT_BYTES) {
            throw new HttpProblem(
                413,
                ("event refused: it has %d bytes with its name and filters, and at most %d are"
                     + " allowed; shorten it, or store the payload in the key/value store and send"
                     + " its key")
                    .formatted(event.size(), Limits.EVENT_BYTES));
          }
          exchange.after(
              gossip.fire(event),
              _ -> {
                JsonText out = exchange.json();
                write(out, event);
                exchange.answer(ResponseContent.json(out));
              });
        });
  }

  private static String filter(Query query, String name) {
    String expression = query.text(name);
    try {
      Pattern _ = FilterExpression.compile(expression);
      return expression;
    } catch (PatternSyntaxException e) {
      throw HttpProblem.bad("Invalid " + name + " filter: " + e.getDescription());
    }
  }

  /** Lists recent events; waits for the next event if the client has seen the newest one. */
  void list(HttpExchange exchange) throws IOException {
    Long seen = exchange.query().unsigned("index");
    if (seen == null || seen == 0 || seen != index(recent(exchange))) {
      answer(exchange);
      return;
    }
    UserEvents events = gossip.events();
    new HashBlockingQuery(
            exchange,
            events::await,
            events::forget,
            () -> index(recent(exchange)) != seen,
            () -> answer(exchange))
        .begin();
  }

  private List<UserEvent> recent(HttpExchange exchange) {
    String name = exchange.query().text("name");
    return gossip.events().recent().stream()
        .filter(each -> name.isEmpty() || each.name().equals(name))
        .filter(each -> exchange.shows(Requirement.read(Resource.EVENT, each.name())))
        .toList();
  }

  /** Index of the newest event; never 0, because clients would then poll without a pause. */
  private static long index(List<UserEvent> events) {
    return events.isEmpty() ? 1 : events.getLast().index();
  }

  private void answer(HttpExchange exchange) throws IOException {
    List<UserEvent> recent = recent(exchange);
    exchange.response().putHeader(ResponseWriter.INDEX, Long.toUnsignedString(index(recent)));
    JsonText out = exchange.json().list();
    for (UserEvent each : recent) {
      write(out, each);
    }
    exchange.answer(ResponseContent.json(out.endList()));
  }

  private static void write(JsonText out, UserEvent event) throws IOException {
    out.object()
        .text("ID", event.id())
        .text("Name", event.name())
        .base64("Payload", event.payload())
        .text("NodeFilter", event.node())
        .text("ServiceFilter", event.service())
        .text("TagFilter", event.tag())
        .number("Version", Envelopes.VERSION)
        .number("LTime", event.time())
        .end();
  }
}
