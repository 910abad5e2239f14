package io.discovery.acceptance.git;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** OpenSSH's server on the loopback. It admits the present user with one Ed25519 key. */
public final class Sshd implements AutoCloseable {
  private final Path home;
  private final int port = Ports.free();
  private final Process process;

  /** Starts the server, with its keys and its log in this directory. */
  public Sshd(Path home) throws IOException {
    this.home = home;
    for (String key : new String[] {"host", "client"}) {
      Command.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key).in(home).check();
    }
    if (System.getProperty("user.name").equals("root")) {
      // Its unit creates this directory; a server that runs as root does not start without it.
      Files.createDirectories(Path.of("/run/sshd"));
    }
    Path configuration =
        Files.writeString(
            home.resolve("sshd_config"),
            """
            ListenAddress 127.0.0.1:%d
            HostKey %2$s/host
            AuthorizedKeysFile %2$s/client.pub
            PasswordAuthentication no
            KbdInteractiveAuthentication no
            StrictModes no
            PidFile none
            """
                .formatted(port, home));
    Path log = home.resolve("sshd.log");
    process =
        new ProcessBuilder("/usr/sbin/sshd", "-D", "-e", "-f", configuration.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Eventually.awaitText("sshd listens", () -> Files.readString(log), "listening");
    trust("host");
  }

  /** Replaces the client's key by one that ssh-keygen creates with these options. */
  void replaceClientKey(String options) {
    Command.of("sh", "-c", "rm client && ssh-keygen -q -f client -N '' " + options)
        .in(home)
        .check();
  }

  /** Writes known_hosts with the key "host", which is right, or "client", which is wrong. */
  void trust(String key) throws IOException {
    Files.writeString(
        knownHosts(), "[127.0.0.1]:" + port + " " + Files.readString(home.resolve(key + ".pub")));
  }

  /** Returns the address of a repository on this server. */
  public String url(Path repository) {
    return "ssh://" + System.getProperty("user.name") + "@127.0.0.1:" + port + repository;
  }

  /** Returns the value of {@code GIT_SSH_COMMAND} with which Git reaches this server. */
  public String command() {
    return "ssh -F none -o IdentitiesOnly=yes -i '%s' -o UserKnownHostsFile='%s'"
        .formatted(clientKey(), knownHosts());
  }

  Path clientKey() {
    return home.resolve("client");
  }

  Path knownHosts() {
    return home.resolve("known_hosts");
  }

  @Override
  public void close() {
    process.destroy();
  }
}
