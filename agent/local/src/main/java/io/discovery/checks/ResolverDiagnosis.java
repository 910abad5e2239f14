package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.values.Sha256;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.definition.CheckKind;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Finds the file that keeps the machine's resolver from forwarding. The texts contain no time and
 * no count, because they become a Puppet fact. Blocks.
 */
final class ResolverDiagnosis {
  /** The most that is read of a file, in bytes; these files have a few lines. */
  private static final int MAX_FILE = 1 << 20;

  private final CheckKind.Resolver kind;
  private final Path resolvConf;

  ResolverDiagnosis(CheckKind.Resolver kind, Path resolvConf) {
    this.kind = kind;
    this.resolvConf = resolvConf;
  }

  /** A running resolver keeps its configuration, so a damaged file is a problem of the future. */
  CheckResult resolved(String name) {
    String damage = damage();
    return damage.isEmpty()
        ? new CheckResult(CheckStatus.PASSING, name + " resolves")
        : new CheckResult(CheckStatus.WARNING, name + " still resolves, but " + damage);
  }

  /**
   * Names the most likely cause.
   *
   * @param stopped whether the resolver's unit is known not to run
   */
  CheckResult failed(String symptom, boolean stopped) {
    return CheckResult.critical(symptom + ": " + cause(stopped));
  }

  private String cause(boolean stopped) {
    String damage = damage();
    if (!damage.isEmpty()) {
      return damage;
    }
    String unit = kind.unit();
    if (stopped) {
      return "%s is not running and must be started; to see why it stopped, run: %s"
          .formatted(unit, ShellWords.of("journalctl", "-u", unit));
    }
    Optional<InetAddress> other = firstNameServer().filter(server -> !isLocal(server));
    if (other.isPresent()) {
      return "%s sends queries to %s; list this machine's resolver as the first nameserver"
          .formatted(resolvConf, other.get().getHostAddress());
    }
    String resolver = unit.isEmpty() ? "the resolver" : unit;
    return kind.file().isEmpty()
        ? "%s does not forward the domain to the agent; set up forwarding, and check the nameservers in %s"
            .formatted(resolver, resolvConf)
        : ("%s does not forward as configured in %s; restart the resolver; if that does not help,"
                + " check that the resolver reads this file and is listed in %s")
            .formatted(resolver, kind.file(), resolvConf);
  }

  /** What is wrong with the file, with the remedy; empty if nothing is known to be. */
  private String damage() {
    if (kind.file().isEmpty()) {
      return "";
    }
    Path file = Path.of(kind.file());
    String remedy = "; restore it, for instance with a Puppet run";
    if (Files.notExists(file)) {
      return file + " is missing" + remedy;
    }
    boolean changed =
        !kind.sha256().isEmpty()
            && read(file).filter(content -> !Sha256.hex(content).equals(kind.sha256())).isPresent();
    return changed ? file + " was changed" + remedy : "";
  }

  private Optional<InetAddress> firstNameServer() {
    return read(resolvConf).stream()
        .flatMap(content -> new String(content, StandardCharsets.UTF_8).lines())
        .map(line -> line.split("\\s+", -1))
        .filter(words -> words.length > 1 && words[0].equals("nameserver"))
        .flatMap(words -> parse(words[1]).stream())
        .findFirst();
  }

  static Optional<InetAddress> parse(String address) {
    try {
      return Optional.of(InetAddress.ofLiteral(address));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return true; // unknown, so the file is not blamed
    }
  }

  /** Empty if the agent may not read the file. Opening a pipe would block. */
  private static Optional<byte[]> read(Path file) {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(in.readNBytes(MAX_FILE));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
