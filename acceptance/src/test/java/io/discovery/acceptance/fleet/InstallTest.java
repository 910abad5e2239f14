package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.install.Published;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.Network;

/** Each way of docs/start/install.md leads from a bare machine to a service in DNS. */
@Tag("container")
@Tag("release")
class InstallTest {
  private static final int CHANGED = 2;

  @TempDir private static Path home;
  private static Published published;
  private static Path archives;
  @AutoClose private static Network network;

  @BeforeAll
  static void publish() {
    published = new Published(home, "file:///srv/published");
    archives = published.buildModules();
    published.modules(archives.resolve("modules")).check();
    published.packages("apt", "1.0", Distribution.BUILT.home()).check();
    network = Machine.network();
  }

  @Test
  void aptInstallsFromTheRepositoryOrAFileAndPuppetInstallsItsArchive() {
    try (Machine machine = boot("by-hand")) {
      machine
          .shell("cp /srv/published/discovery.sources /etc/apt/sources.list.d/")
          .requireSuccess();
      String output = machine.shell("apt-get update --audit").requireSuccess().output();
      String change =
          "sed -i '0,/debian-binary/s//debian-binarx/' /srv/published/apt/pool/*_1.0_*.deb";
      machine.shell("cp /srv/published/apt/pool/*_1.0_*.deb /srv/ && " + change).requireSuccess();
      Finished refused = machine.shell("apt-get install -y discovery");
      assertNotEquals(0, refused.status());
      assertContains(refused.output(), "Hash Sum mismatch");

      machine.shell("cp /srv/*.deb /srv/published/apt/pool/").requireSuccess();
      output += machine.shell("apt-get install -y discovery").requireSuccess().output();
      assertFalse(output.matches("(?sm).*(^[WNEA]: |[Ww]arning).*"), output);
      machine.run("discovery", "version").requireSuccess();

      machine.copy(archives, "/srv/puppet");
      machine
          .shell(
              """
              apt-get purge -y discovery
              rm /etc/apt/sources.list.d/discovery.sources
              cd /srv && apt-get install -y ./discovery_*.deb
              puppet module install --ignore-dependencies puppet/discovery-discovery-*.tar.gz
              """)
          .requireSuccess();
      apply(machine, "", CHANGED);
      assertAnswered(machine);
    }
  }

  @Test
  void aCloneOfTheModuleAddsTheRepositoryAndFindsLaterVersionsInIt() {
    Path clone = home.resolve("clone");
    Command.of("git", "clone", "file://" + published.file("git/discovery.git"), clone.toString())
        .check();
    String repository =
        "repository => { url => '%s', key => file('/srv/published/discovery.asc') },"
            .formatted(published.url());
    try (Machine machine = boot("cloned")) {
      machine.shell("mkdir -p /etc/puppet/code/modules").requireSuccess();
      machine.copy(clone, "/etc/puppet/code/modules/discovery");
      apply(machine, repository, CHANGED);
      assertAnswered(machine);
      machine
          .shell("cmp /srv/published/discovery.sources /etc/apt/sources.list.d/discovery.sources")
          .requireSuccess();
      apply(machine, repository, 0);

      // A lower version, so that the other test installs the same one in any order.
      published.packages("apt", "0.9", Distribution.BUILT.home()).check();
      machine.copy(published.directory(), "/srv/published");
      apply(machine, repository + " package_ensure => '0.9',", CHANGED);
      assertEquals("discovery\t0.9\n", machine.run("dpkg-query", "-W", "discovery").out());
      assertAnswered(machine);
    }
  }

  private static Machine boot(String name) {
    Machine machine = Machine.of(network, Images.made(Products.PROJECT).node(), name);
    machine.copy(published.directory(), "/srv/published");
    // The image's own source is unsigned.
    machine.shell("rm /etc/apt/sources.list.d/machine.list").requireSuccess();
    return machine;
  }

  private static void apply(Machine machine, String parameters, int status) {
    String manifest =
        """
        class { 'discovery': %s server => true, bootstrap_expect => 1 }
        discovery::service { 'web': port => 80 }
        """
            .formatted(parameters);
    Finished run = machine.run("puppet", "apply", "--detailed-exitcodes", "--execute", manifest);
    assertEquals(status, run.status(), run::output);
  }

  private static void assertAnswered(Machine machine) {
    Node.of(machine)
        .dig(
            "web.service.discovery",
            "SRV",
            "port 80",
            lines -> lines.size() == 1 && lines.getFirst().startsWith("1 1 80 "));
  }
}
