package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.AlertCommands;
import io.discovery.catalog.AlertState;
import io.discovery.catalog.Command;
import io.discovery.catalog.Contacts;
import io.discovery.catalog.Incident;
import io.discovery.notify.Notifications;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.core.Phrases;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code /v1/notify}: incidents, their acknowledgement, and test messages. */
final class NotifyEndpoints {
  private final @Nullable Notifications notifications;
  private final CatalogAccess catalog;
  private final String node;

  private NotifyEndpoints(HttpApi.Dependencies of) {
    notifications = of.notifications();
    catalog = of.catalog();
    node = of.info().identity().nodeName();
  }

  /** The rows of {@link Routes}. */
  static List<Route> table(HttpApi.Dependencies of, RemoteAgentRequests remoteAgents) {
    NotifyEndpoints notify = new NotifyEndpoints(of);
    PuppetRunEndpoint puppet = new PuppetRunEndpoint(of.puppetState(), remoteAgents);
    Route.Scope scope = Route.Scope.CLUSTER;
    Permission write = Permission.OPERATOR_WRITE;
    return List.of(
        Route.call(
            "GET",
            "/v1/agent/puppet",
            Permission.DIAGNOSTICS,
            Route.Scope.ANY_AGENT,
            puppet::lastRun,
            "The last Puppet run."),
        Route.call(
            "GET",
            "/v1/notify/status",
            Permission.SERVICE_READ,
            scope,
            notify::status,
            "Incidents, failed deliveries."),
        Route.call(
            "PUT",
            "/v1/notify/ack/",
            write,
            scope,
            notify::acknowledge,
            "Acknowledges an incident."),
        Route.call("PUT", "/v1/notify/test", write, scope, notify::test, "Sends a test message."));
  }

  /** From this server's own state, so that it also answers without a leader. */
  private void status(HttpExchange exchange) throws IOException {
    exchange.requireWholeRegistry();
    String name = exchange.query().text("name");
    AlertState alerts = catalog.published().snapshot().alerts();
    JsonText out =
        exchange
            .json()
            .object()
            .text("Server", node)
            .flag("Configured", notifications != null && notifications.isConfigured())
            .number("Waiting", alerts.outbox().size())
            .name("Incidents")
            .list();
    for (Incident each : alerts.incidents().values()) {
      if (name.isEmpty() || each.concerns(name)) {
        incident(out, each);
      }
    }
    out.endList().name("Failures").list();
    for (AlertState.Failure each : alerts.failures().values()) {
      out.object()
          .text("Contact", each.contact())
          .text("Text", each.text())
          .text("Since", Phrases.time(each.sinceMillis()))
          .end();
    }
    exchange.answer(ResponseContent.json(out.endList().end()));
  }

  private static void incident(JsonText out, Incident incident) throws IOException {
    out.object()
        .text("ID", incident.id())
        .text("Kind", incident.kind().name().toLowerCase(Locale.ROOT))
        .text("Summary", incident.last().summary())
        .flag("Urgent", incident.last().urgent())
        .text("Since", Phrases.time(incident.sinceMillis()))
        .text("Notified", Phrases.time(incident.last().timeMillis()))
        .texts("Services", incident.services())
        .texts(
            "Machines", incident.kind() == Incident.Kind.SERVICE ? List.of() : incident.members())
        .texts("Contacts", incident.contacts())
        .name("Acknowledged");
    Incident.Acknowledgement given = incident.acknowledgement();
    if (given == null) {
      out.none();
    } else {
      out.object()
          .text("Author", given.author())
          .text("Reason", given.reason())
          .text("Time", Phrases.time(given.timeMillis()))
          .end();
    }
    out.end();
  }

  private void acknowledge(HttpExchange exchange) {
    String name = exchange.tail("Missing name of the service or machine");
    Query query = exchange.query();
    if (query.text("reason").isBlank()) {
      throw HttpProblem.bad("Missing reason: write ?reason= and what is being done");
    }
    String author =
        query.text("author").isBlank()
            ? exchange.request().caller().toString()
            : query.text("author");
    Incident.Acknowledgement given =
        new Incident.Acknowledgement(
            MessageText.line(author),
            MessageText.line(query.text("reason")),
            System.currentTimeMillis());
    exchange.after(
        exchange.submit(catalog, new AlertCommands.Acknowledge(name, given)),
        applied -> {
          if (!(applied.result() instanceof Command.Result.Done)) {
            throw HttpProblem.notFound(
                "\"%s\" has no open incident; discovery notify lists them, and discovery maint prevents one"
                    .formatted(name));
          }
          exchange.answer(ResponseContent.TRUE);
        });
  }

  private void test(HttpExchange exchange) {
    List<String> contacts = exchange.query().all("contact");
    if (notifications == null) {
      throw HttpProblem.notFound("only servers send notifications; send the request to a server");
    }
    if (!contacts.stream().allMatch(each -> each.matches(Contacts.ANY))) {
      throw HttpProblem.bad("Invalid contact: write a mail address or the name of a channel");
    }
    exchange.after(
        notifications.test(contacts),
        results -> {
          JsonText out = exchange.json().object().text("Server", node).name("Results").list();
          for (Notifications.TestResult each : results) {
            out.object()
                .text("Contact", each.contact())
                .text("Failure", each.failure())
                .texts("Dialogue", each.dialogue())
                .end();
          }
          exchange.answer(ResponseContent.json(out.endList().end()));
        });
  }
}
