package io.discovery.acceptance.fleet;

import java.nio.file.Path;

/**
 * A directory environment of the Puppet server, initially a copy of {@code examples/control-repo}.
 * Changes take effect with the next catalog.
 */
public final class Environment {
  private static final String CACHE =
      "https://localhost:8140/puppet-admin-api/v1/environment-cache";

  private final Machine server;
  private final String name;

  Environment(Machine server, String name) {
    this.server = server;
    this.name = name;
  }

  /** Returns the name of the environment. */
  public String name() {
    return name;
  }

  /** Returns its directory on the server. */
  public String directory() {
    return PuppetServer.ENVIRONMENTS + name;
  }

  /**
   * Removes the Hiera level that queries the agent of the Puppet server, and returns this. While
   * that agent is absent, the level makes the server's only interpreter wait for half a minute, and
   * with it all other tests.
   */
  public Environment withoutLookups() {
    write(
        "hiera.yaml",
        """
        version: 5
        hierarchy:
          - { name: files, paths: ["nodes/%{trusted.certname}.yaml", common.yaml] }
        """);
    return this;
  }

  /** Writes a file of the environment. */
  public void write(String path, String text) {
    server.write(directory() + "/" + path, text);
    // Hiera notices changed data by itself.
    if (!path.startsWith("data/")) {
      flush();
    }
  }

  /** Copies a file of this machine into the environment. */
  public void copy(Path from, String path) {
    server.shell("mkdir -p \"$(dirname '%s/%s')\"".formatted(directory(), path)).requireSuccess();
    server.copy(from, directory() + "/" + path);
    flush();
  }

  private void flush() {
    server.run("curl", "-sSfk", "-XDELETE", CACHE + "?environment=" + name).requireSuccess();
  }

  /** Returns the text of a file. */
  public String read(String path) {
    return server.read(directory() + "/" + path);
  }

  /** Replaces a text in a file; fails if the text is absent. */
  public void replace(String path, String text, String by) {
    String before = read(path);
    String after = before.replace(text, by);
    if (after.equals(before)) {
      throw new AssertionError(path + " does not have: " + text);
    }
    write(path, after);
  }

  /** Writes a node's own Hiera data, as YAML. */
  public void data(String node, String yaml) {
    write("data/nodes/" + node + "." + Machine.DOMAIN + ".yaml", "---\n" + yaml);
  }

  /**
   * Makes a node a web server without backends. Its catalog then does not query the agent of the
   * Puppet server, which other tests stop and without which there would be no catalog.
   */
  public void webServer(String node) {
    data(node, "role: role::web\nprofile::web::backends: []\n");
  }
}
