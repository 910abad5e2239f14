package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.catalog.Service;
import io.discovery.catalog.Sha256;
import io.discovery.local.LocalAgent;
import io.discovery.local.LocalViews;
import java.io.IOException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/agent/service/ID}: a service of this agent. A blocking query waits until the service's
 * hash differs from the client's.
 */
final class AgentServiceReadEndpoint {
  private static final String HASH = "X-Consul-Contenthash";

  private final LocalAgent local;

  AgentServiceReadEndpoint(LocalAgent local) {
    this.local = local;
  }

  void one(HttpExchange exchange) throws IOException {
    String id = exchange.tail("Missing service ID");
    String seen = exchange.query().text("hash");
    if (seen.isEmpty()) {
      answer(exchange, id);
      return;
    }
    LocalViews views = local.views();
    new HashBlockingQuery(
            exchange,
            views::await,
            views::forget,
            () -> {
              @Nullable Service service = local.view().services().get(id);
              return service == null || !hash(service).equals(seen);
            },
            () -> answer(exchange, id))
        .begin();
  }

  private void answer(HttpExchange exchange, String id) throws IOException {
    Service service = local.view().services().get(id);
    if (service == null) {
      throw HttpProblem.notFound("unknown service ID: " + id);
    }
    exchange.require(Requirement.read(Resource.SERVICE, service.name()));
    String hash = hash(service);
    exchange.response().putHeader(HASH, hash);
    JsonText out = exchange.json();
    CatalogShapes.openLocalService(out, service).text("ContentHash", hash).end();
    exchange.answer(ResponseContent.json(out));
  }

  private static String hash(Service service) throws IOException {
    JsonText plain = new JsonText(false);
    CatalogShapes.openLocalService(plain, service).end();
    // Consul's hash has 64 bits, too.
    return HexFormat.of().formatHex(Sha256.of(plain.finish()), 0, Long.BYTES);
  }
}
