package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.Certificates;
import io.discovery.api.model.AclJson.Link;
import io.discovery.api.model.AclJson.NodeIdentity;
import io.discovery.api.model.AclJson.PolicyJson;
import io.discovery.api.model.AclJson.RoleJson;
import io.discovery.api.model.AclJson.ServiceIdentity;
import io.discovery.api.model.AclJson.TemplateJson;
import io.discovery.api.model.AclJson.TemplatedPolicy;
import io.discovery.api.model.AclJson.TokenJson;
import io.discovery.command.FormatOption;
import io.discovery.command.Response;
import io.discovery.command.TerminalText;
import io.discovery.document.shell.ShellWords;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Option;
import tools.jackson.core.type.TypeReference;

/** Prints tokens, policies and roles in Consul's layout, which scripts parse. */
final class AclOutput extends FormatOption {
  private static final int LABEL_WIDTH = 14;
  private static final int TOKEN_LABEL_WIDTH = 18;
  private static final int TEMPLATE_LABEL_WIDTH = 17;
  private static final String INDENT = "   ";

  @Option(names = "-meta", description = "Also prints the hash and the Raft indexes.")
  private boolean meta;

  private int width = LABEL_WIDTH;
  private String indent = "";

  /** Checked before the request: the secret of a new token cannot be printed a second time. */
  @Override
  protected void parsedUnknown(String name) {
    throw usageError("-format " + name + " is unknown; write \"pretty\" or \"json\".");
  }

  void token(Response token) {
    print(token, () -> fields(token.as(TokenJson.class)));
  }

  void tokens(Response list) {
    print(list, () -> list.list(TokenJson.class).forEach(this::fields));
  }

  void policy(Response response) {
    print(
        response,
        () -> {
          PolicyJson policy = response.as(PolicyJson.class);
          fields(policy, /* listed= */ false);
          line("Rules:");
          line(policy.rules().orElse("").replace("\r\n", "\n"));
        });
  }

  void policies(Response list) {
    named(list, () -> list.list(PolicyJson.class).forEach(each -> fields(each, true)));
  }

  void role(Response role) {
    named(role, () -> fields(role.as(RoleJson.class), /* listed= */ false));
  }

  void roles(Response list) {
    named(list, () -> list.list(RoleJson.class).forEach(each -> fields(each, true)));
  }

  void templates(Response list) {
    print(
        list,
        () ->
            list.as(new TypeReference<Map<String, TemplateJson>>() {})
                .keySet()
                .forEach(this::line));
  }

  void template(Response response) {
    print(response, () -> fields(response.as(TemplateJson.class)));
  }

  /** Prints policies or roles, and an empty line after the last one. */
  private void named(Response response, Runnable pretty) {
    print(response, pretty);
    indent = "";
    if (!isJson()) {
      line("");
    }
  }

  private void fields(TokenJson token) {
    width = TOKEN_LABEL_WIDTH;
    field("AccessorID", token.accessorId());
    optional("SecretID", token.secretId());
    field("Description", token.description());
    field("Local", token.local());
    time("Create Time", token.createTime());
    time("Expiration Time", token.expirationTime());
    if (token.secretId().isEmpty()) {
      field("Legacy", false);
    }
    meta(token.hash(), token.createIndex(), token.modifyIndex());
    if (!token.resolvedByAgent().isEmpty()) {
      new ExpandedToken(token, this::line).print();
      return;
    }
    links("Policies", token.policies());
    links("Roles", token.roles());
    identities(token.serviceIdentities(), token.nodeIdentities());
    templated(token.templatedPolicies());
    line("");
  }

  private void fields(PolicyJson policy, boolean listed) {
    heading(policy.id(), policy.name(), policy.description(), listed);
    field("Datacenters", String.join(", ", policy.datacenters().orElse(List.of())));
    optional("File", policy.file());
    Certificates of = policy.certificates();
    if (of != null) {
      optional("Certnames", String.join(", ", of.certnames()));
      optional("PPRoles", String.join(", ", of.ppRoles()));
      optional("PPAuthRoles", String.join(", ", of.ppAuthRoles()));
    }
    meta(policy.hash(), policy.createIndex(), policy.modifyIndex());
  }

