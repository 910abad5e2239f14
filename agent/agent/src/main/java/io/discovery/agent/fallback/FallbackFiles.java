package io.discovery.agent.fallback;

import io.discovery.api.json.Json;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files that outlive a restart, and that the Puppet module shares with the agent; see {@code
 * fallback/files.rb} there. A file that is missing or damaged is read as empty. All methods block.
 */
record FallbackFiles(Path directory) {
  static final String CONFIRMED = "confirmed";
  static final String PROVISIONAL = "provisional";
  static final String REFUSED = "refused";

  /** All of the files are far shorter. */
  private static final int MAX_BYTES = 256 << 10;

  /**
   * Written by the agent.
   *
   * @param status of the configuration files: one of the three constants
   * @param cause why they were refused
   * @param since when the agent read them, ms since the epoch
   * @param domains that the agent answers
   */
  record State(
      String status,
      String cause,
      long since,
      List<String> domains,
      List<String> baseline,
      List<String> lost) {}

  /**
   * Written by a Puppet run that changes the agent's or the forwarder's configuration.
   *
   * @param time of the last change of this record, ms since the epoch
   * @param resolver whether {@link Condition#RESOLVER} held before the run
   * @param puppet the same for {@link Condition#PUPPET}
   * @param servers Puppet's settings at that time, as {@code PuppetServers} reads them
   * @param cause why the run has undone its change of the forwarder
   */
  record Run(
      boolean running, long time, boolean resolver, boolean puppet, String servers, String cause) {}

  State state() {
    return read("configuration-state.json", State.class)
        .orElse(new State("", "", 0, List.of(), List.of(), List.of()));
  }

  void store(State state) throws IOException {
    PrivateFile.replace(directory.resolve("configuration-state.json"), Json.write(state));
  }

  Run run() {
    return read("configuration-run.json", Run.class)
        .orElse(new Run(false, 0, false, false, "", ""));
  }

  /** Has the digest of a configuration that is not tried again while this file exists. */
  Path hold() {
    return directory.resolve("configuration-refused");
  }

  boolean holds(String digest) {
    return new String(bytes(hold()), StandardCharsets.US_ASCII).equals(digest);
  }

  void refuse(String digest) throws IOException {
    PrivateFile.replace(hold(), digest.getBytes(StandardCharsets.US_ASCII));
  }

  /** Has the digest of the configuration with which a client agent was a single server. */
  private Path singleServer() {
    return directory.resolve("configuration-single-server");
  }

  boolean wasSingleServer(String digest) {
    return new String(bytes(singleServer()), StandardCharsets.US_ASCII).equals(digest);
  }

  void storeSingleServer(String digest) throws IOException {
    PrivateFile.replace(singleServer(), digest.getBytes(StandardCharsets.US_ASCII));
  }

  private <T> Optional<T> read(String name, Class<T> type) {
    byte[] json = bytes(directory.resolve(name));
    try {
      return json.length == 0 ? Optional.empty() : Optional.of(Json.read(json, type));
    } catch (RuntimeException damaged) {
      return Optional.empty();
    }
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.isRegularFile(file) && Files.size(file) <= MAX_BYTES
          ? Files.readAllBytes(file)
          : new byte[0];
    } catch (IOException e) {
      return new byte[0];
    }
  }

  static List<String> names(List<Condition> conditions) {
    return conditions.stream().map(Condition::name).toList();
  }

  /** Ignores the names that only a later version knows. */
  static List<Condition> conditions(List<String> names) {
    return Stream.of(Condition.values()).filter(each -> names.contains(each.name())).toList();
  }
}
