package io.discovery.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Creates the ahead-of-time caches (JEP 514, and the method profiles of JEP 515) by running the
 * agent for a few seconds: first the agents, then other commands with an agent that already starts
 * from its cache.
 */
final class Training {
  /** Variable whose options the launcher passes to the JVM. */
  private static final String JVM_OPTIONS = "DISCOVERY_JAVA_OPTS";

  /** A verb ends before profiles could help, and they take space on every host. */
  private static final String NO_PROFILES =
      " -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining";

  private static final String VERBS_CACHE = "verbs.aot";

  private Training() {}

  /** Returns whether the distribution in {@code home} has the cache that is created last. */
  static boolean isDone(Path home) {
    return Files.exists(home.resolve("lib").resolve(VERBS_CACHE));
  }

  /**
   * Trains the distribution in {@code home}.
   *
   * @param work directory for data and logs; is emptied first
   */
  static void train(Path home, Path work) throws IOException {
    Folders.delete(work);
    Path caches = home.resolve("lib");
    try (var agent = new TrainedAgent(home, work.resolve("agent"), caches)) {
      new TrainingRequests(agent).send();
    }
    require(caches.resolve(TrainedAgent.SERVER_CACHE), work);
    require(caches.resolve(TrainedAgent.CLIENT_CACHE), work);
    Path commandCache = caches.resolve(VERBS_CACHE);
    try (var agent = new TrainedAgent(home, work.resolve("verbs"), null)) {
      agent.awaitLeader();
      agent
          .definitions()
          .write(
              "web.json",
"""
{"service": {"name": "web", "port": 80, "check": {"ttl": "1h"}}}
""");
      Path definition = agent.definitions().directory().resolve("web.json");
      agent.command(
          List.of("members"),
          recording(
              agent.relative(commandCache),
              NO_PROFILES + " -m discovery/io.discovery.cli.TrainingVerbs " + definition));
    }
    require(commandCache, work);
  }

  /**
   * Returns the environment in which the JVM writes a cache when it ends.
   *
   * @param cache without blanks, at which the launcher splits the options
   * @param more further options, with a leading blank
   */
  static Map<String, String> recording(Path cache, String more) {
    return Map.of(JVM_OPTIONS, "-XX:AOTCacheOutput=" + cache + more);
  }

  private static void require(Path cache, Path work) throws IOException {
    if (!Files.isRegularFile(cache)) {
      throw new IOException(
          "the training run did not create " + cache.getFileName() + "; see its output in " + work);
    }
  }
}
