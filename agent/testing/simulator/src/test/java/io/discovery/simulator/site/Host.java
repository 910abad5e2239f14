package io.discovery.simulator.site;

import io.discovery.backend.access.AgentTokens;
import io.discovery.command.Response;
import io.discovery.os.TemporaryDirectory;
import io.discovery.simulator.disk.SimulatedDisk;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A machine of the site: what is true of it, whatever the agents say. */
final class Host {
  static final String DATACENTER = "dc1";
  static final int SERVER_PORT = 8300;

  /** The agent's configuration directory, and its copy of Puppet's state. */
  static final String CONFIG = "conf.d";

  static final String PUPPET = "puppet";

  static final Response NO_ANSWER = new Response(0, new byte[0], 0, false, null);

  /** What can be wrong with one machine. */
  enum Fault {
    POWERED_OFF,
    AGENT_KILLED,
    /** The process gets no CPU time. */
    PAUSED,
    /** It reaches only the other machines with this fault. */
    PARTITIONED,
    GOSSIP_BLOCKED,
    RPC_BLOCKED,
    /** A connection stalls at its first large packet. */
    SMALL_MTU,
    AGENT_TOKEN_REVOKED,
    DNS_TOKEN_REVOKED,
    DISK_HANGS,
    DISK_FULL
  }

  final Site site;
  final int number;
  final boolean server;
  final String name;
  final String ip;
  final Path directory;
  final List<HostProcess> processes = new ArrayList<>();
  final List<ServiceInstance> instances = new ArrayList<>();

  /** The machines whose server port it cannot reach, once for each fault. */
  final List<Host> cutFrom = new ArrayList<>();

  /** Faults of one kind may overlap. */
  private final List<Fault> faults = new ArrayList<>();

  long repairedAt;
  long clockOffsetMillis;
  int boots;

  /** The services that it has fetched since its installation and the last step of its clock. */
  final Set<String> cached = new HashSet<>();

  /** Whether it is off for a reboot. */
  boolean reboots;

  /** Whether its agent has left for good, so that nobody expects its instances. */
  boolean hasLeft;

  /** From its leave until its agent and its service run again. */
  boolean countsAsNew;

  SimulatedDisk disk;
  Puppet puppet;
  @Nullable AgentProcess agent;

  Host(Site site, int number, boolean server, Path parent) {
    this.site = site;
    this.number = number;
    this.server = server;
    name = (server ? "server" : "client") + number;
    ip = "192.0.2." + number;
    directory = parent.resolve(name);
    disk = new SimulatedDisk(site.world.random());
    puppet = new Puppet(this);
  }

  ServiceInstance instance(String service) {
    return instances.stream().filter(it -> it.service.equals(service)).findAny().orElseThrow();
  }

  ServiceInstance web() {
    return instances.getFirst();
  }

  /** Its units start in any order. Puppet installs them on a new machine. */
  void boot() {
    boots++;
    reboots = false;
    HostProcess init = new HostProcess(site, this);
    init.after(site.random.between(0, 2 * Site.SECOND), this::startAgent);
    init.after(site.random.between(0, 10 * Site.SECOND), puppet::startDaemon);
    init.after(site.random.between(0, 20 * Site.SECOND), puppet::startServices);
  }

  void losePower() {
    List.copyOf(processes).forEach(HostProcess::end);
    instances.forEach(each -> each.runs = false);
    var _ = disk.losePower();
  }

  void startAgent() {
    if (agent == null
        && Files.exists(directory.resolve(CONFIG))
        && Stream.of(Fault.POWERED_OFF, Fault.AGENT_KILLED, Fault.PAUSED, Fault.DISK_FULL)
            .noneMatch(this::has)) {
      agent = new AgentProcess(site, this);
    }
  }

  /** A request to its agent. */
  CompletableFuture<Response> request(String method, String target, byte[] body) {
    return agent != null && agent.serves
        ? agent.request(method, target, body)
        : CompletableFuture.completedFuture(NO_ANSWER);
  }

  CompletableFuture<Response> request(String method, String target) {
    return request(method, target, new byte[0]);
  }

  /** Writes a file, in which {@code '} stands for {@code "}. */
  void write(String file, String content) {
    Path path = directory.resolve(file);
    unchecked(() -> {
      Files.createDirectories(path.getParent());
      Files.writeString(path, content.replace('\'', '"'));
      Files.setLastModifiedTime(path, FileTime.fromMillis(site.world.now() / Site.MILLI));
    });
    if (agent != null && file.startsWith(CONFIG)) {
      agent.process.changedFiles.release();
    }
  }

  /** Deletes the log and the other data of its agent. */
  void deleteData() {
    delete(directory.resolve("data"));
    disk = new SimulatedDisk(site.world.random());
    instances.forEach(each -> each.maintenance = false);
  }

  /** Deletes everything, while the machine is off. */
  void reinstall() {
    deleteData();
    delete(directory);
    puppet = new Puppet(this);
    cached.clear();
    site.promises.files(name, "");
  }

  static void delete(Path directory) {
    if (Files.exists(directory)) {
      unchecked(() -> TemporaryDirectory.remove(directory));
    }
  }

  static void unchecked(Closeable action) {
    try {
      action.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The accessor and the secret of one of its tokens. */
  String token(AgentTokens.Kind kind) {
    return new UUID(number, kind == AgentTokens.Kind.DNS ? 1 : 0).toString();
  }

  void add(Fault fault) {
    faults.add(fault);
  }

  void remove(Fault fault) {
    faults.remove(fault);
  }

  boolean has(Fault fault) {
    return faults.contains(fault);
  }

  /**
   * Whether its agent runs, and nothing but gossip may be wrong with it. Rebuilt servers need
   * gossip, because it is their only proof that an agent belongs to them.
   */
  boolean isSound() {
    int harmless = site.rebuilds > 0 ? 0 : Collections.frequency(faults, Fault.GOSSIP_BLOCKED);
    return serves() && cutFrom.isEmpty() && faults.size() == harmless;
  }

  boolean hasFault() {
    return !faults.isEmpty();
  }

  boolean serves() {
    return agent != null && agent.serves && !agent.leaves;
  }

  boolean runs() {
    return serves() && !has(Fault.PAUSED);
  }

  boolean reaches(Host other) {
    return isOpen(other, Fault.RPC_BLOCKED)
        && !cutFrom.contains(other)
        && !other.cutFrom.contains(this);
  }

  boolean isOpen(Host other, Fault port) {
    return !has(port)
        && !other.has(port)
        && !has(Fault.POWERED_OFF)
        && !other.has(Fault.POWERED_OFF)
        && has(Fault.PARTITIONED) == other.has(Fault.PARTITIONED);
  }

  @Override
  public String toString() {
    return faults.isEmpty() ? name : name + faults;
  }
}
