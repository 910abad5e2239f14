package io.discovery.acceptance.setup;

import static io.discovery.acceptance.setup.ScriptedHost.QUESTION;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The README's two commands, each as the first one on a new host. Packages and Maven's files come
 * from their real sources. The JDK and the Maven of this test stand in for their archives, so it
 * must run on Debian 12.
 */
@Tag("release")
@Tag("container")
class BareDebianTest {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final Pattern ENDED = Pattern.compile("(?m)^status \\d+\\n\\z");
  private static final Pattern PROGRESS =
      Pattern.compile("module \\d+ of \\d+.*, downloaded files: [1-9]");

  static List<String> suites() {
    return List.of(System.getProperty("bare.suites", "bookworm,trixie").split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("suites")
  void runReachesAnAnsweringAgentAfterOneQuestion(String suite) throws IOException {
    try (JdkMirror mirror = mirror();
        var host = new BareDebian(suite, mirror)) {
      int dns = Ports.free();
      host.start(
          "./run -dns-port=%d -http-port=%d -server-port=%d -serf-lan-port=%d"
              .formatted(dns, Ports.free(), Ports.free(), Ports.free()));
      String shown = await(host, "Ctrl-C");
      assertTrue(PROGRESS.matcher(shown).find(), shown);
      assertEquals(suite.equals("bookworm") ? 1 : 0, mirror.requests().size(), shown);
      Command dig =
          Command.of(
              "dig", "+short", "@127.0.0.1", "-p" + dns, "breakable.service.discovery", "SRV");
      Eventually.awaitTrue(
          "the service with a script check is answered",
          () -> dig.run().out().startsWith("1 1 4242 "));
      assertEquals("775\n775\n775\n", host.run("stat -c %a . .. ~").out());
    }
  }

  @ParameterizedTest
  @MethodSource("suites")
  void theTestsPassAfterOneQuestion(String suite) throws IOException {
    try (JdkMirror mirror = mirror();
        var host = new BareDebian(suite, mirror)) {
      host.start("./test");
      await(host, "\nstatus 0\n");
    }
  }

  private static JdkMirror mirror() throws IOException {
    Path jdk = Path.of(System.getProperty("java.home"));
    return new JdkMirror(jdk, Distribution.directory("mirror").resolve("jdk.tar.gz"));
  }

  /** Waits for a text on the terminal, and requires that one question came before it. */
  private static String await(BareDebian host, String text) {
    String shown =
        Eventually.await(
            "the terminal shows " + text,
            TIMEOUT,
            host::terminal,
            seen -> seen.contains(text) || ENDED.matcher(seen).find());
    System.out.println(shown);
    assertContains(shown, text, QUESTION);
    assertEquals(shown.indexOf(QUESTION), shown.lastIndexOf(QUESTION), shown);
    return shown;
  }
}
