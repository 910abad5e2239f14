package io.discovery.catalog.acl;

import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.values.FoldedNames;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The built-in templates of policies, with the rules that they have in Consul. The names of the
 * constants are stored in the log, so another template needs a feature level.
 */
public enum AclTemplate {
  API_GATEWAY("Registers the named gateway, and discovers all services and nodes."),
  DNS("Reads what DNS answers: all nodes, services and prepared queries."),
  NODE("Registers the named node, and discovers all services."),
  NOMAD_CLIENT("Registers any service, and reads all agents, nodes and keys."),
  NOMAD_SERVER("Registers any service, reads all agents and nodes, and manages ACLs."),
  SERVICE("Registers the named service, and discovers all services and nodes.");

  private final String description;

  AclTemplate(String description) {
    this.description = description;
  }

  /** The template with this {@link #templateName}. */
  public static Optional<AclTemplate> named(String templateName) {
    return Arrays.stream(values())
        .filter(each -> each.templateName().equals(templateName))
        .findAny();
  }

  /** The name in the API, such as {@code builtin/nomad-client}. */
  public String templateName() {
    return AclPolicy.BUILT_IN_PREFIX + FoldedNames.fold(name()).replace('_', '-');
  }

  public String description() {
    return description;
  }

  /** Whether the rules depend on the variable {@code name}. */
  public boolean needsName() {
    return this == API_GATEWAY || this == NODE || this == SERVICE;
  }

  /** The rules for a value of the variable. It is never parsed, so it cannot add a rule. */
  public List<AclRule> rules(String name) {
    return switch (this) {
      case API_GATEWAY ->
          List.of(readAll(Resource.NODE), readAll(Resource.SERVICE), write(Resource.SERVICE, name));
      case DNS ->
          List.of(readAll(Resource.NODE), readAll(Resource.SERVICE), readAll(Resource.QUERY));
      case NODE -> List.of(write(Resource.NODE, name), readAll(Resource.SERVICE));
      case NOMAD_CLIENT ->
          List.of(
              readAll(Resource.AGENT),
              readAll(Resource.NODE),
              writeAll(Resource.SERVICE),
              readAll(Resource.KEY));
      case NOMAD_SERVER ->
          List.of(
              writeAll(Resource.ACL),
              readAll(Resource.AGENT),
              readAll(Resource.NODE),
              writeAll(Resource.SERVICE));
      case SERVICE ->
          List.of(
              write(Resource.SERVICE, name),
              write(Resource.SERVICE, name + "-sidecar-proxy"),
              readAll(Resource.SERVICE),
              readAll(Resource.NODE));
    };
  }

  private static AclRule write(Resource resource, String name) {
    return new AclRule(resource, name, false, Level.WRITE);
  }

  private static AclRule readAll(Resource resource) {
    return new AclRule(resource, "", true, Level.READ);
  }

  private static AclRule writeAll(Resource resource) {
    return new AclRule(resource, "", true, Level.WRITE);
  }
}
