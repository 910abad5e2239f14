package io.discovery.cli.acl;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the description, policies and identities of a token or a role. */
final class AclGrantOptions {
  @Option(
      names = "-description",
      paramLabel = "<text>",
      description = "Description of its purpose.")
  private @Nullable String description;

  @Option(
      names = "-policy-name",
      paramLabel = "<name>",
      description = "Links a policy. May be repeated.")
  private List<String> policyNames = new ArrayList<>();

  @Option(
      names = "-policy-id",
      paramLabel = "<id>",
      description = "Links a policy. May be repeated.")
  private List<String> policyIds = new ArrayList<>();

  @Option(
      names = "-service-identity",
      paramLabel = "<service[:dc,...]>",
      description =
          "Allows registering the named service and discovering all services and nodes. May be"
              + " repeated.")
  private List<String> services = new ArrayList<>();

  @Option(
      names = "-node-identity",
      paramLabel = "<node:dc>",
      description =
          "Allows registering the named node and discovering all services. May be repeated.")
  private List<String> nodes = new ArrayList<>();

  boolean grantsNothing() {
    return policyNames.isEmpty() && policyIds.isEmpty() && services.isEmpty() && nodes.isEmpty();
  }

  void addTo(AclBody body, ApiClient client, boolean merge) {
    addTo(body, client, merge, merge, merge);
  }

  void addTo(
      AclBody body,
      ApiClient client,
      boolean mergePolicies,
      boolean mergeServices,
      boolean mergeNodes) {
    body.text("Description", description);
    body.links("Policies", AclKind.POLICY.links(client, policyNames, policyIds), mergePolicies);
    body.links(
        "ServiceIdentities",
        services.stream().map(AclGrantOptions::service).toList(),
        mergeServices);
    body.links("NodeIdentities", nodes.stream().map(AclGrantOptions::node).toList(), mergeNodes);
  }

  private static Value service(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length > 2) {
      throw new ApiException(
          "-service-identity " + text + " is invalid; write SERVICE or SERVICE:DC1,DC2.");
    }
    return new AclBody()
        .text("ServiceName", parts[0])
        .texts("Datacenters", parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)))
        .value();
  }

  private static Value node(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length != 2) {
      throw new ApiException("-node-identity " + text + " is invalid; write NODE:DATACENTER.");
    }
    return new AclBody().text("NodeName", parts[0]).text("Datacenter", parts[1]).value();
  }
}
