package io.discovery.acceptance.fleet;

import com.github.dockerjava.api.model.Capability;
import io.discovery.acceptance.Command;
import java.nio.file.Path;
import java.util.Objects;
import org.testcontainers.containers.Network;

/**
 * The machines of one test run: a network, a Puppet server, and the nodes that tests request. The
 * engine's client ends all of them with this JVM.
 *
 * <p>Thread rule: any. Nodes and environments are independent of each other, and each belongs to
 * the test that requested it; the machine of the Puppet server belongs to {@code BridgesTest}.
 */
public final class Fleet {
  private static final class Shared {
    static final Fleet FLEET = new Fleet();
  }

  private static final class Server {
    static final PuppetServer BOOTED =
        PuppetServer.booted(shared().network, shared().images.server(), shared().products);
  }

  private final Images images = Images.made(Products.PROJECT);
  private final Products products = Products.built();
  private final Network network = Machine.network();

  private Fleet() {}

  /** Returns the fleet of this run. */
  public static Fleet shared() {
    return Shared.FLEET;
  }

  /** The Puppet server. The first call boots it, which takes a minute; all callers wait. */
  public PuppetServer server() {
    return Server.BOOTED;
  }

  /**
   * Boots another Puppet server, with a certificate of the same authority. The caller closes its
   * node.
   */
  public PuppetServer secondServer(String name) {
    return PuppetServer.second(network, images.server(), products, name);
  }

  /**
   * Boots a bare machine that Puppet has never managed. Its package source contains this project's
   * package.
   *
   * @param name host name without domain, unique in a run because the authority remembers it
   */
  public Node node(String name, Environment environment) {
    return Node.booted(Machine.of(network, images.node(), name), products, environment);
  }

  /** Boots such a machine with name servers installed, which may add interfaces to itself. */
  public Node resolverNode(String name, Environment environment) {
    Machine machine = Machine.of(network, images.resolver(), name, Capability.NET_ADMIN);
    return Node.booted(machine, products, environment);
  }

  /**
   * Boots a machine with common programs, whose modules and this project's are there for {@code
   * puppet apply}.
   */
  public Node shopNode(String name) {
    return withModules(Machine.of(network, images.shop(), name));
  }

  /** Boots a machine for {@code puppet apply} that can install nginx and nftables, and use them. */
  public Node firewallNode(String name) {
    return withModules(Machine.of(network, images.resolver(), name, Capability.NET_ADMIN));
  }

  private Node withModules(Machine machine) {
    machine.offer(products.agent());
    machine.shell("mkdir -p /etc/puppet/code").requireSuccess();
    machine.copy(products.modules(), "/etc/puppet/code/modules");
    return Node.of(machine);
  }

  /** Boots Debian 11 with the Puppet 7 of the specs and without any package source. */
  public Node debian11Node(String name, Environment environment) {
    Command.of("spec/bin/fetch-puppet", "bookworm").in(Products.PROJECT).check();
    String cache =
        Objects.requireNonNullElse(
            System.getenv("XDG_CACHE_HOME"), System.getenv("HOME") + "/.cache");
    Machine machine = Machine.of(network, images.bullseye(), name);
    machine.copy(Path.of(cache, "discovery/puppet/bookworm/usr"), "/srv/puppet7");
    machine
        .shell(
            """
            cd /srv/puppet7
            cp -r --parents bin lib/ruby share/rubygems-integration /usr
            chmod +x /usr/bin/{puppet,facter}
            mkdir /var/lib/puppet
            """)
        .requireSuccess();
    return Node.managed(machine, environment);
  }

  /** The package of the agent, on this machine. */
  public Path agentPackage() {
    return products.agent();
  }

  /** Returns the same package with another version, on this machine. */
  public Path packageOf(String version) {
    return Products.packageOf(version);
  }
}
