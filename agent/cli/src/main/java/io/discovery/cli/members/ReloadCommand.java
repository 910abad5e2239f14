package io.discovery.cli.members;

import io.discovery.command.ApiVerb;
import io.discovery.command.Response;
import picocli.CommandLine.Command;

/** {@code reload}: makes the agent read its files now. It follows most of them by itself. */
@Command(
    name = "reload",
    description = {
      "Makes the agent read its files again.",
      "A reload applies changes to log_level, acl.tokens and the gossip keys, and additions to"
          + " server_certnames. It also applies changed definitions and watches, although the agent"
          + " notices those by itself.",
      "Prints the configuration changes that need a restart.",
      "If a file is refused, the command prints its name and exits with 1; the other"
          + " definition files still take effect."
    })
public final class ReloadCommand extends ApiVerb {
  private static final int REFUSED = 500;

  @Override
  protected void run() {
    Response answer = client().send("PUT", "/v1/agent/reload").okOr(REFUSED);
    if (answer.status() != REFUSED) {
      println("Configuration reload triggered");
    }
    answer.text().lines().forEach(this::warn);
    failIf(answer.status() == REFUSED);
  }
}