  private void fields(RoleJson role, boolean listed) {
    heading(role.id(), role.name(), role.description(), listed);
    meta(role.hash(), role.createIndex(), role.modifyIndex());
    links("Policies", role.policies());
    identities(role.serviceIdentities(), role.nodeIdentities());
    templated(role.templatedPolicies());
  }

  private void fields(TemplateJson template) {
    boolean named = !template.schema().isEmpty();
    width = TEMPLATE_LABEL_WIDTH;
    field("Name", template.templateName());
    field("Description", template.description());
    line("Input variables:" + (named ? "\n\tName: String - Required" : " None"));
    line("Example usage:");
    line(
        "\t"
            + ShellWords.of(
                "discovery", "acl", "token", "create", "-templated-policy", template.templateName())
            + (named ? " -var name:web" : ""));
    if (meta) {
      line((named ? "Schema:\n" + template.schema() + "\n\n" : "") + "Raw Template:");
      line(template.template());
    }
  }

  /** In a list, the fields are indented below the name. */
  private void heading(String id, String name, String description, boolean listed) {
    if (listed) {
      indent = "";
      line(name + ":");
      indent = INDENT;
    }
    field("ID", id);
    optional("Name", listed ? "" : name);
    field("Description", description);
  }

  private void meta(String hash, long createIndex, long modifyIndex) {
    if (meta) {
      field("Hash", HexFormat.of().formatHex(Base64.getDecoder().decode(hash)));
      field("Create Index", createIndex);
      field("Modify Index", modifyIndex);
    }
  }

  private void links(String heading, List<Link> links) {
    section(heading, links, each -> each.id() + " - " + each.name());
  }

  private void identities(List<ServiceIdentity> services, List<NodeIdentity> nodes) {
    section("Service Identities", services, AclOutput::describe);
    section("Node Identities", nodes, AclOutput::describe);
  }

  private void templated(List<TemplatedPolicy> policies) {
    String below = "\n" + indent + INDENT + INDENT;
    section(
        "Templated Policies",
        policies,
        each -> each.templateName() + below + String.join(below, describe(each)));
  }

  static String describe(ServiceIdentity identity) {
    return "%s (Datacenters: %s)".formatted(identity.serviceName(), scope(identity.datacenters()));
  }

  static String describe(NodeIdentity identity) {
    return "%s (Datacenter: %s)".formatted(identity.nodeName(), identity.datacenter());
  }

  /** The lines below the name of the template. */
  static List<String> describe(TemplatedPolicy policy) {
    String scope = "Datacenters: " + scope(policy.datacenters());
    return policy.variable().isEmpty()
        ? List.of(scope)
        : List.of("Name: " + policy.variable(), scope);
  }

  static String scope(List<String> datacenters) {
    return datacenters.isEmpty() ? "all" : String.join(", ", datacenters);
  }

  private <T> void section(String heading, List<T> items, Function<T, String> format) {
    if (!items.isEmpty()) {
      line(heading + ":");
      items.forEach(each -> line(INDENT + format.apply(each)));
    }
  }

  /** Prints a time as Go does. */
  private void time(String label, String rfc3339) {
    if (!rfc3339.isEmpty()) {
      OffsetDateTime utc = OffsetDateTime.parse(rfc3339).withOffsetSameInstant(ZoneOffset.UTC);
      field(
          label,
          DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(utc).replace('T', ' ') + " +0000 UTC");
    }
  }

  private void optional(String label, String text) {
    if (!text.isEmpty()) {
      field(label, text);
    }
  }

  private void field(String label, Object text) {
    line(label + ":" + " ".repeat(Math.max(1, width - label.length() - 1)) + text);
  }

  private void line(String text) {
    out().println(indent + TerminalText.of(text));
  }
}
