package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.HttpOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code event}: sends a user event to all agents. */
@Command(
    name = "event",
    description = {
      "Sends an event to all agents of the datacenter.",
      "An event has a name and an optional short payload. Clients receive it from /v1/event/list of"
          + " any agent, for instance with \"discovery watch\"."
    })
final class EventCommand implements Callable<Integer> {
  @Mixin private HttpOptions http;
  @Spec private CommandSpec spec;

  @Option(
      names = "-name",
      paramLabel = "<name>",
      defaultValue = "",
      description = "Name of the event.")
  private String name;

  @Option(
      names = "-node",
      paramLabel = "<regexp>",
      defaultValue = "",
      description = "Only agents whose node name matches.")
  private String node;

  @Option(
      names = "-service",
      paramLabel = "<regexp>",
      defaultValue = "",
      description = "Only agents with a service whose name matches.")
  private String service;

  @Option(
      names = "-tag",
      paramLabel = "<regexp>",
      defaultValue = "",
      description = "With -service: only if that service has a matching tag.")
  private String tag;

  @Parameters(
      arity = "0..*",
      paramLabel = "[PAYLOAD]",
      hideParamSyntax = true,
      description = "Text to send with the event.")
  private List<String> payload = new ArrayList<>();

  @Override
  public Integer call() {
    if (name.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "Event name must be specified: -name");
    }
    if (payload.size() > 1) {
      throw new ParameterException(
          spec.commandLine(), "Only one payload is allowed; quote it if it contains spaces.");
    }
    String path =
        "/v1/event/fire/"
            + ApiClient.encode(name)
            + "?node="
            + ApiClient.encode(node)
            + "&service="
            + ApiClient.encode(service)
            + "&tag="
            + ApiClient.encode(tag);
    byte[] body = String.join("", payload).getBytes(StandardCharsets.UTF_8);
    String id = Json.text(ApiClient.parse(http.client().put(path, body)), "ID");
    spec.commandLine().getOut().println("Event ID: " + id);
    return 0;
  }
}
