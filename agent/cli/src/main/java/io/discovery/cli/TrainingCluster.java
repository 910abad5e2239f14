package io.discovery.cli;

import io.discovery.runtime.Threads;
import java.util.List;

/**
 * Runs several servers in one process. Only the build uses it, to record the start cache of
 * servers, which then contains the classes that leaders and followers need.
 */
final class TrainingCluster {
  private TrainingCluster() {}

  /**
   * Runs all servers until the process is stopped.
   *
   * @param args configuration files of the other servers; then the arguments of the launcher, which
   *     contain {@link Main} followed by the arguments of the first server
   */
  public static void main(String[] args) {
    List<String> all = List.of(args);
    List<String> files = all.subList(0, all.indexOf("-m"));
    files.forEach(file -> start("agent", "-config-file=" + file));
    int main = all.indexOf("discovery/" + Main.class.getName());
    Main.main(all.subList(main + 1, all.size()).toArray(String[]::new));
  }

  private static void start(String... arguments) {
    Threads.start("training", () -> Main.main(arguments));
  }
}
