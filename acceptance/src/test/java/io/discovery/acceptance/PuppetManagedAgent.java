package io.discovery.acceptance;

import io.discovery.freeports.Ports;
import java.nio.file.Path;

/** An agent on this machine whose configuration and definitions Puppet writes. */
final class PuppetManagedAgent {
  private final Path directory;
  private final Path etc;
  private final Puppet puppet;
  private final int httpPort = Ports.free();
  private final int dnsPort = Ports.free();
  private final int serverPort = Ports.free();
  private final int gossipPort = Ports.free();

  /**
   * @param name of the agent's directory
   */
  PuppetManagedAgent(String name) {
    directory = Distribution.directory(name);
    etc = directory.resolve("etc");
    puppet = new Puppet(directory);
  }

  /** Returns the directory of all its files. */
  Path directory() {
    return directory;
  }

  /** Returns the value of {@code config_dir}. */
  Path etc() {
    return etc;
  }

  /** Returns the value of {@code data_dir}. */
  Path data() {
    return directory.resolve("data");
  }

  /** Returns the value of {@code ports} in a manifest. */
  String ports() {
    return "{ 'http' => %d, 'dns' => %d, 'server' => %d, 'serf_lan' => %d }"
        .formatted(httpPort, dnsPort, serverPort, gossipPort);
  }

  /** Applies the manifest; returns whether that has changed anything. */
  boolean apply(String manifest) {
    return puppet.apply(manifest);
  }

  /** Starts the agent with the configuration that Puppet has written. */
  Agent start() {
    return Agent.of(
        directory,
        httpPort,
        dnsPort,
        "-config-file=" + etc.resolve("agent.json"),
        "-config-dir=" + etc.resolve("puppet.d"),
        "-config-dir=" + etc.resolve("conf.d"));
  }
}
