package io.discovery.api;

import io.discovery.catalog.Command;

/** {@code /v1/catalog}, write access: registers services on nodes without an agent. */
final class CatalogRegistrationEndpoints {
  private final CatalogWrites catalog;
  private final RegistrationBody bodies;

  CatalogRegistrationEndpoints(CatalogWrites catalog, String datacenter) {
    this.catalog = catalog;
    this.bodies = new RegistrationBody(datacenter);
  }

  void register(HttpExchange exchange) {
    exchange.body(HttpLimits.BODY, body -> submit(exchange, bodies.register(body)));
  }

  void deregister(HttpExchange exchange) {
    exchange.body(HttpLimits.BODY, body -> submit(exchange, bodies.deregister(body)));
  }

  private void submit(HttpExchange exchange, Command command) {
    exchange.after(
        catalog.submit(exchange, command),
        applied ->
            exchange.answer(
                switch (applied.result()) {
                  case Command.Result.Done done -> ResponseContent.TRUE;
                  case Command.Result.Conflict conflict -> ResponseContent.FALSE;
                  case Command.Result.Refused refused -> throw HttpProblem.bad(refused.why());
                }));
  }
}
