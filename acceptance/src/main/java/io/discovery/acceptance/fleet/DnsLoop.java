package io.discovery.acceptance.fleet;

import io.discovery.acceptance.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * Queries a node's agent every 10 ms from inside the node: does the service have an answer, and
 * does its port accept a connection at that moment?
 */
public final class DnsLoop {
  private static final String PROGRAM = "/usr/local/lib/dns-loop.rb";

  private final Machine machine;
  private final String file;

  private DnsLoop(Machine machine, String file) {
    this.machine = machine;
    this.file = file;
  }

  /**
   * One answer.
   *
   * @param millis time of the query since the loop began
   * @param result the number of records, a code such as {@code rcode3}, {@code silent}, {@code
   *     refused}
   * @param port {@code open} or {@code shut} for an answer with records, else {@code -}
   */
  public record Answer(long millis, String result, String port) {
    static Answer of(String line) {
      String[] words = line.split(" ", 3);
      return new Answer(Long.parseLong(words[0]), words[1], words[2]);
    }

    /** Returns whether the answer has an endpoint of the service. */
    public boolean answered() {
      return !result.equals("0") && Character.isDigit(result.charAt(0));
    }

    /** Returns whether the answer names an endpoint that accepts no connection. */
    public boolean wrong() {
      return port.equals("shut");
    }
  }

  static DnsLoop begin(Machine machine, String service, int port) {
    machine.write(PROGRAM, program());
    String file = "/var/tmp/dns-loop-" + service;
    String name = service + ".service.discovery.";
    machine
        .shell(
            "rm -f %5$s && systemd-run -q --unit=dns-loop-%1$s ruby %2$s %3$s %4$d %5$s"
                .formatted(service, PROGRAM, name, port, file))
        .requireSuccess();
    DnsLoop loop = new DnsLoop(machine, file);
    Eventually.awaitTrue("the loop sends queries", () -> loop.result().size() > 1);
    return loop;
  }

  /** Returns all answers so far, in order. */
  public List<Answer> result() {
    // The loop creates the file when it begins.
    return machine
        .run("cat", file)
        .out()
        .lines()
        .filter(line -> line.matches("\\d+ \\S+ \\S+"))
        .map(Answer::of)
        .toList();
  }

  /** Ends the loop and returns all answers. */
  public List<Answer> end() {
    machine
        .run("systemctl", "stop", file.substring(file.lastIndexOf('/') + 1) + ".service")
        .requireSuccess();
    return result();
  }

  private static String program() {
    try (InputStream in =
        Objects.requireNonNull(DnsLoop.class.getResourceAsStream("dns-loop.rb"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
