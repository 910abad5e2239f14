package io.discovery.cli.operator;

import io.discovery.catalog.acl.AclToken;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.Deadline;
import io.discovery.command.RestartLock;
import io.discovery.document.Durations;
import io.discovery.document.shell.ShellWords;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code restart}: restarts the agent; with {@code -safe} one server after the other. */
@Command(
    name = "restart",
    description = {
      "Restarts the agent. With -safe, servers restart one at a time.",
      "Uses systemd if it manages the agent; otherwise asks the agent to restart itself. The"
          + " configuration is checked first: if it would prevent a start, the agent is not"
          + " restarted. That check is skipped if the installed version of discovery is not the one"
          + " that runs.",
      "With -safe, a server restarts only if the other healthy servers form a quorum without it. A"
          + " leader first transfers leadership. So this command can be run on all servers at once."
    })
public final class RestartCommand extends ApiVerb {
  /** Covers the trial, a server's wait for the others, and the restart with the old files. */
  private static final Duration MAX_TRIAL = Duration.ofMinutes(3);

  @Option(
      names = "-safe",
      description = "Waits until the other servers have a quorum without this one.")
  private boolean safe;

  @Option(
      names = "-wait",
      paramLabel = "<duration>",
      defaultValue = "2m",
      description = {
        "How long to wait for the other servers, and then for the restart; default 2m.",
        "With -safe and systemd: if the server cannot restart safely within this time, a background"
            + " job keeps waiting and restarts it later."
      })
  private Duration wait;

  @Option(
      names = "-unit",
      paramLabel = "<name>",
      description = "systemd unit of the agent, default discovery.")
  private String unit = "discovery";

  /** Puppet runs this command as root and has no token. */
  @Override
  protected String defaultToken() {
    return AclToken.LOCAL_SECRET;
  }

  @Override
  protected void run() throws IOException {
    Deadline deadline = new Deadline(wait);
    AgentProcess agent = new AgentProcess(client(), unit, Systemd.OF_THIS_HOST);
    agent.requireAccess();
    if (!agent.answers()) {
      agent.start(safe);
      println("The agent did not answer, so this command started it through systemd.");
      return;
    }
    agent.requireValidConfiguration();
    String addressBefore = client().address();
    RestartLock lock = new RestartLock(client(), deadline, out());
    // Client agents need no lock: the cluster does not depend on them, and there may be thousands.
    boolean exclusive = safe && agent.isServer();
    if (exclusive && !lock.await()) {
      lock.end();
      admitNewServers();
      continueInBackground(agent, lock, out());
      return;
    }
    String runBefore = agent.run();
    agent.restart();
    // The wait for the other servers may have used nearly all of the time.
    boolean back =
        awaitTrial(agent, runBefore)
            && new Deadline(wait)
                .until(() -> agent.hasRestarted(runBefore) && (!exclusive || lock.isOver()));
    if (!back) {
      throw new ApiException(
          "Restarted, but after %s the agent %s. Check its log.%s"
              .formatted(
                  Durations.format(wait),
                  agent.answers() ? "has not caught up with the cluster" : "does not answer",
                  exclusive ? " Do not restart other servers until this one is healthy." : ""));
    }
    lock.end();
    String refused = agent.refusedConfiguration();
    if (!refused.isEmpty()) {
      throw new ApiException(
          "Restarted with the last good configuration, because the current one was refused: "
              + refused);
    }
    println(
        client().address().equals(addressBefore)
            ? "Restarted."
            : "Restarted. The agent now answers at " + client().address() + ".");
  }

  /**
   * Returns false if the agent does not come back. A server keeps the lock meanwhile, so that no
   * second one takes a change that is not proved.
   */
  private boolean awaitTrial(AgentProcess agent, String runBefore) {
    if (!new Deadline(wait).until(() -> agent.answers() && !agent.run().equals(runBefore))) {
      return false;
    }
    if (!new Deadline(MAX_TRIAL).until(() -> agent.answers() && !agent.isOnTrial())) {
      throw new ApiException(
          "Restarted, but the agent has not confirmed its changed configuration. Check its log.");
    }
    return true;
  }

  /** The restart may wait for a new server, whose name only the changed configuration has. */
  private void admitNewServers() {
    try {
      client().put("/v1/agent/reload?restarting");
    } catch (ApiException e) {
      warn(
          "While waiting to restart, this command asked the agent to reload its files. The reload"
              + " reported an error: "
              + e.getMessage());
    }
  }

  private void continueInBackground(AgentProcess agent, RestartLock lock, PrintWriter out)
      throws IOException {
    if (!agent.restartInBackground()) {
      throw new ApiException(
          "Not restarted within %s: %s. The agent still runs; run this command again."
              .formatted(Durations.format(wait), lock.waitsFor()));
    }
    out.println(
        ("Still waiting to restart after %s: %s. A background job keeps waiting and then"
                + " restarts the agent; to follow the job, run: %s")
            .formatted(
                Durations.format(wait),
                lock.waitsFor(),
                ShellWords.of("journalctl", "-u", AgentProcess.backgroundUnit(unit))));
  }
}
