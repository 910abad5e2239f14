package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.document.Diagnosis;
import io.discovery.os.FileFailure;
import io.discovery.os.HostPort;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds what would fail on this host during a start, and changes nothing. It neither uses the
 * configured ports nor opens the data directory, so that it works beside a running agent. Blocks.
 */
public final class HostChecks {
  private record Listener(String key, InetAddress address, int port) {
    boolean collidesWith(Listener other) {
      return port > 0
          && port == other.port
          && (address.equals(other.address)
              || (!key.equals(other.key)
                  && (address.isAnyLocalAddress() || other.address.isAnyLocalAddress())));
    }
  }

  private final AgentConfig config;
  private final List<Listener> listeners = new ArrayList<>();
  private final Set<Diagnosis> failures = new LinkedHashSet<>();

  private HostChecks(AgentConfig config) {
    this.config = config;
  }

  /** One element for each failure. */
  public static List<Diagnosis> failures(AgentConfig config) {
    HostChecks checks = new HostChecks(config);
    checks.certificates();
    return checks.others();
  }

  /** The same for a caller that may have no permission to read the key. */
  public static List<Diagnosis> failuresWithoutCertificates(AgentConfig config) {
    return new HostChecks(config).others();
  }

  private List<Diagnosis> others() {
    files();
    listeners();
    return List.copyOf(failures);
  }

  private void certificates() {
    for (TlsSettings settings :
        Stream.concat(config.get(TlsKeys.SERVERS).stream(), config.get(TlsKeys.HTTPS).stream())
            .toList()) {
      try {
        Tls _ = Tls.read("validate", settings);
      } catch (IOException e) {
        failures.add(new Diagnosis(FileFailure.why(e), ""));
      }
    }
  }

  private void files() {
    Path data = config.dataDirectory().toAbsolutePath();
    Path existing = data;
    while (existing != null && !Files.exists(existing)) {
      existing = existing.getParent();
    }
    if (existing != null && !Files.isDirectory(existing)) {
      failures.add(
          new Diagnosis(
              "data_dir cannot be created: " + existing + " is a file",
              "set data_dir to a directory"));
    }
    if (!config.get(NodeKeys.PID_FILE).isEmpty()) {
      requireDirectory("pid_file", config.get(NodeKeys.PID_FILE));
    }
  }

  /** A start creates the data directory first. */
  private void requireDirectory(String key, String file) {
    Path directory = Path.of(file).toAbsolutePath().getParent();
    if (directory != null
        && !Files.isDirectory(directory)
        && !config.dataDirectory().toAbsolutePath().startsWith(directory)) {
      failures.add(
          new Diagnosis(
              key + " " + file + " is in a directory that does not exist", "create the directory"));
    }
  }

  private void listeners() {
    http("http", config.get(ListenerKeys.ADDRESSES));
    http("https", config.get(ListenerKeys.HTTPS_ADDRESSES));
    http("ui", config.get(ListenerKeys.UI_ADDRESSES));
    config.get(DnsKeys.ADDRESSES).forEach(host -> add("dns", host, config.get(DnsKeys.PORT)));
    add("serf_lan", config.get(MemberKeys.BIND), config.get(NetworkKeys.GOSSIP_PORT));
    if (config.server()) {
      add("server", config.bindAddress(), config.get(NetworkKeys.SERVER_PORT));
      if (config.get(NetworkKeys.SERVER_PORT) < 0 && config.get(ServerKeys.EXPECT) != 1) {
        failures.add(ClientListeners.NO_SERVER_PORT);
      }
    }
  }

  private void http(String key, List<String> addresses) {
    for (String each : addresses) {
      if (each.startsWith(ClientListeners.UNIX)) {
        requireDirectory("addresses." + key, each.substring(ClientListeners.UNIX.length()));
      } else {
        HostPort at = HostPort.of(each);
        add(key, at.host(), at.port());
      }
    }
  }

  private void add(String key, String host, int port) {
    if (port < 0) {
      return;
    }
    Listener added = new Listener(key, InetAddress.ofLiteral(host), port);
    for (Listener other : listeners) {
      if (added.collidesWith(other)) {
        failures.add(
            new Diagnosis(
                "ports.%s and ports.%s are both %d".formatted(other.key(), key, port),
                "choose another port for one of them"));
      }
    }
    listeners.add(added);
    // Only the kernel knows all addresses that it allows, such as those of ip_nonlocal_bind.
    try (Socket probe = new Socket()) {
      probe.bind(new InetSocketAddress(added.address(), 0));
    } catch (IOException e) {
      failures.add(
          new Diagnosis(
              "nothing can listen on %s (%s)".formatted(host, e.getMessage()),
              "configure an address that this machine has"));
    }
  }
}
