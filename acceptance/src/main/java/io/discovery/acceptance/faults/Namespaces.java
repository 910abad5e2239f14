package io.discovery.acceptance.faults;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.HostNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * One network namespace for each agent and one for the switch between them, whose filter drops
 * packets. This machine's own network is not affected; clients connect through sockets that are
 * created inside the namespaces.
 */
public final class Namespaces implements HostNetwork, AutoCloseable {
  /** Whether this process may create network namespaces. */
  public static final boolean ALLOWED = allowed();

  private static final AtomicInteger MADE = new AtomicInteger();

  private final Namespace hub;
  private final List<Namespace> slots = new ArrayList<>();
  private final List<Relay> relays = new ArrayList<>();

  /** Creates this number of slots, each with an address in one network. */
  public Namespaces(int count) {
    String run = System.getProperty("acceptance.run", "by-hand");
    String name =
        "discovery-%s-%d-%d".formatted(run, ProcessHandle.current().pid(), MADE.getAndIncrement());
    hub = new Namespace(name);
    hub.ip("link", "add", "switch", "type", "bridge");
    hub.ip("link", "set", "switch", "up");
    for (int slot = 1; slot <= count; slot++) {
      String port = "to" + slot;
      Namespace there = new Namespace(name + "-" + slot);
      slots.add(there);
      there.ip("link", "add", "eth0", "type", "veth", "peer", "name", port, "netns", hub.name());
      there.ip("address", "add", address(slot) + "/24", "dev", "eth0");
      there.ip("link", "set", "eth0", "up");
      hub.ip("link", "set", port, "master", "switch", "up");
    }
  }

  private static boolean allowed() {
    try {
      return Files.isWritable(Path.of("/run"))
          && Command.of("unshare", "--net", "nft", "list", "tables").run().status() == 0;
    } catch (UncheckedIOException e) {
      // The program is not installed.
      return false;
    }
  }

  @Override
  public String address(int slot) {
    return "10.0.0." + slot;
  }

  /** Returns the name of a slot's namespace for ip-netns(8). */
  public String name(int slot) {
    return slots.get(slot - 1).name();
  }

  /** Connects from one slot to a port of another. */
  public Socket connect(int from, int to, int port) throws IOException {
    return slots.get(from - 1).connect(new InetSocketAddress(address(to), port)).socket();
  }

  /** Opens a UDP socket inside a slot's namespace. */
  public DatagramSocket datagrams(int slot) {
    return slots.get(slot - 1).datagrams();
  }

  @Override
  public Distribution distribution(int slot) {
    return slots.get(slot - 1).distribution();
  }

  @Override
  public void open(int slot, int http, int dns) {
    Namespace there = slots.get(slot - 1);
    for (int port : new int[] {http, dns}) {
      relays.add(new Relay(port, () -> there.connect(port)));
    }
  }

  /** Replaces all current losses by these. */
  void lose(Losses losses) {
    // The table is declared first so that the deletion succeeds; all statements take effect at
    // once.
    String rules =
        """
        table bridge faults
        delete table bridge faults
        table bridge faults {
          chain forward {
            type filter hook forward priority 0;
        %s
          }
        }
        """
            .formatted(
                losses.percent().entrySet().stream()
                    .map(each -> rule(each.getKey(), each.getValue()))
                    .collect(Collectors.joining("\n")));
    Command.of("ip", "netns", "exec", hub.name(), "nft", rules).check();
  }

  private String rule(Losses.Link way, int percent) {
    String draw = percent == Losses.ALL ? "" : "numgen random mod 100 < " + percent;
    return "ip saddr %s ip daddr %s %s drop"
        .formatted(address(way.from()), address(way.to()), draw);
  }

  @Override
  public void close() {
    relays.forEach(Relay::close);
    slots.forEach(Namespace::close);
    hub.close();
  }
}
