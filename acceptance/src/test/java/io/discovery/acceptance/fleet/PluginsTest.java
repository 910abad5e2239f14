package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nagios plugins inside the sandbox of the unit. */
@Tag("container")
@Tag("release")
class PluginsTest {
  private static final String CHECKS =
      """
      discovery::checks:
        root:
          args: ['/usr/bin/sudo', '-n', '/usr/local/lib/plugins/check_root']
          interval: 1s
        disk:
          args: ['/usr/lib/nagios/plugins/check_disk', '-w', '1%', '-c', '1%', '-p', '/']
          interval: 1s
        report:
          args: ['/usr/bin/grep', 'well', '/var/tmp/report']
          interval: 1s
        unit:
          os_service: watched
          interval: 1s
          timeout: 2s
      """;

  private final Fleet fleet = Fleet.shared();

  /** A check inside the sandbox observes a systemd unit that starts, ends, fails and hangs. */
  private static void watchUnit(Node node) {
    assertEquals("There is no unit \"watched\"", node.check("unit", "critical"));
    node.shell("systemd-run --unit=watched sleep 600").requireSuccess();
    assertEquals("Service \"watched\" is active (running)", node.check("unit", "passing"));
    node.shell("systemctl kill --signal=KILL watched").requireSuccess();
    String failed = node.check("unit", "critical");
    assertEquals("Service \"watched\" is failed (failed), result signal", failed);
    node.shell(
            """
            systemctl reset-failed watched
            mkfifo /run/begin
            systemd-run --unit=watched --no-block --property=ExecStartPre='cat /run/begin' sleep 600
            """)
        .requireSuccess();
    assertEquals("Service \"watched\" is activating (start-pre)", node.check("unit", "warning"));
    node.shell("echo > /run/begin").requireSuccess();
    assertEquals("Service \"watched\" is active (running)", node.check("unit", "passing"));
    node.withoutSystemd(
        () -> assertEquals("Timed out (2s) running check", node.check("unit", "critical")));
    assertEquals("Service \"watched\" is active (running)", node.check("unit", "passing"));
  }

  @Test
  void sudoAndDiskPluginsWorkAndTheHardenedProfileDisablesSudo() {
    Environment environment = fleet.server().environment("plugins").withoutLookups();
    environment.data("plugged", CHECKS);
    try (Node node = fleet.node("plugged", environment)) {
      node.write("/usr/local/lib/plugins/check_root", "#!/bin/sh\necho \"OK - I am $(id -un)\"\n");
      node.write("/var/tmp/report", "well\n");
      node.shell(
              """
              chmod 755 /usr/local/lib/plugins/check_root
              echo 'discovery ALL=(root) NOPASSWD: /usr/local/lib/plugins/check_root' > /etc/sudoers.d/discovery
              chmod 440 /etc/sudoers.d/discovery
              """)
          .requireSuccess();
      assertTrue(node.puppet().changed());
      assertEquals("OK - I am root", node.check("root", "passing").strip());
      assertTrue(node.check("disk", "passing").contains("DISK OK"));
      assertTrue(node.check("report", "passing").contains("well"));
      watchUnit(node);

      environment.data("plugged", CHECKS + "discovery::hardened: true\n");
      assertTrue(node.puppet().changed());
      assertEquals("yes", node.property("discovery", "NoNewPrivileges"));
      // sudo itself exits with 1, which is a warning for a plugin.
      assertContains(node.check("root", "warning"), "no new privileges");
      assertTrue(node.check("disk", "passing").contains("DISK OK"));
      assertContains(node.check("report", "critical"), "No such file");
      assertEquals(0, node.puppet().status());

      environment.data("plugged", CHECKS);
      assertTrue(node.puppet().changed());
      node.check("root", "passing");
    }
  }
}
