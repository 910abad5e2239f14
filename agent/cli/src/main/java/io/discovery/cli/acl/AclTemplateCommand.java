package io.discovery.cli.acl;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.model.AclJson.TemplatedPolicy;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acl templated-policy}. */
@Command(
    name = "templated-policy",
    description = "Shows the built-in policy templates.",
    subcommands = {
      AclTemplateCommand.ListAll.class,
      AclTemplateCommand.Preview.class,
      AclTemplateCommand.Read.class
    })
final class AclTemplateCommand {
  private static String path(String action, String template) {
    return "/v1/acl/templated-policy/" + action + "/" + PercentEncoding.encodePath(template);
  }

  @Command(name = "list", description = "Lists the templates.")
  static final class ListAll extends ApiVerb {
    @Mixin private AclOutput output;

    @Override
    protected void run() {
      output.templates(client().get("/v1/acl/templated-policies"));
    }
  }

  @Command(name = "read", description = "Prints a policy template. Add -meta to see its rules.")
  static final class Read extends ApiVerb {
    @Mixin private AclOutput output;

    @Option(
        names = "-name",
        required = true,
        description = "Name of the template, such as builtin/service.")
    private String name;

    @Override
    protected void run() {
      output.template(client().get(path("name", name)));
    }
  }

  @Command(name = "preview", description = "Prints the policy that a template generates.")
  static final class Preview extends ApiVerb {
    @Mixin private AclOutput output;

    @Option(names = "-name", description = "The template, such as builtin/service.")
    private @Nullable String name;

    @Option(
        names = "-var",
        paramLabel = "<name:value>",
        description = "A variable of the template, such as name:web.")
    private List<String> variables = new ArrayList<>();

    @Option(names = "-file", description = "A file with one templated policy.")
    private @Nullable String file;

    @Override
    protected void run() {
      List<TemplatedPolicy> given = TemplateArguments.read(name, variables, file);
      if (given.size() != 1) {
        throw new ApiException("Specify exactly one templated policy, with -name or -file.");
      }
      TemplatedPolicy only = given.getFirst();
      byte[] body = Json.write(only.templateVariables());
      output.policy(client().send("POST", path("preview", only.templateName()), body).ok());
    }
  }
}
