package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.document.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code services deregister}. */
@Command(
    name = "deregister",
    description = {
      "Deregisters the services that files declare, or one service by its id.",
      "Use the agent with which the services were registered."
    })
final class ServicesDeregisterCommand extends ApiVerb {

  @Parameters(arity = "0..*", paramLabel = "FILE")
  private List<Path> files = new ArrayList<>();

  @Option(names = "-id", description = "The service's id.")
  private String id = "";

  @Override
  protected void run() {
    if (files.isEmpty() == id.isEmpty()) {
      throw new ApiException(
          files.isEmpty()
              ? "Service deregistration requires at least one argument or -id."
              : "Service deregistration requires either files or -id, not both.");
    }
    if (files.isEmpty()) {
      deregister(id);
      return;
    }
    for (Value service : ServicesCommand.in(files)) {
      String own = Json.text(service, "id");
      deregister(own.isEmpty() ? Json.text(service, "name") : own);
    }
  }

  private void deregister(String service) {
    ApiClient agent = client();
    String id = ApiClient.encode(service);
    // Deregistering an unknown service succeeds, so a mistyped id is reported here.
    boolean known = agent.send("GET", "/v1/agent/service/" + id).status() != 404;
    agent.put("/v1/agent/service/deregister/" + id);
    String result = known ? "Deregistered service: " : "Not registered with this agent: ";
    out().println(result + service);
  }
}
