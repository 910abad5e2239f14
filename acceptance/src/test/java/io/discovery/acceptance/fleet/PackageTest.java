package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installation, upgrade and removal of the package by an administrator without Puppet. */
@Tag("container")
@Tag("release")
class PackageTest {
  private static final String AGENT =
      """
      {"server": true, "bootstrap_expect": 1, "datacenter": "home", "data_dir": "/var/lib/discovery"}
      """;
  private static final String WEB = "{\"service\": {\"name\": \"web\", \"port\": 80}}\n";

  private final Fleet fleet = Fleet.shared();

  @Test
  void thePackageIsInstalledUpgradedRemovedAndPurged() {
    Environment none = fleet.server().environment("package");
    try (Node node = fleet.node("packaged", none)) {
      apt(node, "install", "discovery");
      assertEquals("inactive", node.systemctl("is-active", "discovery"), "nothing configures it");
      assertEquals("", node.systemctl("--failed", "--no-legend"));
      assertEquals("discovery", node.run("id", "-un", "discovery").requireSuccess().out().strip());
      assertContains(node.run("discovery", "version").requireSuccess().out(), "iscovery");
      node.run("test", "-s", "/usr/share/man/man1/discovery.1.gz").requireSuccess();

      node.write("/etc/discovery/agent.json", AGENT);
      node.write("/etc/discovery/conf.d/web.json", WEB);
      node.write("/etc/default/discovery", "DISCOVERY_OPTS=\nDISCOVERY_JAVA_OPTS=\n# mine\n");
      node.run("systemctl", "start", "discovery").requireSuccess();
      node.dig("web.service.discovery.", "SRV", "answered", answer -> !answer.isEmpty());

      restartWithABrokenConfiguration(node);
      upgrade(node);
      removeAndPurge(node);
    }
  }

  /** systemd stops the agent first, so the new process starts with the last good configuration. */
  private static void restartWithABrokenConfiguration(Node node) {
    String process = node.property("discovery", "MainPID");
    node.write("/etc/discovery/agent.json", AGENT.replace("datacenter", "datacentre"));
    Command.Finished refused = node.run("discovery", "restart");
    assertEquals(1, refused.status());
    assertContains(refused.err(), "did you mean datacenter?");
    assertEquals(process, node.property("discovery", "MainPID"), "the agent was not restarted");

    node.run("systemctl", "restart", "discovery").requireSuccess();
    assertNotEquals(process, node.property("discovery", "MainPID"));
    String status = node.property("discovery", "StatusText");
    assertTrue(status.endsWith("configuration refused, the last good one is in effect"), status);
    node.dig("web.service.discovery.", "SRV", "answered", answer -> !answer.isEmpty());
    assertEquals(
        "600 discovery\n",
        node.run("stat", "-c", "%a %U", "/var/lib/discovery/last-good-configuration.jsonl")
            .requireSuccess()
            .out());

    node.write("/etc/discovery/agent.json", AGENT);
    node.run("discovery", "restart").requireSuccess();
    status = node.property("discovery", "StatusText");
    assertLacks(status, "refused");
    node.dig("web.service.discovery.", "SRV", "answered", answer -> !answer.isEmpty());
  }

  /** An upgrade changes neither the running agent nor the administrator's files. */
  private void upgrade(Node node) {
    String process = node.property("discovery", "MainPID");
    assertNotEquals("0", process);
    node.offer(fleet.packageOf("9.0.0"));
    DnsLoop loop = node.ask("web", 80);
    apt(node, "install", "discovery");
    assertEquals(
        "9.0.0", node.run("dpkg-query", "-Wf", "${Version}", "discovery").requireSuccess().out());
    assertEquals(process, node.property("discovery", "MainPID"));
    assertTrue(node.read("/etc/default/discovery").contains("# mine"));
    assertTrue(loop.end().stream().allMatch(DnsLoop.Answer::answered));
    node.run("systemctl", "restart", "discovery").requireSuccess();
    String output = node.run("journalctl", "--no-pager", "-u", "discovery").requireSuccess().out();
    assertContains(output, "the service manager starts it again");
    assertNotEquals(process, node.property("discovery", "MainPID"));
    node.dig("web.service.discovery.", "SRV", "answered", answer -> !answer.isEmpty());
  }

  private static void removeAndPurge(Node node) {
    String process = node.property("discovery", "MainPID");
    apt(node, "remove", "discovery");
    Eventually.awaitTrue(
        "it ended", () -> node.run("test", "-d", "/proc/" + process).status() != 0);
    assertEquals(0, node.run("test", "-e", "/etc/discovery/agent.json").status());
    assertEquals(0, node.run("test", "-d", "/var/lib/discovery").status());
    assertNotEquals(0, node.run("test", "-e", "/usr/lib/discovery/bin").status());

    apt(node, "install", "discovery");
    node.dig("web.service.discovery.", "SRV", "answered again", answer -> !answer.isEmpty());

    // The state in which the class leaves the machine if the package came from a file.
    node.shell("install -D /dev/null /var/cache/discovery/discovery.deb").requireSuccess();
    apt(node, "purge", "discovery");
    assertNotEquals(0, node.run("test", "-e", "/var/lib/discovery").status());
    assertNotEquals(0, node.run("test", "-e", "/var/cache/discovery").status());
    assertNotEquals(0, node.run("test", "-e", "/etc/default/discovery").status());
    assertEquals("", node.systemctl("--failed", "--no-legend"));
    assertEquals(
        "/etc/discovery/conf.d/web.json\n",
        node.shell("find /etc/discovery -type f").requireSuccess().out());
  }

  private static void apt(Node node, String verb, String what) {
    node.shell("DEBIAN_FRONTEND=noninteractive apt-get -y -q " + verb + " " + what)
        .requireSuccess();
  }
}
