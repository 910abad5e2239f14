package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.Link;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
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
        description = "Its AccessorID, a unique prefix of it, or anonymous.")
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
        description = "Its AccessorID, default a random one.")
    private @Nullable String accessor;

    @Option(
        names = "-secret",
        paramLabel = "<uuid>",
        description = "Its SecretID, default a random one.")
    private @Nullable String secret;

    @Option(
        names = "-expires-ttl",
        paramLabel = "<duration>",
        description = "How long it is valid, default without limit.")
    private @Nullable String ttl;

    @Option(names = "-local", description = "Marks it as local to this datacenter.")
    private boolean local;

    @Override
    protected void run() {
      List<Link> linkedRoles = roles.links(client());
      if (grants.grantsNothing() && linkedRoles.isEmpty()) {
        throw new ApiException(
            "A token needs -policy-name, -policy-id, -role-name, -role-id, -service-identity or"
                + " -node-identity.");
      }
      AclBody body =
          new AclBody()
              .set("AccessorID", accessor)
              .set("SecretID", secret)
              .set("ExpirationTTL", ttl)
              .set("Local", local)
              .set("Roles", linkedRoles);
      grants.addTo(body, client(), /* merge= */ false);

      output.token(body.put(client(), AclKind.TOKEN.path()));
    }
  }

  @Command(
      name = "update",
      description =
          "Replaces the policies, roles and identities of a token; the -merge options keep them.")
  static final class Update extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private Accessor accessor;
    @Mixin private AclGrantOptions grants;
    @Mixin private RoleLinks roles;

    @Option(names = "-merge-policies", description = "Keeps its present policies.")
    private boolean mergePolicies;

    @Option(names = "-merge-roles", description = "Keeps its present roles.")
    private boolean mergeRoles;

    @Option(
        names = "-merge-service-identities",
        description = "Keeps its present service identities.")
    private boolean mergeServices;

    @Option(names = "-merge-node-identities", description = "Keeps its present node identities.")
    private boolean mergeNodes;

    @Override
    protected void run() {
      String id = accessor.id(client());
      AclBody body = AclBody.copyOf(AclKind.TOKEN.read(client(), id));
      grants.addTo(body, client(), mergePolicies, mergeServices, mergeNodes);
      body.list("Roles", mergeRoles, body.present().roles(), roles.links(client()));
      output.token(body.put(client(), AclKind.TOKEN.path(id)));
    }
  }

  @Command(
      name = "clone",
      description = "Creates a token with the same permissions and expiration time.")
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

    @Override
    protected void run() {
      output.token(AclKind.TOKEN.read(client(), self ? "self" : accessor.id(client())));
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
