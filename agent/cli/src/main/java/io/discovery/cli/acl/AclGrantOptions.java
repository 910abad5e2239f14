package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.NodeIdentity;
import io.discovery.api.model.AclJson.ServiceIdentity;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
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
    body.set("Description", description);
    AclBody.Grants present = body.present();
    body.list(
        "Policies",
        mergePolicies,
        present.policies(),
        AclKind.POLICY.links(client, policyNames, policyIds));
    List<ServiceIdentity> given = services.stream().map(AclGrantOptions::service).toList();
    List<ServiceIdentity> others = new ArrayList<>(present.serviceIdentities());
    given.forEach(each -> others.removeIf(old -> old.serviceName().equals(each.serviceName())));
    body.list("ServiceIdentities", mergeServices, others, given);
    body.list(
        "NodeIdentities",
        mergeNodes,
        present.nodeIdentities(),
        nodes.stream().map(AclGrantOptions::node).toList());
  }

  private static ServiceIdentity service(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length > 2) {
      throw new ApiException(
          "-service-identity " + text + " is invalid; write SERVICE or SERVICE:DC1,DC2.");
    }
    return new ServiceIdentity(
        parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)));
  }

  private static NodeIdentity node(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length != 2) {
      throw new ApiException("-node-identity " + text + " is invalid; write NODE:DATACENTER.");
    }
    return new NodeIdentity(parts[0], parts[1]);
  }
}
