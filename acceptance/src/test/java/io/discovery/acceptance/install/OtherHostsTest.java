package io.discovery.acceptance.install;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The hosts of docs/start/install.md for which there is no container: Debian 12 and arm64. */
@Tag("release")
class OtherHostsTest {
  /** The emulator needs half a minute of CPU time for the start. */
  private static final Duration START = Duration.ofMinutes(5);

  @TempDir private Path home;

  @Test
  void aptInstallsFromAWebServerOnANewDebianWithoutAWarning() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "debootstrap needs root");
    Shell shell = new Shell(home);
    try (WebServer server = new WebServer(home)) {
      server.published().packages("apt", "1.0", Distribution.BUILT.home()).check();
      shell.run(
          """
          . "$1/spec/bin/debian-suite.bash"
          debootstrap --variant=minbase "$2" root "$(mirror "$2")"
          rm root/etc/apt/sources.list
          cp published/discovery.sources root/etc/apt/sources.list.d/
          """,
          Published.PROJECT,
          "bookworm");
      // The mounts end with their namespace.
      String output =
          shell.run(
              """
              unshare --mount sh -ec 'mount -t proc proc root/proc; mount --rbind /dev root/dev
                chroot root sh -ec "apt-get update; apt-get install -y discovery; discovery version -v"'
              rm -rf --one-file-system root
              """);
      assertFalse(output.matches("(?sm).*(^[WNE]: |[Ww]arning).*"), output);
      assertContains(output, "Setting up discovery (1.0)");
    }
  }

  @Test
  void thePackageForArm64RunsAScriptCheckAndAnswersDnsInAnEmulator() {
    Shell shell = new Shell(home);
    shell
        .script(
            """
            jdk=$2/.cache/discovery/jdk-25-arm64
            "$1/packaging/fetch-debian" trixie arm64 "$jdk" openjdk-25-jdk-headless
            "$1/packaging/fetch-debian" trixie arm64 root libc6 libgcc-s1 libstdc++6 zlib1g
            "$1/packaging/fetch-debian" trixie amd64 qemu qemu-user
            "$1/packaging/cross-build" arm64 "$jdk"/usr/lib/jvm/java-25-openjdk-arm64/jmods arm64
            """,
            Published.PROJECT,
            System.getProperty("user.home"))
        .with("JAVA25_HOME", System.getProperty("java.home"))
        .check();
    Published.local(home).packages("apt", "1.0", home.resolve("arm64")).check();
    String depends = shell.run("dpkg-deb --field published/apt/pool/*_arm64.deb Depends");
    assertTrue(depends.matches("libc6 \\(.*\\), libgcc-s1, libstdc\\+\\+6, zlib1g"), depends);
    assertEquals("", shell.run("find arm64 -name '*.debuginfo'"));
    shell.run(
        """
        . <(grep ^JAVA_VERSION= arm64/runtime/release)
        grep -F "pkg:generic/openjdk@$JAVA_VERSION" arm64/sbom.cdx.json
        """);
    // The wrapper saves a registration of the emulator with the kernel. The options of the tests
    // demand a start cache, which this package does not have.
    shell.run(
        """
        dpkg-deb --extract published/apt/pool/*_arm64.deb root
        ln -s usr/lib root/lib
        sed -i '1a unset DISCOVERY_JAVA_OPTS' root/usr/lib/discovery/bin/discovery
        java=$PWD/root/usr/lib/discovery/runtime/bin/discovery
        mv "$java" "$java.arm64"
        cat >"$java" <<T
        #!/bin/sh
        exec $PWD/qemu/usr/bin/qemu-aarch64 -cpu neoverse-n1 -L $PWD/root $java.arm64 -XX:TieredStopAtLevel=1 "\\$@"
        T
        chmod +x "$java"
        """);
    Distribution arm64 = new Distribution(home.resolve("root/usr/lib/discovery"));
    try (Agent agent = Agent.server(arm64, Distribution.directory("arm64"), List.of())) {
      Eventually.await("the agent has started", START, agent::logged, log -> !log.isEmpty());
      agent.ready();
      agent.drop(
          "web.json",
          """
          {"service": {"name": "web", "port": 80, "check": {"args": ["/bin/true"], "interval": "5s"}}}
          """);
      Eventually.awaitEqual(
          List.of("1 1 80 nodea.node.home.discovery."),
          () -> agent.dig().brief("web.service.discovery", "SRV"));
    }
  }
}
