package io.discovery.simulator.answers;

import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.registry.Node;
import io.discovery.simulator.disk.SimulatedDisk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A machine of the site: what is true of it, whatever the agents say. */
final class Host {
  static final String DATACENTER = "dc1";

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

  final int number;
  final boolean server;
  final String name;
  final String ip;
  final String address;
  final List<ServiceInstance> instances = new ArrayList<>();

  /** The machines whose server port it cannot reach, once for each fault. */
  final List<Host> cutFrom = new ArrayList<>();

  /** Faults of one kind may overlap. */
  private final List<Fault> faults = new ArrayList<>();

  long repairedAt;
  UUID id;
  SimulatedDisk disk;
  @Nullable UUID storedCluster;
  @Nullable AgentProcess process;

  Host(int number, boolean server, UUID id, SimulatedDisk disk) {
    this.number = number;
    this.server = server;
    this.id = id;
    this.disk = disk;
    name = (server ? "server" : "client") + number;
    ip = "192.0.2." + number;
    address = ip + ":8300";
  }

  Node node() {
    return Node.ofAgent(name, id.toString(), ip);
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

  /** Whether its agent runs, and nothing but gossip may be wrong with it. */
  boolean isSound() {
    return process != null
        && cutFrom.isEmpty()
        && faults.size() == Collections.frequency(faults, Fault.GOSSIP_BLOCKED);
  }

  boolean runs() {
    return process != null && !has(Fault.PAUSED);
  }

  boolean reaches(Host other) {
    return isOpen(other, Fault.RPC_BLOCKED)
        && !cutFrom.contains(other)
        && !other.cutFrom.contains(this);
  }

  boolean gossipsWith(Host other) {
    return other.runs() && isOpen(other, Fault.GOSSIP_BLOCKED);
  }

  private boolean isOpen(Host other, Fault port) {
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
