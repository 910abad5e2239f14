package io.discovery.notify;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Contacts;
import io.discovery.catalog.expected.Absence;
import io.discovery.document.text.Phrases;
import io.discovery.notify.NotifyJson.Acknowledged;
import io.discovery.notify.NotifyJson.FailureJson;
import io.discovery.notify.NotifyJson.IncidentJson;
import io.discovery.notify.NotifyJson.SilenceJson;
import io.discovery.notify.NotifyJson.StatusJson;
import io.discovery.notify.NotifyJson.TestJson;
import io.discovery.notify.core.PresentState;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.notify.part.Silence;
import io.discovery.notify.part.Silences;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/notify}: incidents and test messages.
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
            "Open incidents, silences and failed notifications.")
        .put("test", Permission.OPERATOR_WRITE, this::test, "Sends a test notification.");
    new SilenceEndpoints(agent).addTo(routes);
  }

  /** From this server's own state, so that it also answers without a leader. */
  private void status(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    String name = exchange.query().text("name");
    Snapshot state = agent.state();
    AlertState alerts = AlertState.in(state);
    long now = System.currentTimeMillis();
    Silences silences = new Silences(alerts, now);
    Set<Silence.Target> named = targets(state, name);
    exchange.json(
        new StatusJson(
            agent.node(),
            notifications != null && notifications.isConfigured(),
            alerts.outbox().size(),
            alerts.incidents().values().stream()
                .filter(each -> name.isEmpty() || each.concerns(name))
                .map(each -> json(each, alerts, silences, now))
                .toList(),
            alerts.failures().values().stream()
                .map(it -> new FailureJson(it.contact(), it.text(), Phrases.time(it.sinceMillis())))
                .toList(),
            alerts.silences().stream()
                .filter(
                    it -> now < it.untilMillis() && (name.isEmpty() || named.contains(it.target())))
                .map(it -> json(it, now))
                .toList()));
  }

  /** The machine of this name, and the service with its machines. */
  private static Set<Silence.Target> targets(Snapshot state, String name) {
    Set<Silence.Target> targets = new HashSet<>();
    targets.add(new Silence.Target(Silence.Kind.SERVICE, name));
    targets.add(new Silence.Target(Silence.Kind.NODE, name));
    Stream.concat(
            state.registry().instances(name).stream().map(each -> each.node().value()),
            Expectations.absent(state, name).stream().map(Absence::node))
        .forEach(node -> targets.add(new Silence.Target(Silence.Kind.NODE, node.name())));
    return targets;
  }

  private static SilenceJson json(Silence of, long now) {
    return new SilenceJson(
        of.target().kind().label(),
        of.target().name(),
        of.author(),
        of.reason(),
        Phrases.time(of.fromMillis()),
        Phrases.time(of.untilMillis()),
        of.isActive(now));
  }

  private IncidentJson json(Incident of, AlertState alerts, Silences silences, long now) {
    PresentState last = new PresentState(of.last().summary(), of.last().urgent());
    PresentState present =
        notifications == null ? last : notifications.presentStates().getOrDefault(of.id(), last);
    Incident.Acknowledgement given = of.acknowledgement();
    return new IncidentJson(
        of.id(),
        of.kind().name().toLowerCase(Locale.ROOT),
        present.summary(),
        present.urgent(),
        Phrases.time(of.sinceMillis()),
        Phrases.time(of.last().timeMillis()),
        of.services(),
        of.kind() == Incident.Kind.SERVICE || of.kind() == Incident.Kind.RISK
            ? List.of()
            : of.members(),
        of.contacts(),
        given == null || !of.isAcknowledged(now)
            ? null
            : new Acknowledged(
                given.author(),
                given.reason(),
                Phrases.time(given.timeMillis()),
                given.untilMillis() == 0 ? "" : Phrases.time(given.untilMillis())),
        last.summary(),
        alerts.undelivered(of),
        silences.cover(of));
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
