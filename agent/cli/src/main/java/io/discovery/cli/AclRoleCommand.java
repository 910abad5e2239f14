package io.discovery.cli;

import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.HttpOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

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
  static final class Create implements Runnable {
    @Mixin private HttpOptions http;
    @Mixin private AclOutput output;
    @Mixin private AclGrantOptions grants;

    @Option(names = "-name", required = true, description = "Its unique name.")
    private String name;

    @Override
    public void run() {
      ApiClient client = http.client();
      if (grants.grantsNothing()) {
        throw new ApiException(
            "A role needs -policy-name, -policy-id, -service-identity or -node-identity.");
      }
      AclBody body = new AclBody().text("Name", name);
      grants.addTo(body, client, /* merge= */ false);
      output.role(body.put(client, AclKind.ROLE.path()));
    }
  }

  @Command(
      name = "update",
      description = "Adds policies and identities to a role, or changes its name or description.")
  static final class Update implements Runnable {
    @Mixin private HttpOptions http;
    @Mixin private AclOutput output;
    @Mixin private AclSelection selection;
    @Mixin private AclGrantOptions grants;

    @Option(
        names = "-no-merge",
        arity = "0..1",
        fallbackValue = "true",
        description = "Removes everything that is not given, except the name.")
    private boolean noMerge;

    @Override
    public void run() {
      ApiClient client = http.client();
      output.role(
          selection.update(
              AclKind.ROLE, client, !noMerge, body -> grants.addTo(body, client, !noMerge)));
    }
  }

  @Command(name = "read", description = "Prints a role.")
  static final class Read implements Runnable {
    @Mixin private HttpOptions http;
    @Mixin private AclOutput output;
    @Mixin private AclSelection selection;

    @Override
    public void run() {
      output.role(selection.read(AclKind.ROLE, http.client()));
    }
  }

  @Command(name = "list", description = "Lists the roles.")
  static final class ListAll implements Runnable {
    @Mixin private HttpOptions http;
    @Mixin private AclOutput output;

    @Override
    public void run() {
      output.named(AclKind.ROLE, AclKind.ROLE.list(http.client()));
    }
  }

  @Command(name = "delete", description = "Deletes a role.")
  static final class Delete implements Runnable {
    @Mixin private HttpOptions http;
    @Spec private CommandSpec spec;
    @Mixin private AclSelection selection;

    @Override
    public void run() {
      ApiClient client = http.client();
      AclKind.ROLE.delete(client, selection.id(AclKind.ROLE, client), spec.commandLine().getOut());
    }
  }
}
