package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.LastGoodConfiguration;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.os.FileFailure;
import io.discovery.os.PrivateFile;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.server.ClusterMembership;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Asks the cluster to add a server again that has run with another identity, for example as a
 * client agent, with another data directory, or under a name that another machine has taken. The
 * leader removes a server that the members no longer know. The server's own log does not show that,
 * so without this request it would wait for a leader for ever.
 */
final class ReturningServer {
  private static final System.Logger LOG = System.getLogger("io.discovery.cluster");

  /** Has the identity of the last run, or nothing while the server has to ask. */
  private static final String FILE = "server-identity";

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The leader may remove the server again until gossip has told it of the return. */
  private static final int CONFIRMATIONS = 10;

  private final Path file;
  private final String identity;
  private final ClusterMembership cluster;
  private int confirmed;

  private ReturningServer(AgentConfig config, Path data, ClusterMembership cluster) {
    this.cluster = cluster;
    file = file(config, data);
    identity =
        String.join(
            " ",
            config.datacenter(),
            config.nodeName(),
            config.get(NodeKeys.ID),
            config.get(TlsKeys.SERVERS).isPresent() ? "tls" : "plain",
            file.equals(data.resolve(FILE)) ? "" : data.toUri().toASCIIString());
  }

  /** If possible, it is in a directory that a run with another data_dir uses, too. */
  private static Path file(AgentConfig config, Path data) {
    return (config.temporary() ? data : LastGoodConfiguration.directory(config)).resolve(FILE);
  }

  /** Starts to ask if the identity has changed. Blocks. The caller closes the result. */
  static Loop start(AgentConfig config, Path data, ClusterMembership cluster) throws IOException {
    ReturningServer server = new ReturningServer(config, data, cluster);
    Loop loop = Scheduler.SYSTEM.loop("rejoin", server::ask);
    if (!Files.exists(server.file)) {
      store(server.file, server.identity);
    } else if (!Files.readString(server.file, StandardCharsets.ISO_8859_1)
        .equals(server.identity)) {
      store(server.file, "");
      loop.wakeWithin(PAUSE);
    }
    return loop;
  }

  /** Records that a former server runs as a client agent. Blocks. */
  static void runsAsClient(AgentConfig config, Path data) {
    Path file = file(config, data);
    if (Files.exists(file) || Files.isDirectory(data.resolve("raft"))) {
      store(file, "");
    }
  }

  private Duration ask() {
    if (!cluster.rejoin().toCompletableFuture().join() || ++confirmed < CONFIRMATIONS) {
      return PAUSE;
    }
    store(file, identity);
    return Loop.UNTIL_WOKEN;
  }

  /** A full disk must not prevent a start. */
  private static void store(Path file, String identity) {
    try {
      PrivateFile.replace(file, identity.getBytes(StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "cannot write "
              + file
              + " ("
              + FileFailure.why(e)
              + "); the agent tries again at its next start");
    }
  }
}
