package io.discovery.acceptance.fleet;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Facter;
import io.discovery.acceptance.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * A container that boots systemd as process 1.
 *
 * <p>Source of the flags: systemd's CONTAINER_INTERFACE; the capability and the open filters are
 * what the sandboxes of units need for their own mounts.
 */
final class Machine implements AutoCloseable {
  static final String DOMAIN = "example.test";

  /** Timeout of a program inside the machine, sufficient on a busy host. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Four times the default, because all Puppet runs wait for the one interpreter of the server. */
  private static final int PUPPET_SERVER_SHARES = 4_096;

  /** Timeout of a boot, which takes two seconds on an idle host. */
  private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(2);

  /** Only SHA-256, which is enough for apt. */
  private static final String HASHES = "--no-md5 --no-sha1 --no-sha512";

  private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

  private final GenericContainer<?> container;
  private final String name;
  private volatile boolean frozen;

  private Machine(GenericContainer<?> container, String name) {
    this.container = container;
    this.name = name;
  }

  /**
   * Boots a machine from this image.
   *
   * @param more capabilities beyond those that systemd needs
   */
  static Machine of(Network network, String image, String name, Capability... more) {
    Capability[] capabilities = Arrays.copyOf(more, more.length + 1);
    capabilities[more.length] = Capability.SYS_ADMIN;
    String fqdn = name + "." + DOMAIN;
    GenericContainer<?> container =
        new GenericContainer<>(DockerImageName.parse(image))
            .withImagePullPolicy(wanted -> false)
            .withNetwork(network)
            .withNetworkAliases(name, fqdn)
            .withLabels(labels())
            .withFileSystemBind(CGROUPS.toString(), CGROUPS.toString(), BindMode.READ_WRITE)
            .withTmpFs(Map.of("/run", "exec", "/run/lock", "", "/tmp", "exec"))
            .withEnv("container", "docker")
            .withCreateContainerCmdModifier(command -> {
              command.withHostName(fqdn);
              HostConfig host = Objects.requireNonNull(command.getHostConfig());
              host.withSecurityOpts(List.of("seccomp=unconfined", "apparmor=unconfined"));
              host.withCapAdd(capabilities);
              host.withCgroupnsMode("host");
              host.withCpuShares(name.equals("puppet") ? PUPPET_SERVER_SHARES : null);
            });
    if (!Files.exists(CGROUPS.resolve("cgroup.controllers"))) {
      container.withEnv(
          "SYSTEMD_PROC_CMDLINE",
          "systemd.unified_cgroup_hierarchy=0 SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1");
    }
    container.start();
    Machine machine = new Machine(container, name);
    machine.write("/etc/facter/facter.conf", Facter.configuration());
    machine.awaitBoot("running");
    return machine;
  }

  private void awaitBoot(String states) {
    // For each copied file the engine mounts the cgroups again, and those mounts would stay in the
    // machine. With thousands of them, systemd needs half a minute to start a sandboxed unit.
    run("mount", "--make-private", "/").requireSuccess();
    Eventually.await(
        name + " has booted",
        BOOT_TIMEOUT,
        () -> run("systemctl", "is-system-running", "--wait").out().strip(),
        state -> state.matches(states));
  }

  /** Has systemd stop all units, as the power button does. */
  void powerOff() {
    signal("RTMIN+4");
    awaitOff();
  }

  /** A container also ends where a machine would boot again. */
  void awaitOff() {
    Eventually.awaitTrue(name + " is off", () -> !container.isRunning());
  }

  /**
   * Stops all processes at once, and no packet tells the other machines. They are only frozen until
   * {@link #powerOn}, because the engine would give the address of an ended container to another.
   */
  void cutPower() {
    shell("ip link set eth0 down").requireSuccess();
    container.getDockerClient().pauseContainerCmd(container.getContainerId()).exec();
    frozen = true;
  }

  /** Starts the machine again, with its disk and the lowest free address. */
  void powerOn() {
    if (frozen) {
      signal("KILL");
      awaitOff();
      frozen = false;
    }
    container.getDockerClient().startContainerCmd(container.getContainerId()).exec();
  }

  /** Waits for the end of a later boot, in which units may fail. */
  void awaitBoot() {
    awaitBoot("running|degraded");
  }

  /** Creates a network without a way out. */
  static Network network() {
    return Network.builder()
        .createNetworkCmdModifier(command -> command.withInternal(true).withLabels(labels()))
        .build();
  }

  /** The label that distinguishes the containers of this run. */
  static Map<String, String> labels() {
    return Map.of("io.discovery.acceptance", System.getProperty("acceptance.run", "by-hand"));
  }

  String name() {
    return name;
  }

  String fqdn() {
    return name + "." + DOMAIN;
  }

  /** Returns the address, which is reachable from this machine. */
  String address() {
    return container.getContainerInfo().getNetworkSettings().getNetworks().values().stream()
        .map(ContainerNetwork::getIpAddress)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the address from which connections of the tests arrive. */
  String gateway() {
    String network = Objects.requireNonNull(container.getNetwork()).getId();
    return container
        .getDockerClient()
        .inspectNetworkCmd()
        .withNetworkId(network)
        .exec()
        .getIpam()
        .getConfig()
        .getFirst()
        .getGateway();
  }

  Finished run(String... line) {
    String[] bounded = new String[line.length + 2];
    bounded[0] = "timeout";
    bounded[1] = TIMEOUT.toSeconds() + "s";
    System.arraycopy(line, 0, bounded, 2, line.length);
    ExecResult result =
        Unchecked.get(() -> container.execInContainer(StandardCharsets.UTF_8, bounded));
    return new Finished(result.getExitCode(), result.getStdout(), result.getStderr());
  }

  /** Sends a signal to process 1. It accepts a stop signal only from outside the container. */
  void signal(String name) {
    container
        .getDockerClient()
        .killContainerCmd(container.getContainerId())
        .withSignal(name)
        .exec();
  }

  /** Runs a bash script that ends at the first failing command. */
  Finished shell(String script) {
    return run("bash", "-euo", "pipefail", "-c", script);
  }

  /** Writes a world-readable file. */
  void write(String path, String text) {
    // A copy through the engine would cost several processes more.
    run("sh", "-c", "printf %s \"$2\" | install -D -m 644 /dev/stdin \"$1\"", "sh", path, text)
        .requireSuccess();
  }

  /** Copies a file or directory of this machine into the container. */
  void copy(Path from, String to) {
    container.copyFileToContainer(MountableFile.forHostPath(from), to);
  }

  /** Puts a package into the machine's package source and replaces other versions. */
  void offer(Path debianPackage) {
    String file = debianPackage.getFileName().toString();
    shell("rm -f /srv/packages/" + file.replaceFirst("_.*", "_") + "*").requireSuccess();
    copy(debianPackage, "/srv/packages/" + file);
    index();
  }

  /** Updates apt's index of the package source. */
  void index() {
    shell(
            "cd /srv/packages && apt-ftparchive "
                + HASHES
                + " packages . > Packages && apt-get update -qq")
        .requireSuccess();
  }

  String read(String path) {
    return run("cat", path).requireSuccess().out();
  }

  /** Saves the journal, then ends the machine. */
  @Override
  public void close() {
    try {
      if (frozen || !container.isRunning()) {
        return;
      }
      Path journals = Distribution.BUILT.home().resolve("../../../../target/acceptance/nodes");
      Files.createDirectories(journals.normalize());
      Files.writeString(
          journals.resolve(name + ".journal").normalize(),
          run("journalctl", "--no-pager", "-o", "short-precise").out());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      container.stop();
    }
  }
}
