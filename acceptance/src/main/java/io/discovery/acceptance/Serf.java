package io.discovery.acceptance;

import io.discovery.freeports.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Debian's unmodified Serf agent. */
public final class Serf implements AutoCloseable {
  private final String name;
  private final String rpc;
  private final Path log;
  private final Process process;

  private Serf(String name, String rpc, Path log, Process process) {
    this.name = name;
    this.rpc = rpc;
    this.log = log;
    this.process = process;
  }

  /**
   * Starts an agent that joins another member.
   *
   * @param address its own IP address
   * @param member {@code ip:port} of the other member's gossip
   * @param more arguments
   */
  public static Serf start(String name, String address, String member, String... more) {
    String rpc = address + ":" + Ports.free();
    List<String> line = new ArrayList<>(List.of("serf", "agent", "-node=" + name));
    line.addAll(List.of("-bind=" + address + ":" + Ports.free(), "-rpc-addr=" + rpc));
    line.add("-retry-join=" + member);
    line.addAll(List.of(more));
    Path log = Distribution.directory(name).resolve("serf.log");
    ProcessBuilder serf = new ProcessBuilder(line).redirectErrorStream(true);
    return new Serf(name, rpc, log, Unchecked.get(serf.redirectOutput(log.toFile())::start));
  }

  /** Returns the name of the agent. */
  public String name() {
    return name;
  }

  /** Runs a verb of the {@code serf} command. */
  public Command.Finished ask(String verb, String... more) {
    List<String> line = new ArrayList<>(List.of("serf", verb, "-rpc-addr=" + rpc));
    line.addAll(List.of(more));
    return Command.of(line.toArray(String[]::new)).run();
  }

  /** Returns the status of a member in this agent's list: alive, failed, left, or nothing. */
  public String sees(String member) {
    Matcher line =
        Pattern.compile("(?m)^" + Pattern.quote(member) + "\\s+\\S+\\s+(\\S+)")
            .matcher(ask("members").out());
    return line.find() ? line.group(1) : "";
  }

  /** Returns the complete log. */
  public String logged() {
    return TextFiles.read(log);
  }

  /** Kills the process with SIGKILL, as a power failure would. */
  public void kill() {
    Unchecked.run(process.destroyForcibly()::waitFor);
  }

  @Override
  public void close() {
    kill();
  }
}
