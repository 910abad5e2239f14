package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.Link;
import io.discovery.api.model.AclJson.TokenJson;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acl token}. */
@Command(
    name = "token",
    description = "Manages tokens.",
    subcommands = {
      AclTokenCommand.Clone.class,
      AclTokenCommand.Create.class,
      AclTokenCommand.Delete.class,
      AclTokenCommand.ListAll.class,
      AclTokenCommand.Read.class,
      AclTokenCommand.Update.class
    })
final class AclTokenCommand {
  /** The option that selects a token. */
  static final class Accessor {
    @Option(
        names = {"-id", "-accessor-id"},
        description = "The token's AccessorID, a unique prefix of it, or \"anonymous\".")
    private String id = "";

    String id(ApiClient client) {
      return AclKind.TOKEN.id(client, id);
    }
  }

  /** Options for the roles of a token. */
  static final class RoleLinks {
    @Option(
        names = "-role-name",
        paramLabel = "<name>",
        description = "Links a role. May be repeated.")
    private List<String> names = new ArrayList<>();

    @Option(names = "-role-id", paramLabel = "<id>", description = "Links a role. May be repeated.")
    private List<String> ids = new ArrayList<>();

    List<Link> links(ApiClient client) {
      return AclKind.ROLE.links(client, names, ids);
    }
  }

  /** Options that add to what a token has. Each may be repeated. */
  static final class Additions {
    @Option(names = "-append-policy-name", paramLabel = "<name>", description = "Adds a policy.")
    private List<String> policyNames = new ArrayList<>();

    @Option(names = "-append-policy-id", paramLabel = "<id>", description = "Adds a policy.")
    private List<String> policyIds = new ArrayList<>();

    @Option(names = "-append-role-name", paramLabel = "<name>", description = "Adds a role.")
    private List<String> roleNames = new ArrayList<>();

    @Option(names = "-append-role-id", paramLabel = "<id>", description = "Adds a role.")
    private List<String> roleIds = new ArrayList<>();

    @Option(
        names = "-append-service-identity",
        paramLabel = "<service[:dc,...]>",
        description = "Adds a service identity.")
    private List<String> services = new ArrayList<>();

    @Option(
        names = "-append-node-identity",
        paramLabel = "<node:dc>",
        description = "Adds a node identity.")
    private List<String> nodes = new ArrayList<>();

    Grants given(ApiClient client) {
      return new Grants(
          AclKind.POLICY.links(client, policyNames, policyIds),
          AclKind.ROLE.links(client, roleNames, roleIds),
          services.stream().map(AclGrantOptions::service).toList(),
          nodes.stream().map(AclGrantOptions::node).toList(),
          List.of());
    }
  }

  @Command(
      name = "create",
      description = "Creates a token. Save its secret: the servers keep only a hash.")
  static final class Create extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private AclGrantOptions grants;
    @Mixin private RoleLinks roles;

    @Option(
        names = "-accessor",
        paramLabel = "<uuid>",
        description = "The token's AccessorID; random by default.")
    private @Nullable String accessor;

    @Option(
        names = "-secret",
        paramLabel = "<uuid>",
        description = "The token's SecretID; random by default.")
    private @Nullable String secret;

    @Option(
        names = "-expires-ttl",
        paramLabel = "<duration>",
        description = "How long the token is valid; unlimited by default.")
    private @Nullable String ttl;

    @Option(names = "-local", description = "Marks the token as local to this datacenter.")
    private boolean local;

