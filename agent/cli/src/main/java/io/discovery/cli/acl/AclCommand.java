package io.discovery.cli.acl;

import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Arguments;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code acl}: tokens, policies and roles. */
@Command(
    name = "acl",
    description = "Manages ACL tokens, policies and roles.",
    subcommands = {
      AclCommand.Bootstrap.class,
      AclPolicyCommand.class,
      AclRoleCommand.class,
      AclCommand.SetAgentToken.class,
      AclTemplateCommand.class,
      AclTokenCommand.class
    })
public final class AclCommand {

  @Command(
      name = "bootstrap",
      description = "Creates the first management token. Works once for each cluster.")
  static final class Bootstrap extends ApiVerb {
    @Mixin private AclOutput output;

    @Parameters(
        arity = "0..1",
        paramLabel = "FILE",
        description =
            "File with the UUID to use as the secret, or - for standard input. By"
                + " default, the secret is random.")
    private String file = "";

    @Override
    protected void run() {
      String secret = file.isEmpty() ? "" : text(file.equals("-") ? file : "@" + file).strip();
      if (secret.isEmpty() && !file.isEmpty()) {
        throw new ApiException(
            (file.equals("-") ? "Standard input" : file)
                + " is empty; write a UUID to it, or omit the file to get a random secret.");
      }
      output.token(new AclBody().set("BootstrapSecret", secret).put(client(), "/v1/acl/bootstrap"));
    }
  }

  @Command(name = "set-agent-token", description = "Sets a token that the agent itself uses.")
  static final class SetAgentToken extends ApiVerb {

    @Parameters(
        index = "0",
        paramLabel = "TYPE",
        description =
            "Token type: \"default\", \"agent\", \"dns\" or \"recovery\" (also called"
                + " \"master\").")
    private String type;

    @Parameters(
        index = "1",
        paramLabel = "TOKEN",
        description =
            "The secret, @FILE, or - for standard input. An empty secret removes the token.")
    private String token;

    @Override
    protected void run() {
      String kind =
          switch (type) {
            case "default", "agent", "dns", "replication" -> type;
            case "recovery", "master" -> "agent_master";
            // The value is not shown: it is the secret if the arguments were swapped.
            default ->
                throw new ApiException(
                    "Unknown token type; write \"default\", \"agent\", \"dns\" or \"recovery\" as"
                        + " the first argument, and the token as the second.");
          };
      new AclBody().set("Token", text(token).strip()).put(client(), "/v1/agent/token/" + kind);
      println("ACL token \"" + type + "\" set successfully");
    }
  }

  /** The text that an argument means: itself, {@code @FILE}, or {@code -} for standard input. */
  static String text(String argument) {
    try {
      return new String(Arguments.data(argument), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new ApiException("Failed to read standard input: " + FileFailure.why(e));
    }
  }
}
