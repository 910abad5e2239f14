package io.discovery.api.model;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.intervention.Intervention;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The critical check that a drained instance has in answers that list it with its checks. Load
 * balancers such as Traefik ask without {@code ?passing}, ignore the weights, and judge the checks.
 *
 * <p>The check is not stored, so lists of checks, sessions and notifications do not see it. It has
 * the id of Consul's maintenance, which Consul's clients report as "maintenance" and not as a
 * failure.
 */
public final class DrainCheck {
  /** Tells it from a real maintenance. */
  private static final String TYPE = "drain";

  private DrainCheck() {}

  /** The checks of an instance in the catalog; the added one has the indexes of the drain. */
  static List<Versioned<Check>> addedToStored(Service service, List<Versioned<Check>> checks) {
    return added(
        service,
        checks,
        Versioned::value,
        (drain, check) -> new Versioned<>(check, drain.createIndex(), drain.modifyIndex()));
  }

  /** The checks of a service of this agent. */
  public static List<Check> addedToLocal(Service service, List<Check> checks) {
    return added(service, checks, each -> each, (_, check) -> check);
  }

  private static <T> List<T> added(
      Service service, List<T> checks, Function<T, Check> checkOf, BiFunction<T, Check, T> like) {
    if (service.weights().passing() > 0) {
      return checks;
    }
    String id = new Intervention.Key(Intervention.Kind.MAINTENANCE, service.id()).checkId();
    if (checks.stream().anyMatch(each -> checkOf.apply(each).id().equals(id))) {
      return checks;
    }
    for (int i = 0; i < checks.size(); i++) {
      Check drain = checkOf.apply(checks.get(i));
      if (InstanceSelection.drains(drain, service)) {
        List<T> all = new ArrayList<>(checks);
        all.add(i, like.apply(checks.get(i), critical(id, drain)));
        return all;
      }
    }
    return checks;
  }

  private static Check critical(String id, Check drain) {
    return new Check(
        id,
        "Service Drain",
        CheckStatus.CRITICAL,
        drain.notes(),
        drain.output(),
        drain.serviceId(),
        drain.serviceName(),
        drain.serviceTags(),
        TYPE,
        Check.NO_DEFINITION);
  }
}