    @Override
    protected void run() {
      Grants given = grants.given(client()).withRoles(roles.links(client()));
      if (given.equals(Grants.NONE)) {
        throw new ApiException(
            "A token needs at least one of -policy-name, -policy-id, -role-name, -role-id,"
                + " -service-identity, -node-identity or -templated-policy.");
      }
      AclBody body =
          new AclBody()
              .set("AccessorID", accessor)
              .set("SecretID", secret)
              .set("ExpirationTTL", ttl == null ? null : Arguments.duration("-expires-ttl", ttl))
              .set("Local", local)
              .set("Description", grants.description())
              .grants(given);
      output.token(body.put(client(), AclKind.TOKEN.path()));
    }
  }

  @Command(
      name = "update",
      description =
          "Replaces the policies, roles and identities of a token. To keep the existing"
              + " ones, use the -merge-* or -append-* options.")
  static final class Update extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private Accessor accessor;
    @Mixin private AclGrantOptions grants;
    @Mixin private RoleLinks roles;
    @Mixin private Additions additions;
    @Mixin private TemplateUpdateOptions templates;

    @Option(names = "-merge-policies", description = "Keeps the token's current policies.")
    private boolean mergePolicies;

    @Option(names = "-merge-roles", description = "Keeps the token's current roles.")
    private boolean mergeRoles;

    @Option(
        names = "-merge-service-identities",
        description = "Keeps the token's current service identities.")
    private boolean mergeServices;

    @Option(
        names = "-merge-node-identities",
        description = "Keeps the token's current node identities.")
    private boolean mergeNodes;

    @Override
    protected void run() {
      String id = accessor.id(client());
      AclBody body = AclBody.copyOf(AclKind.TOKEN.read(client(), id));
      Grants given =
          grants.given(client(), templates.namesTemplate()).withRoles(roles.links(client()));
      Grants added = additions.given(client());
      // The options of Consul 1.8 remove what they do not name; the later ones leave it alone.
      boolean keeps =
          !added.equals(Grants.NONE) || templates.isGiven() || !given.templatedPolicies().isEmpty();
      Grants old = body.present();
      Grants kept =
          new Grants(
              kept(old.policies(), given.policies(), mergePolicies, keeps),
              kept(old.roles(), given.roles(), mergeRoles, keeps),
              kept(old.serviceIdentities(), given.serviceIdentities(), mergeServices, keeps),
              kept(old.nodeIdentities(), given.nodeIdentities(), mergeNodes, keeps),
              given.templatedPolicies().isEmpty() ? old.templatedPolicies() : List.of());
      body.set("Description", grants.description())
          .grants(templates.applyTo(kept, grants.variables()).plus(given).plus(added));
      output.token(body.put(client(), AclKind.TOKEN.path(id)));
    }

    private static <T> List<T> kept(List<T> old, List<T> given, boolean merge, boolean keeps) {
      return merge || (keeps && given.isEmpty()) ? old : List.of();
    }
  }

  @Command(
      name = "clone",
      description =
          "Creates a token with the same permissions and expiration time as an existing"
              + " token.")
  static final class Clone extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private Accessor accessor;

    @Option(
        names = "-description",
        paramLabel = "<text>",
        description = "Description of the new token.")
    private @Nullable String description;

    @Override
    protected void run() {
      String path = AclKind.TOKEN.path(accessor.id(client())) + "/clone";
      output.token(new AclBody().set("Description", description).put(client(), path));
    }
  }

  @Command(name = "read", description = "Prints a token.")
  static final class Read extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private Accessor accessor;

    @Option(names = "-self", description = "Prints the token that this command uses.")
    private boolean self;

    @Option(
        names = "-expanded",
        description = "Also prints the rules of the token's policies, roles and identities.")
    private boolean expanded;

    @Override
    protected void run() {
      String id = self ? "self" : accessor.id(client());
      if (!expanded) {
        output.token(AclKind.TOKEN.read(client(), id));
        return;
      }
      String full = self ? AclKind.TOKEN.read(client(), id).as(TokenJson.class).accessorId() : id;
      output.token(AclKind.TOKEN.readExpanded(client(), full));
    }
  }

  @Command(name = "list", description = "Lists the tokens without their secrets.")
  static final class ListAll extends ApiVerb {
    @Mixin private AclOutput output;

    @Override
    protected void run() {
      output.tokens(AclKind.TOKEN.list(client()));
    }
  }

  @Command(name = "delete", description = "Deletes a token, which ends its access.")
  static final class Delete extends ApiVerb {
    @Mixin private Accessor accessor;

    @Override
    protected void run() {
      AclKind.TOKEN.delete(client(), accessor.id(client()), out());
    }
  }
}
