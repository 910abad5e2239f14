package io.discovery.notify;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.AlertCommands;
import io.discovery.catalog.Command;
import io.discovery.catalog.alerts.AlertState;
import io.discovery.catalog.alerts.Contacts;
import io.discovery.catalog.alerts.Incident;
import io.discovery.notify.NotifyJson.Acknowledged;
import io.discovery.notify.NotifyJson.FailureJson;
import io.discovery.notify.NotifyJson.IncidentJson;
import io.discovery.notify.NotifyJson.StatusJson;
import io.discovery.notify.NotifyJson.TestJson;
import io.discovery.notify.core.MessageText;
import io.discovery.notify.core.Phrases;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/notify}: incidents, their acknowledgement, and test messages.
 *
 * @param notifications null on a client agent
 */
record NotifyEndpoints(AgentParts agent, @Nullable Notifications notifications)
    implements Endpoints {

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/notify/", Route.Scope.CLUSTER)
        .get(
            "status",
            Permission.SERVICE_READ,
            this::status,
            "Open incidents and failed notifications.")
        .put("ack/", Permission.OPERATOR_WRITE, this::acknowledge, "Acknowledges an incident.")
        .put("test", Permission.OPERATOR_WRITE, this::test, "Sends a test notification.");
  }

  /** From this server's own state, so that it also answers without a leader. */
  private void status(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    String name = exchange.query().text("name");
    AlertState alerts = agent.state().alerts();
    exchange.json(
        new StatusJson(
            agent.node(),
            notifications != null && notifications.isConfigured(),
            alerts.outbox().size(),
            alerts.incidents().values().stream()
                .filter(each -> name.isEmpty() || each.concerns(name))
                .map(NotifyEndpoints::json)
                .toList(),
            alerts.failures().values().stream()
                .map(it -> new FailureJson(it.contact(), it.text(), Phrases.time(it.sinceMillis())))
                .toList()));
  }

  private static IncidentJson json(Incident of) {
    Incident.Acknowledgement given = of.acknowledgement();
    return new IncidentJson(
        of.id(),
        of.kind().name().toLowerCase(Locale.ROOT),
        of.last().summary(),
        of.last().urgent(),
        Phrases.time(of.sinceMillis()),
        Phrases.time(of.last().timeMillis()),
        of.services(),
        of.kind() == Incident.Kind.SERVICE || of.kind() == Incident.Kind.RISK
            ? List.of()
            : of.members(),
        of.contacts(),
        given == null
            ? null
            : new Acknowledged(given.author(), given.reason(), Phrases.time(given.timeMillis())));
  }

  private void acknowledge(HttpExchange exchange) {
    String name = exchange.tail("Missing name of the service or machine");
    Query query = exchange.query();
    if (query.text("reason").isBlank()) {
      throw HttpProblem.bad(
          "Missing reason: use the parameter \"reason\" to say what is being done about the"
              + " failure");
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
        exchange.submit(agent.catalog(), new AlertCommands.Acknowledge(name, given)),
        applied -> {
          if (!(applied.result() instanceof Command.Result.Done)) {
            throw HttpProblem.notFound(
                ("\"%s\" has no open incident; \"discovery notify\" lists the open incidents; to"
                        + " prevent notifications during planned work, use \"discovery maint\"")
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
        results -> exchange.json(new TestJson(agent.node(), results)));
  }
}
