package io.discovery.rolling;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.InstanceHealthJson;
import io.discovery.catalog.alerts.MachineService;
import io.discovery.command.ApiClient;
import io.discovery.command.MachineSummary;
import io.discovery.command.StatusText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * What a reboot of a machine would cost now. Reading it changes nothing.
 *
 * @param services for each service, one of its instances there; a healthy one if it has any
 * @param obstacle why the turn would have to wait; empty if it would not
 */
record RebootCost(String node, List<InstanceHealthJson> services, String obstacle) {
  /** The parameter of {@code /v1/rolling/node}, and the key of its obstacle. */
  static final String REBOOT = "reboot";

  static RebootCost read(ApiClient client, String node) {
    // This request is refused if the client would see only some of the instances.
    String obstacle =
        client
            .send("GET", PercentEncoding.target("/v1/rolling/node/{}?" + REBOOT, node))
            .ok()
            .as(RollingJson.NodeJson.class)
            .obstacles()
            .getOrDefault(REBOOT, "");
    Map<String, InstanceHealthJson> services = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    BinaryOperator<InstanceHealthJson> healthier = (a, b) -> a.healthy() ? a : b;
    MachineSummary.instances(client, node).stream()
        .filter(each -> MachineService.of(each.service()).isEmpty())
        .forEach(each -> services.merge(each.service(), each, healthier));
    return new RebootCost(node, List.copyOf(services.values()), obstacle);
  }

  boolean causesOutage() {
    return services.stream().anyMatch(RebootCost::isOutage);
  }

  private static boolean isOutage(InstanceHealthJson of) {
    return of.healthy() && of.healthyElsewhere() == 0;
  }

  void print(PrintWriter out) {
    out.println(
        StatusText.join(
            out,
            "A reboot of " + node + " would cause ",
            causesOutage() ? StatusText.bad("an outage") : StatusText.good("no outage"),
            "."));
    services.forEach(
        each -> out.println(StatusText.join(out, "  " + name(each) + ": ", effect(each))));
  }

  private static String name(InstanceHealthJson of) {
    return of.service().equals("consul") ? "consul (discovery's servers)" : of.service();
  }

  private static Object effect(InstanceHealthJson of) {
    int left = of.healthyElsewhere();
    if (isOutage(of)) {
      return StatusText.bad("down, because no other machine has a healthy instance");
    }
    if (!of.healthy()) {
      return of.answered()
          ? "loses an instance that has failed, which protect_threshold keeps in DNS"
          : "no change, because this machine does not serve it now";
    }
    return left == 1 ? "1 healthy instance remains" : left + " healthy instances remain";
  }
}
