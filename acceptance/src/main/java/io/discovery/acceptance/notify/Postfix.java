package io.discovery.acceptance.notify;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A real Postfix on the loopback with the mailbox ops@example.lan. Needs root. */
public final class Postfix implements AutoCloseable {
  public static final String MAILBOX = "ops@example.lan";

  /** Includes the download of its package. */
  private static final Duration START = Duration.ofMinutes(5);

  private final int port = Ports.free();
  private final Path home;
  private final Process process;

  /** Starts it, after downloading its package if necessary. */
  public Postfix() throws IOException {
    home = Files.createTempDirectory("postfix");
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path output = home.resolve("output");
    process =
        new ProcessBuilder(
                "src/main/sh/postfix",
                Path.of("target/postfix").toAbsolutePath().toString(),
                home.toString(),
                "" + port)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    Eventually.await(
        "Postfix has started",
        START,
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("Postfix has ended: " + Files.readString(output));
          }
          return log();
        },
        text -> text.contains("daemon started"));
  }

  public static boolean canRun() {
    return System.getProperty("user.name").equals("root");
  }

  public int port() {
    return port;
  }

  Path certificate() {
    return home.resolve("cert.pem");
  }

  String log() throws IOException {
    return Files.readString(home.resolve("mail.log"));
  }

  /** The delivered mails, the oldest first. */
  public List<Mail> mails() throws IOException {
    Path box = home.resolve("mail/ops/new");
    List<Mail> mails = new ArrayList<>();
    if (Files.isDirectory(box)) {
      try (Stream<Path> files = Files.list(box)) {
        for (Path file :
            files.sorted(Comparator.comparingLong(each -> each.toFile().lastModified())).toList()) {
          mails.add(new Mail(Files.readString(file)));
        }
      }
    }
    return mails;
  }

  /** Waits for the mail with this number, from 1 on; fails if there is a later one. */
  Mail await(int number) {
    List<Mail> mails = Eventually.await("mail " + number, this::mails, all -> all.size() >= number);
    if (mails.size() > number) {
      throw new AssertionError("too many mails: " + mails.stream().map(Mail::subject).toList());
    }
    return mails.getLast();
  }

  @Override
  public void close() {
    process.destroy();
    Object _ = process.onExit().join();
    Command.of("rm", "-rf", home.toString()).run();
  }
}
