package io.discovery.acceptance.consul;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.TextFiles;
import io.discovery.acceptance.faults.Namespaces;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A machine of the site: a network namespace with its own {@code /etc}, {@code /var/lib} and {@code
 * /run}, and a few commands that replace those of the system.
 */
public final class Machine implements AutoCloseable {
  /** Files in {@code /etc} that every program needs. */
  private static final List<String> COMMON =
      List.of("passwd", "group", "nsswitch.conf", "ld.so.cache", "alternatives", "ssl");

  /**
   * Enters the machine, whose directory and name are the first two arguments, and runs the third.
   */
  private static final String ENTER =
      """
      for each in etc run var/lib; do mount --bind "$1/$each" "/$each"; done
      hostname "$2"
      cd /
      PATH="$1/bin:$PATH" exec bash -euo pipefail -c "$3"
      """;

  private final Namespaces network;
  private final int slot;
  private final String name;
  private final Path directory;

  /**
   * Creates a machine on which nothing runs yet.
   *
   * @param slot position in the network, from 1 on
   * @param hosts the text of {@code /etc/hosts}
   * @param consul Consul's command
   */
  public Machine(Namespaces network, int slot, String name, String hosts, Path consul) {
    this.network = network;
    this.slot = slot;
    this.name = name;
    this.directory = Distribution.directory("consul-" + name);
    try {
      for (String each : List.of("bin", "run", "var/lib", "etc/dnsmasq.d", "etc/consul")) {
        Files.createDirectories(directory.resolve(each));
      }
      for (String each : COMMON) {
        copy(Path.of("/etc", each));
      }
      Files.createDirectories(directory.resolve("etc/discovery/conf.d"));
      Files.writeString(directory.resolve("etc/hosts"), hosts);
      // As the package of discovery creates it.
      append("etc/group", "discovery:x:777:\n");
      Path commands = directory.resolve("bin");
      Files.createSymbolicLink(commands.resolve("consul"), consul);
      Files.createSymbolicLink(commands.resolve("discovery"), Distribution.BUILT.launcher());
      write("/usr/local/sbin/systemctl", resource("systemctl"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void copy(Path from) {
    Command.of("cp", "-a", from.toString(), directory.resolve("etc").toString()).check();
  }

  private void append(String file, String line) throws IOException {
    Path to = directory.resolve(file);
    Files.writeString(to, Files.readString(to) + line);
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = Objects.requireNonNull(Machine.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
    }
  }

  /** Returns the name of the machine, which is also its node name. */
  public String name() {
    return name;
  }

  /** Returns its address in the network. */
  public String address() {
    return network.address(slot);
  }

  /** Writes a file of the machine; files below {@code /usr/local/sbin} are executable. */
  public void write(String path, String text) {
    String commands = "/usr/local/sbin/";
    boolean command = path.startsWith(commands);
    Path file =
        directory.resolve(command ? "bin/" + path.substring(commands.length()) : path.substring(1));
    TextFiles.write(file, text);
    if (command && !file.toFile().setExecutable(true)) {
      throw new IllegalStateException(file + " cannot be made executable");
    }
  }

  /**
   * Runs a bash script that ends at the first failing command; services that it starts keep
   * running.
   */
  public Command.Finished run(String commands) {
    String[] enter = {"ip", "netns", "exec", network.name(slot), "unshare", "--uts"};
    String[] bash = {"bash", "-euc", ENTER, "enter", directory.toString(), name, commands};
    String[] line = new String[enter.length + bash.length];
    System.arraycopy(enter, 0, line, 0, enter.length);
    System.arraycopy(bash, 0, line, enter.length, bash.length);
    return Command.of(line).run();
  }

  /** Opens a UDP socket on the machine. */
  public DatagramSocket datagrams() {
    return network.datagrams(slot);
  }

  /** Ends all processes of the machine. */
  @Override
  public void close() {
    String running = Command.of("ip", "netns", "pids", network.name(slot)).run().out();
    running.lines().forEach(pid -> Command.of("kill", "-KILL", pid).run());
  }
}
