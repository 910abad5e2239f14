package io.discovery.acceptance.fleet;

import io.discovery.acceptance.Eventually;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.testcontainers.containers.Network;

/** The machine that compiles catalogs, with the modules in its module path. */
public final class PuppetServer {
  static final String ENVIRONMENTS = "/etc/puppet/code/environments/";

  /** Its JVM compiles Ruby for a minute of CPU time; the other processor is left to other tests. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String STATUS = "https://localhost:8140/status/v1/simple";

  private final Machine machine;
  private final Node node;

  private PuppetServer(Machine machine, Node node) {
    this.machine = machine;
    this.node = node;
  }

  static PuppetServer booted(Network network, String image, Products products) {
    return started(Machine.of(network, image, "puppet"), products);
  }

  /** The image contains the authority, so this server can issue its own certificate. */
  static PuppetServer second(Network network, String image, Products products, String name) {
    Machine machine = Machine.of(network, image, name);
    machine
        .shell(
            """
            puppet config delete dns_alt_names --section server
            puppet config set ca_server localhost --section server
            puppetserver ca generate --certname %1$s --ca-client --force
            puppet config set certname %1$s --section main
            chown -R puppet:puppet "$(puppet config print ssldir)"
            """
                .formatted(machine.fqdn()))
        .requireSuccess();
    return started(machine, products);
  }

  private static PuppetServer started(Machine machine, Products products) {
    machine.copy(products.modules(), "/etc/puppet/code/modules");
    machine.offer(products.agent());
    PuppetServer server = new PuppetServer(machine, Node.of(machine));
    server.environment("production");
    machine
        .shell("echo 'reports = discovery_expected' >> /etc/puppet/puppet.conf")
        .requireSuccess();
    start(machine);
    return server;
  }

  /** Starts the Puppet server of a machine, and waits until it answers. */
  static void start(Machine machine) {
    machine.run("systemctl", "start", "--no-block", "puppetserver").requireSuccess();
    Eventually.await(
        "the Puppet server runs",
        TIMEOUT,
        () -> machine.run("curl", "-sk", STATUS).out(),
        "running"::equals);
  }

  /** Creates an environment that is a copy of {@code examples/control-repo}. */
  public Environment environment(String name) {
    machine.shell("mkdir -p " + ENVIRONMENTS).requireSuccess();
    machine.copy(Products.PROJECT.resolve("examples/control-repo"), ENVIRONMENTS + name);
    return new Environment(machine, name);
  }

  /** Returns how long the node's last catalog took to compile by the server's log, in seconds. */
  public double compiled(Node node) {
    Pattern line =
        Pattern.compile("Compiled catalog for " + node.fqdn() + " .* in ([0-9.]+) seconds");
    Matcher matcher = line.matcher(machine.read("/var/log/puppetserver/puppetserver.log"));
    double last = Double.NaN;
    while (matcher.find()) {
      last = Double.parseDouble(matcher.group(1));
    }
    return last;
  }

  /** Returns the server's machine, which Puppet manages as well. */
  public Node node() {
    return node;
  }
}
