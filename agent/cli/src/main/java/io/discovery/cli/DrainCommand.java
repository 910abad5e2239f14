package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.HttpOptions;
import io.discovery.command.TerminalText;
import io.discovery.localstate.intervention.Intervention;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code drain}: takes traffic from one instance without raising an alarm. */
@Command(
    name = "drain",
    description = {
      "Removes a service instance from DNS and load balancers, or lowers its SRV weight.",
      "Its checks continue, and its definition file is not changed. \"discovery maint\" lists"
          + " drained services.",
      "Exits with 1 if the servers do not show the change."
    })
final class DrainCommand implements Callable<Integer> {
  private static final byte[] EMPTY_BODY = {};

  @Mixin private HttpOptions http;
  @Mixin private InterventionOptions intervention;
  @Spec private CommandSpec spec;

  @Option(
      names = "-service",
      required = true,
      paramLabel = "<id>",
      description = "Id of the service on this node; required.")
  private String service;

  @Option(
      names = "-weight",
      paramLabel = "<number>",
      description =
          "SRV weight while it is drained; the default, 0, removes it."
              + " HAProxy needs multiples of 256.")
  private int weight;

  @Option(
      names = "-disable",
      arity = "0..1",
      fallbackValue = "true",
      description = "Restores the weight of the definition.")
  private boolean disable;

  @Override
  public Integer call() {
    String path = "/v1/agent/service/weight/" + ApiClient.encode(service);
    String wanted =
        disable ? "?enable=false" : "?enable=true&weight=" + weight + intervention.query();
    ApiClient client = http.client();
    client.put(path + wanted, EMPTY_BODY);
    InterventionEffect effect =
        new InterventionEffect(client, new Intervention.Key(Intervention.Kind.WEIGHT, service));
    String pending = effect.awaitCatalog();
    if (!pending.isEmpty()) {
      throw new ApiException(pending);
    }
    String now = disable ? "the one in its definition" : Integer.toString(weight);
    spec.commandLine().getOut().println("The weight of \"" + service + "\" is now " + now);
    PrintWriter err = spec.commandLine().getErr();
    if (disable) {
      effect.remaining().forEach(each -> err.println(TerminalText.of(each)));
    } else if (weight > 0) {
      String why = effect.whyIneffective(weight);
      if (!why.isEmpty()) {
        err.println(why);
      }
    }
    return 0;
  }
}
