package io.discovery.cli;

import io.discovery.agent.Agent;
import io.discovery.command.Output;
import io.discovery.command.Terminal;
import io.discovery.config.AgentOptions;
import io.discovery.os.Signals;
import io.discovery.telemetry.log.Logging;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Entry point of the command {@code discovery}. */
public final class Main {
  private Main() {}

  /**
   * Runs one command and exits with its status: 0 for success, 1 for a failure, 2 for wrong usage.
   */
  public static void main(String[] args) {
    Logging.outliveShutdown();
    // Set by the launcher where it cannot reset the signal itself.
    if (Boolean.getBoolean("discovery.sigint.ignored")) {
      Signals.restoreInterrupt(System::exit);
    }
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    AgentOptions agent = FileArguments.read(args);
    System.exit(
        agent == null
            // System.out would hide why a write failed.
            ? Verbs.run(
                new Output(new FileOutputStream(FileDescriptor.out), Terminal.of(1)), err, args)
            : Agent.run(agent, err));
  }
}
