package io.discovery.cli;

import io.discovery.command.Output;
import io.discovery.telemetry.log.Logging;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Runs {@code validate}, for which Puppet waits, and another verb in one process. Only the build
 * uses it, to record the start cache of verbs.
 */
final class TrainingVerbs {
  private TrainingVerbs() {}

  /**
   * Exits with the status of the first verb that fails.
   *
   * @param args a definition file; then the arguments of the launcher, which contain {@link Main}
   *     followed by the other verb
   */
  public static void main(String[] args) {
    Logging.outliveShutdown();
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int status = Verbs.run(new Output(System.out), err, "validate", "--as-definition", args[0]);
    if (status != 0) {
      System.exit(status);
    }
    int main = List.of(args).indexOf("discovery/" + Main.class.getName());
    Main.main(Arrays.copyOfRange(args, main + 1, args.length));
  }
}
