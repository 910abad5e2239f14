package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.HttpOptions;
import io.discovery.document.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code services deregister}. */
@Command(
    name = "deregister",
    description = {
      "Deregisters the services that files declare, or one service by its id.",
      "Use the agent with which the services were registered."
    })
final class ServicesDeregisterCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Parameters(arity = "0..*", paramLabel = "FILE")
  private List<Path> files = new ArrayList<>();

  @Option(names = "-id", defaultValue = "", description = "The service's id.")
  private String id;

  @Override
  public Integer call() {
    if (files.isEmpty() == id.isEmpty()) {
      throw new ApiException(
          files.isEmpty()
              ? "Service deregistration requires at least one argument or -id."
              : "Service deregistration requires either files or -id, not both.");
    }
    if (files.isEmpty()) {
      deregister(id);
      return 0;
    }
    for (Value service : ServicesCommand.in(files)) {
      String own = Json.text(service, "id");
      deregister(own.isEmpty() ? Json.text(service, "name") : own);
    }
    return 0;
  }

  private void deregister(String service) {
    ApiClient agent = http.client();
    String id = ApiClient.encode(service);
    // Deregistering an unknown service succeeds, so a mistyped id is reported here.
    boolean known = agent.send("GET", "/v1/agent/service/" + id, null).status() != 404;
    agent.put("/v1/agent/service/deregister/" + id, "");
    String result = known ? "Deregistered service: " : "Not registered with this agent: ";
    spec.commandLine().getOut().println(result + service);
  }
}
