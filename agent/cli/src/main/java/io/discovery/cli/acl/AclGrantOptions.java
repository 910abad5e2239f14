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
      description = "Description of the token or role.")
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

  @Option(
      names = "-templated-policy",
      paramLabel = "<template>",
      description = "Grants the rules of a template, such as builtin/service.")
  private @Nullable String template;

  @Option(
      names = "-templated-policy-file",
      paramLabel = "<file>",
      description = "Grants the templated policies that are listed in an HCL or JSON file.")
  private @Nullable String templateFile;

  @Option(
      names = "-var",
      paramLabel = "<name:value>",
      description = "A variable of the template, such as name:web.")
  private List<String> variables = new ArrayList<>();

  @Nullable String description() {
    return description;
  }

  /** What the options grant. */
  Grants given(ApiClient client) {
    return given(client, /* variablesAreUsed= */ false);
  }

  /** Like {@link #given(ApiClient)}, for a verb with further options that take the variables. */
  Grants given(ApiClient client, boolean variablesAreUsed) {
    if (!variables.isEmpty() && template == null && !variablesAreUsed) {
      throw new ApiException("-var needs a template; specify the template with -templated-policy.");
    }
    return new Grants(
        AclKind.POLICY.links(client, policyNames, policyIds),
        List.of(),
        services.stream().map(AclGrantOptions::service).toList(),
        nodes.stream().map(AclGrantOptions::node).toList(),
        TemplateArguments.read(template, variables, templateFile));
  }

  List<String> variables() {
    return variables;
  }

  static ServiceIdentity service(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length > 2) {
      throw new ApiException(
          "-service-identity " + text + " is invalid; write SERVICE or SERVICE:DC1,DC2.");
    }
    return new ServiceIdentity(
        parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)));
  }

  static NodeIdentity node(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length != 2) {
      throw new ApiException("-node-identity " + text + " is invalid; write NODE:DATACENTER.");
    }
    return new NodeIdentity(parts[0], parts[1]);
  }
}
