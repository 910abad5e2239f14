package io.discovery.cli.members;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.AgentJson.EventJson;
import io.discovery.command.ApiVerb;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code event}: sends a user event to all agents. */
@Command(
    name = "event",
    description = {
      "Sends an event to all agents of the datacenter.",
      "An event has a name and an optional short payload. Clients receive it from /v1/event/list of"
          + " any agent, for instance with \"discovery watch\"."
    })
public final class EventCommand extends ApiVerb {

  @Option(names = "-name", paramLabel = "<name>", description = "Name of the event.")
  private String name = "";

  @Option(
      names = "-node",
      paramLabel = "<regexp>",
      description = "Only agents whose node name matches.")
  private String node = "";

  @Option(
      names = "-service",
      paramLabel = "<regexp>",
      description = "Delivers the event only to agents that have a service with a matching name.")
  private String service = "";

  @Option(
      names = "-tag",
      paramLabel = "<regexp>",
      description = "With -service: the service must also have a matching tag.")
  private String tag = "";

  @Parameters(
      arity = "0..*",
      paramLabel = "[PAYLOAD]",
      hideParamSyntax = true,
      description = "Text to send with the event.")
  private List<String> payload = new ArrayList<>();

  @Override
  protected void run() {
    if (name.isEmpty()) {
      throw usageError("Event name must be specified: -name");
    }
    if (payload.size() > 1) {
      throw usageError("Only one payload is allowed; quote it if it contains spaces.");
    }
    String path =
        PercentEncoding.target(
            "/v1/event/fire/{}?node={}&service={}&tag={}", name, node, service, tag);
    println("Event ID: " + client().put(path, String.join("", payload)).as(EventJson.class).id());
  }
}
