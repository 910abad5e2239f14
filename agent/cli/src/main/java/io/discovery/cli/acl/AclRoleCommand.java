package io.discovery.cli.acl;

import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acl role}. */
@Command(
    name = "role",
    description = "Manages roles: sets of policies that tokens share.",
    subcommands = {
      AclRoleCommand.Create.class,
      AclRoleCommand.Delete.class,
      AclRoleCommand.ListAll.class,
      AclRoleCommand.Read.class,
      AclRoleCommand.Update.class
    })
final class AclRoleCommand {

  @Command(name = "create", description = "Creates a role.")
  static final class Create extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private AclGrantOptions grants;

    @Option(names = "-name", required = true, description = "Its unique name.")
    private String name;

    @Override
    protected void run() {
      Grants given = grants.given(client());
      if (given.equals(Grants.NONE)) {
        throw new ApiException(
            "A role needs at least one of -policy-name, -policy-id, -service-identity,"
                + " -node-identity or -templated-policy.");
      }
      AclBody body =
          new AclBody().set("Name", name).set("Description", grants.description()).grants(given);
      output.role(body.put(client(), AclKind.ROLE.path()));
    }
  }

  @Command(
      name = "update",
      description = "Adds policies and identities to a role, or changes its name or description.")
  static final class Update extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private AclSelection selection;
    @Mixin private AclGrantOptions grants;
    @Mixin private TemplateUpdateOptions templates;

    @Option(
        names = "-no-merge",
        description =
            "Replaces the whole role: properties that you omit are cleared. An omitted name is"
                + " kept.")
    private boolean noMerge;

    @Override
    protected void run() {
      output.role(selection.update(AclKind.ROLE, client(), !noMerge, this::change));
    }

    private void change(AclBody body) {
      Grants given = grants.given(client(), templates.namesTemplate());
      body.set("Description", grants.description())
          .grants(templates.applyTo(body.present(), grants.variables()).plus(given));
    }
  }

  @Command(name = "read", description = "Prints a role.")
  static final class Read extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private AclSelection selection;

    @Override
    protected void run() {
      output.role(selection.read(AclKind.ROLE, client()));
    }
  }

  @Command(name = "list", description = "Lists the roles.")
  static final class ListAll extends ApiVerb {
    @Mixin private AclOutput output;

    @Override
    protected void run() {
      output.roles(AclKind.ROLE.list(client()));
    }
  }

  @Command(name = "delete", description = "Deletes a role.")
  static final class Delete extends ApiVerb {
    @Mixin private AclSelection selection;

    @Override
    protected void run() {
      AclKind.ROLE.delete(client(), selection.id(AclKind.ROLE, client()), out());
    }
  }
}
