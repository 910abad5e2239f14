package io.discovery.api;

import io.discovery.api.filter.Field;
import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Instance;
import io.discovery.catalog.Node;
import io.discovery.catalog.Service;
import io.discovery.catalog.ServiceAddress;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.Weights;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The types of list elements to which {@code ?filter=} applies. An expression may use the fields of
 * a sample element that has all optional fields.
 */
enum FilterFields {
  NODE,
  SERVICE,
  SERVICE_OF_AGENT,
  INSTANCE,
  INSTANCE_WITH_CHECKS,
  CHECK;

  /** Writes one element. */
  interface Writer {
    void write(JsonText out) throws IOException;
  }

  /**
   * The element type of the list at that pattern; null if the endpoint has no list or no filter.
   */
  static @Nullable FilterFields of(String pattern) {
    return switch (pattern) {
      case "/v1/catalog/nodes" -> NODE;
      case "/v1/catalog/node/", "/v1/catalog/node-services/" -> SERVICE;
      case "/v1/catalog/service/" -> INSTANCE;
      case "/v1/health/service/" -> INSTANCE_WITH_CHECKS;
      case "/v1/health/node/", "/v1/health/checks/", "/v1/health/state/", "/v1/agent/checks" ->
          CHECK;
      case "/v1/agent/services" -> SERVICE_OF_AGENT;
      default -> null;
    };
  }

  /** The fields of an element. */
  Field field() {
    try {
      return Field.of(json(this::sample));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void sample(JsonText out) throws IOException {
    switch (this) {
      case NODE -> CatalogShapes.node(out, "", Sample.NODE);
      case SERVICE -> CatalogShapes.service(out, Sample.SERVICE);
      case SERVICE_OF_AGENT -> CatalogShapes.openLocalService(out, Sample.SERVICE.value()).end();
      case INSTANCE -> CatalogShapes.instance(out, "", Sample.INSTANCE);
      case INSTANCE_WITH_CHECKS -> HealthEndpoints.instance(out, "", Sample.INSTANCE, false);
      case CHECK -> CatalogShapes.check(out, "", Sample.CHECK);
    }
  }

  static byte[] json(Writer element) throws IOException {
    JsonText out = new JsonText(false);
    element.write(out);
    return out.finish();
  }

  private static final class Sample {
    private static final SortedMap<String, String> TEXTS = new TreeMap<>();

    static {
      TEXTS.put("", "");
    }

    static final Versioned<Node> NODE =
        new Versioned<>(new Node("node", "", "", TEXTS, TEXTS), 0, 0);

    static final Versioned<Service> SERVICE = new Versioned<>(service(), 0, 0);

    static final Versioned<Check> CHECK =
        new Versioned<>(
            new Check("check", "", CheckStatus.PASSING, "", "", "", "", List.of(""), "", 0), 0, 0);

    static final Instance INSTANCE = new Instance(NODE, SERVICE, List.of(CHECK));

    private static Service service() {
      SortedMap<String, ServiceAddress> addresses = new TreeMap<>();
      addresses.put("", new ServiceAddress("", 0));
      return new Service(
          "id", "service", List.of(""), "", 0, addresses, TEXTS, new Weights(1, 1), false);
    }
  }
}
