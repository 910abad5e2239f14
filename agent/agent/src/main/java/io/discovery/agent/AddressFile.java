package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.os.FileFailure;
import io.discovery.os.HostPort;
import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file in which the host's agent says where its API listens, as one URL. The fact {@code
 * discovery} reads it, because only the agent can tell that from its templates, options, several
 * files and last good configuration. All methods block.
 */
final class AddressFile {
  /** Only the agent with the host's configuration writes it, not one that a user tries out. */
  static final AddressFile OF_HOST =
      new AddressFile(Path.of("/etc/discovery"), Path.of("/run/discovery-agent"));

  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  private final Path configuration;
  private final Path directory;
  private final Path file;

  AddressFile(Path configuration, Path directory) {
    this.configuration = configuration;
    this.directory = directory;
    this.file = directory.resolve("http-address");
  }

  /** Writes the file until the agent stops. The agent also works without it. */
  void publish(AgentConfig config, ShutdownStack parts) throws IOException {
    List<String> http = config.get(ListenerKeys.ADDRESSES);
    // Without an API, only its process shows that the agent runs.
    String url =
        url(http, config.get(ListenerKeys.HTTPS_ADDRESSES))
            .orElseGet(() -> "file:///proc/" + ProcessHandle.current().pid());
    if (write(config.sources(), url)) {
      parts.started(() -> Files.deleteIfExists(file));
    }
  }

  /** Returns whether it has written the file. */
  boolean write(List<Path> sources, String url) {
    if (sources.stream()
        .noneMatch(each -> each.toAbsolutePath().normalize().startsWith(configuration))) {
      return false;
    }
    try {
      // Any user may run Facter, and sees the listeners in /proc anyway.
      Files.createDirectories(directory);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
      PrivateFile.replace(file, url + "\n");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      return true;
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          ("%s cannot be written (%s), so the fact discovery may not find this agent; give user %s"
                  + " the directory, for example with RuntimeDirectory=discovery-agent in the unit")
              .formatted(file, FileFailure.why(e), System.getProperty("user.name")));
      return false;
    }
  }

  /** The listener that is easiest to use: a port, which any user may open, and one without TLS. */
  static Optional<String> url(List<String> http, List<String> https) {
    return Stream.concat(
            http.stream()
                .sorted(Comparator.comparing(AddressFile::isSocket))
                .map(each -> isSocket(each) ? each : "http://" + reachable(each)),
            https.stream()
                .filter(each -> !isSocket(each))
                .map(each -> "https://" + reachable(each)))
        .findFirst();
  }

  private static boolean isSocket(String listener) {
    return listener.startsWith("unix://");
  }

  private static HostPort reachable(String listener) {
    HostPort at = HostPort.of(listener);
    return InetAddress.ofLiteral(at.host()).isAnyLocalAddress()
        ? new HostPort("127.0.0.1", at.port())
        : at;
  }
}
