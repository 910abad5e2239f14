package io.discovery.reservations;

import io.discovery.acl.Reservations;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.acl.Reservation;

/** {@code /v1/reservations}: whom the reservations refuse, or whom a planned one would refuse. */
record ReservationsEndpoint(AgentParts agent) implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("", Route.Scope.CLUSTER)
        .get(
            Survey.PATH,
            Permission.OPERATOR_READ,
            this::answer,
            "Which instances a reservation refuses.");
  }

  private void answer(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    Query query = exchange.query();
    PlannedReservation plan =
        new PlannedReservation(
            new Reservation(query.all("service"), query.has("own-address")),
            new CertificateSelector(
                query.all("certname"), query.all("pp-role"), query.all("pp-auth-role")));
    Reservations rules = query.has("service") ? plan.rules() : Reservations.of(agent.state().acl());
    if (query.has("local")) {
      exchange.json(new Survey(agent).here(rules));
    } else {
      exchange.after(new Survey(agent).everywhere(rules, plan.query()), exchange::json);
    }
  }
}
