package io.discovery.acceptance.fleet;

import com.github.dockerjava.api.model.Capability;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Page;
import io.discovery.acceptance.Transcript;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.testcontainers.containers.Network;

/**
 * The machines of docs/start/tutorial.md. They have their own network and Puppet server, because
 * the pages use fixed names and the environment {@code production}. Hosts are separated by spaces.
 */
final class TutorialSite implements AutoCloseable {
  static final String CHECKOUT = "/usr/src/discovery";

  private static final Path RESOURCES = Path.of("src/test/resources/manual");

  /** The sources, and the distribution so that ./run has nothing to build. */
  private static final String ARCHIVE =
      """
      tar -cf "$0" --exclude=target --exclude=src/test run pom.xml LICENSE agent/dist packaging \\
        spec/bin puppet-module hiera-backend facter-plugin examples agent/features/*/src/main/helper
      tar -rf "$0" agent/dist/target/discovery
      """;

  private final Images images = Images.made(Products.PROJECT);
  private final Map<String, Machine> machines = new ConcurrentHashMap<>();
  private final Network network =
      Network.builder()
          .createNetworkCmdModifier(
              command -> command.withInternal(true).withLabels(Machine.labels()))
          .build();

  void bootPuppetServer() {
    Machine server = prepare(Machine.of(network, images.server(), "puppet"));
    Path archive = Distribution.directory("manual").resolve("checkout.tar");
    Command.of("sh", "-ec", ARCHIVE, archive.toString())
        .in(Products.PROJECT)
        .run()
        .requireSuccess();
    server.copy(archive, "/srv/checkout.tar");
    Command.of("rm", archive.toString()).run().requireSuccess();
    shell("puppet", "mkdir %1$s; tar -C %1$s -xof /srv/checkout.tar".formatted(CHECKOUT));
    checkOut("0.4.0", "");
    PuppetServer.start(server);
  }

  /** Gives the checkout a version, and its agent an option of the JVM. */
  void checkOut(String version, String option) {
    shell(
        "puppet",
        """
        cd %s
        sed -i '0,/<version>.*</s//<version>%s</' pom.xml
        cd agent/dist/target
        sed -i 's/{DISCOVERY_JAVA_OPTS:-[^}]*}/{DISCOVERY_JAVA_OPTS:-%s}/' discovery/bin/discovery
        touch discovery.fingerprint
        """
            .formatted(CHECKOUT, version, option));
  }

  void boot(String hosts) {
    each(
        hosts,
        name -> {
          Machine machine = Machine.of(network, images.resolver(), name, Capability.NET_ADMIN);
          var _ = Node.managed(prepare(machine), production());
        });
  }

  private Machine prepare(Machine machine) {
    machines.put(machine.name(), machine);
    machine.copy(RESOURCES, "/srv/manual");
    machine.run("bash", "/srv/manual/prepare").requireSuccess();
    return machine;
  }

  /** Ends machines as a power failure does. */
  void destroy(String hosts) {
    each(hosts, name -> Objects.requireNonNull(machines.remove(name), name).close());
  }

  Machine machine(String name) {
    return Objects.requireNonNull(machines.get(name), name);
  }

  /** Executes a block of a page on these hosts at the same time. */
  void run(String hosts, Page page, String name) {
    run(hosts, page.block("run: " + name));
  }

  /** Executes a {@link Transcript}. Weak compression of packages saves CPU time. */
  void run(String hosts, String transcript) {
    String settings = "export DPKG_DEB_COMPRESSOR_LEVEL=1\n";
    each(hosts, name -> Transcript.run(transcript, line -> machine(name).shell(settings + line)));
  }

  void shell(String hosts, String script) {
    each(hosts, name -> machine(name).shell(script).requireSuccess());
  }

  /** Creates a file of the environment as the page shows it. */
  void create(Page page, String path) {
    production().write(path, page.file(path));
  }

  /** Appends a block to site.pp. */
  void declare(Page page, String name) {
    String path = "manifests/site.pp";
    production().write(path, production().read(path) + page.block("site: " + name));
  }

  /** Adds a block to common.yaml, where it replaces a line with its first key. */
  void hiera(Page page, String name) {
    String path = "data/common.yaml";
    String block = page.block("hiera: " + name);
    String line = "(?m)^" + block.split("\\s", 2)[0] + " .*\n";
    production().write(path, production().read(path).replaceAll(line, "") + block);
  }

  private Environment production() {
    return new Environment(machine("puppet"), "production");
  }

  private static void each(String hosts, Consumer<String> action) {
    Arrays.stream(hosts.split(" ", -1)).parallel().forEach(action);
  }

  @Override
  public void close() {
    machines.values().forEach(Machine::close);
    network.close();
  }
}
