package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.Link;
import io.discovery.api.model.AclJson.NodeIdentity;
import io.discovery.api.model.AclJson.PolicyJson;
import io.discovery.api.model.AclJson.RoleJson;
import io.discovery.api.model.AclJson.ServiceIdentity;
import io.discovery.api.model.AclJson.TemplatedPolicy;
import io.discovery.api.model.AclJson.TokenJson;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclTemplate;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Prints everything that gives a token its permissions, in Consul's layout. Used once. */
final class ExpandedToken {
  private final TokenJson token;
  private final Consumer<String> out;
  private String indent = "";

  ExpandedToken(TokenJson token, Consumer<String> out) {
    this.token = token;
    this.out = out;
  }

  void print() {
    grants(
        token.policies(),
        token.serviceIdentities(),
        token.nodeIdentities(),
        token.templatedPolicies());
    section(
        "Roles",
        linked(token.roles(), token.expandedRoles().orElse(List.of()), RoleJson::id),
        this::role);
    line("=== End of Authorizer Layer 0: Token ===");
    line("=== Start of Authorizer Layer 2: Agent Configuration Defaults (Inherited) ===");
    line("Resolved By Agent: \"" + token.resolvedByAgent() + "\"");
    line("");
    line("Default Policy: " + token.agentACLDefaultPolicy());
    line("Down Policy: " + token.agentACLDownPolicy());
  }

  private void grants(
      List<Link> policies,
      List<ServiceIdentity> services,
      List<NodeIdentity> nodes,
      List<TemplatedPolicy> templates) {
    List<PolicyJson> all = token.expandedPolicies().orElse(List.of());
    section("Policies", linked(policies, all, PolicyJson::id), this::policy);
    section(
        "Service Identities",
        services,
        each -> identity(AclOutput.describe(each), AclTemplate.SERVICE.rules(each.serviceName())));
    section(
        "Node Identities",
        nodes,
        each -> identity(AclOutput.describe(each), AclTemplate.NODE.rules(each.nodeName())));
    section("Templated Policies", templates, this::templated);
  }

  private static <T> List<T> linked(List<Link> links, List<T> all, Function<T, String> id) {
    return links.stream()
        .flatMap(link -> all.stream().filter(each -> id.apply(each).equals(link.id())))
        .toList();
  }

  private void role(RoleJson role) {
    block(
        "Role Name: " + role.name(),
        () -> {
          line("ID: " + role.id());
          line("Description: " + role.description());
          grants(
              role.policies(),
              role.serviceIdentities(),
              role.nodeIdentities(),
              role.templatedPolicies());
        });
  }

  private void policy(PolicyJson policy) {
    block(
        "Policy Name: " + policy.name(),
        () -> {
          line("ID: " + policy.id());
          line("Description: " + policy.description());
          policy.datacenters().ifPresent(each -> line("Datacenters: " + AclOutput.scope(each)));
          rules(policy.rules().orElse(""));
        });
  }

  private void identity(String description, List<AclRule> rules) {
    block("Name: " + description, () -> rules(AclRule.text(rules)));
  }

  private void templated(TemplatedPolicy policy) {
    block(
        policy.templateName(),
        () -> {
          AclOutput.describe(policy).forEach(this::line);
          AclTemplate.named(policy.templateName())
              .ifPresent(template -> rules(AclRule.text(template.rules(policy.variable()))));
        });
  }

  private void rules(String text) {
    block("Rules:", () -> text.lines().forEach(this::line));
    out.accept("");
  }

  private <T> void section(String heading, List<T> items, Consumer<T> item) {
    if (!items.isEmpty()) {
      block(heading + ":", () -> items.forEach(item));
    }
  }

  private void block(String heading, Runnable content) {
    line(heading);
    indent += "\t";
    content.run();
    indent = indent.substring(1);
  }

  private void line(String text) {
    out.accept(indent + text);
  }
}
