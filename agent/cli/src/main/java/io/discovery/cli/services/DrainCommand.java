package io.discovery.cli.services;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.InstanceIds;
import io.discovery.localstate.intervention.Intervention;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code drain}: takes traffic from one instance without raising an alarm. */
@Command(
    name = "drain",
    description = {
      "Removes a service instance from DNS and load balancers, or lowers its SRV weight.",
      "Its checks continue, and its definition file is not changed. \"discovery maint\" lists"
          + " drained services.",
      "Exits with 1 if the change has not reached the servers."
    })
public final class DrainCommand extends ApiVerb {

  @Mixin private InterventionOptions intervention;

  @Option(
      names = "-service",
      required = true,
      paramLabel = "<name>",
      description = "Name of the service, or id of its instance on the node.")
  private String service;

  @Option(
      names = "-weight",
      paramLabel = "<number>",
      description =
          "SRV weight during the drain. The default is 0, which removes the instance from DNS. If"
              + " HAProxy reads the SRV records, use a multiple of 256.")
  private int weight;

  @Option(
      names = "-disable",
      description = "Ends the drain and restores the weight from the service's definition.")
  private boolean disable;

  @Option(
      names = "-node",
      paramLabel = "<name>",
      description = "Node of the instance; may be an external node. Default: this node.")
  private String node = "";

  @Override
  protected void run() {
    service = InstanceIds.one(client(), node, service);
    String path = "/v1/agent/service/weight/" + PercentEncoding.encode(service);
    String wanted =
        disable ? "enable=false" : "enable=true&weight=" + weight + intervention.query();
    if (!disable && weight == 0) {
      LastInstances.warnings(client(), node, service).forEach(this::warn);
    }
    String now = disable ? "back to the value in its definition" : Integer.toString(weight);
    if (!node.isEmpty()) {
      client()
          .put(
              PercentEncoding.target("/v1/operator/weight/{}?service={}&", node, service) + wanted);
      println("The weight of \"" + service + "\" on " + node + " is now " + now);
      return;
    }
    client().put(path + "?" + wanted);
    InterventionEffect effect =
        new InterventionEffect(client(), new Intervention.Key(Intervention.Kind.WEIGHT, service));
    String pending = effect.awaitCatalog();
    if (!pending.isEmpty()) {
      throw new ApiException(pending);
    }
    println("The weight of \"" + service + "\" is now " + now);
    if (disable) {
      effect.remaining().forEach(this::warn);
    } else if (weight > 0) {
      String why = effect.whyIneffective(weight);
      if (!why.isEmpty()) {
        err().println(why);
      }
    }
  }
}
