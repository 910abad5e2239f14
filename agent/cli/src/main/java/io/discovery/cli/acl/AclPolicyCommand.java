package io.discovery.cli.acl;

import io.discovery.command.ApiVerb;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acl policy}. */
@Command(
    name = "policy",
    description = "Manages policies: named sets of rules.",
    subcommands = {
      AclPolicyCommand.Create.class,
      AclPolicyCommand.Delete.class,
      AclPolicyCommand.ListAll.class,
      AclPolicyCommand.Read.class,
      AclPolicyCommand.Update.class
    })
final class AclPolicyCommand {
  /** Options for the properties of a policy. */
  static final class Content {
    @Option(
        names = "-description",
        paramLabel = "<text>",
        description = "Description of the policy.")
    private @Nullable String description;

    @Option(
        names = "-rules",
        paramLabel = "<rules>",
        description =
            "Rules in HCL or JSON. Write @FILE to read them from a file, or - to read standard"
                + " input.")
    private @Nullable String rules;

    @Option(
        names = "-valid-datacenter",
        paramLabel = "<name>",
        description = "Limits the policy to this datacenter. May be repeated.")
    private List<String> datacenters = new ArrayList<>();

    void addTo(AclBody body) {
      body.set("Description", description)
          .set("Rules", rules == null ? null : AclCommand.text(rules));
      if (!datacenters.isEmpty()) {
        body.set("Datacenters", datacenters);
      }
    }
  }

  @Command(name = "create", description = "Creates a policy.")
  static final class Create extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private Content content;

    @Option(names = "-name", required = true, description = "Its unique name.")
    private String name;

    @Override
    protected void run() {
      AclBody body = new AclBody().set("Name", name);
      content.addTo(body);
      output.policy(body.put(client(), AclKind.POLICY.path()));
    }
  }

  @Command(name = "update", description = "Changes the given properties of a policy.")
  static final class Update extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private AclSelection selection;
    @Mixin private Content content;

    @Option(
        names = "-no-merge",
        description =
            "Replaces the whole policy: properties that you omit are cleared. An omitted name is"
                + " kept.")
    private boolean noMerge;

    @Override
    protected void run() {
      output.policy(selection.update(AclKind.POLICY, client(), !noMerge, content::addTo));
    }
  }

  @Command(name = "read", description = "Prints a policy.")
  static final class Read extends ApiVerb {
    @Mixin private AclOutput output;
    @Mixin private AclSelection selection;

    @Override
    protected void run() {
      output.policy(selection.read(AclKind.POLICY, client()));
    }
  }

  @Command(name = "list", description = "Lists the policies.")
  static final class ListAll extends ApiVerb {
    @Mixin private AclOutput output;

    @Override
    protected void run() {
      output.policies(AclKind.POLICY.list(client()));
    }
  }

  @Command(name = "delete", description = "Deletes a policy.")
  static final class Delete extends ApiVerb {
    @Mixin private AclSelection selection;

    @Override
    protected void run() {
      AclKind.POLICY.delete(client(), selection.id(AclKind.POLICY, client()), out());
    }
  }
}
