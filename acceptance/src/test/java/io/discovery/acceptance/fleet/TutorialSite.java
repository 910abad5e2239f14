package io.discovery.acceptance.fleet;

import com.github.dockerjava.api.model.Capability;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Page;
import io.discovery.acceptance.Transcript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.testcontainers.containers.Network;

/**
 * The machines of docs/start/tutorial.md. They have their own network and Puppet server, because
 * the pages use fixed names and the environment {@code production}. Hosts are separated by spaces.
 */
final class TutorialSite implements AutoCloseable {
  static final String CHECKOUT = "/usr/src/discovery";

  private static final Path RESOURCES = Path.of("src/test/resources/manual");

  private static final String RELEASE = "/srv/discovery-release";

  /** A release takes half a minute of CPU time, and may get a small share of a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Gives a launcher an option of the JVM, as a script of sed. */
  private static final String SET_OPTION =
      "s/{DISCOVERY_JAVA_OPTS:-[^}]*}/{DISCOVERY_JAVA_OPTS:-%s}/";

  /** Weak compression saves CPU time. The socket of GnuPG's agent needs a short path. */
  private static final String MAKE_RELEASE =
      """
      export DISCOVERY_ALLOW_OLD_JDK=yes DPKG_DEB_COMPRESSOR_LEVEL=1 XDG_DATA_HOME="$(mktemp -d)"
      trap 'rm -rf "$XDG_DATA_HOME" "$0.d"' EXIT
      mkdir "$0.d"
      cp -a agent/dist/target/discovery "$0.d/"
      sed -i "$2" "$0.d/discovery/bin/discovery"
      packaging/release "$0.d/release" apt "$1" "$0.d/discovery"
      tar -cf "$0" -C "$0.d/release" .
      """;

  private static final String SOURCES =
      """
      tar -cf "$0" --exclude=target --exclude=src/test run pom.xml LICENSE agent/dist packaging \\
        puppet-module examples
      """;

  private final Images images = Images.made(Products.PROJECT);
  private final Map<String, Machine> machines = new ConcurrentHashMap<>();
  private final Network network = Machine.network();

  void bootPuppetServer() {
    PuppetServer.start(prepare(Machine.of(network, images.server(), "puppet")));
  }

  /** Makes a release whose agent has an option of the JVM, and copies it to the Puppet server. */
  void deliverRelease(String version, String option) {
    deliver(RELEASE, MAKE_RELEASE, version, SET_OPTION.formatted(option));
  }

  /** Adds a checkout. With the archive of the delivered release, its ./run has nothing to build. */
  void checkOut() {
    deliver(CHECKOUT, SOURCES);
    shell(
        "puppet",
        """
        set -e
        mkdir -p %1$s/agent/dist/target/discovery
        cd %1$s/agent/dist/target
        tar -C discovery --strip-components=1 -xzf %2$s/discovery-*.tar.gz
        sed -i '%3$s' discovery/bin/discovery
        touch discovery.fingerprint
        """
            .formatted(CHECKOUT, RELEASE, SET_OPTION.formatted("")));
  }

  /** Replaces a directory of the Puppet server by the archive that a script writes here to $0. */
  private void deliver(String directory, String script, String... arguments) {
    Path archive = Distribution.directory("manual").resolve("delivery.tar");
    String[] words =
        Stream.concat(Stream.of("-ec", script, archive.toString()), Stream.of(arguments))
            .toArray(String[]::new);
    Command.of(Path.of("bash"), words).in(Products.PROJECT).within(TIMEOUT).check();
    machine("puppet").copy(archive, "/srv/delivery.tar");
    Command.of("rm", archive.toString()).check();
    shell(
        "puppet",
        "rm -rf %1$s; mkdir %1$s; tar -C %1$s -xof /srv/delivery.tar".formatted(directory));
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

  void powerOff(String hosts) {
    each(hosts, name -> machine(name).powerOff());
  }

  /** In the order of their addresses, the machines get the same ones again. */
  void powerOn(String hosts) {
    Stream.of(hosts.split(" ", -1))
        .map(this::machine)
        .sorted(Comparator.comparing(Machine::address))
        .forEach(Machine::powerOn);
    each(hosts, name -> machine(name).awaitBoot());
  }

  Machine machine(String name) {
    return Objects.requireNonNull(machines.get(name), name);
  }

  /** Executes a block of a page on these hosts at the same time. */
  void run(String hosts, Page page, String name) {
    run(hosts, page.block("run: " + name));
  }

  /** Executes a {@link Transcript}. */
  void run(String hosts, String transcript) {
    each(hosts, name -> Transcript.run(transcript, line -> machine(name).shell(line)));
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

  Environment production() {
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
