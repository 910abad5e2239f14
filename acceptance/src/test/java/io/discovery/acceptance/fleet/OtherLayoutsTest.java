package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.install.Published;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A datacenter with {@code tls => 'puppet'}, whose server is Debian 11 with Puppet 7, and whose
 * client has changed from Debian's Puppet to the directories of the all-in-one packages.
 */
@Tag("container")
@Tag("release")
class OtherLayoutsTest extends Scenario {
  private static final String SERVER = "bullseye.example.test";
  private static final long MAX_CLIENT_MIB = 200;

  /**
   * The all-in-one packages cannot be had here. This gives Debian's Puppet the directories that its
   * source has without Debian's patch. The old ones keep a certificate, a failed run and a lock.
   */
  private static final String ALL_IN_ONE =
      """
      puppet ssl bootstrap --certname stale.example.test
      puppet apply --execute 'exec { "/bin/false": }' || true
      puppet agent --disable stale
      cd /var/lib/puppet/ssl
      for kind in certs private_keys; do cp $kind/stale.example.test.pem $kind/aio.example.test.pem; done

      sed -i /usr/lib/ruby/vendor_ruby/puppet/util/run_mode.rb \\
        -e 's|"/etc/puppet"|"/etc/puppetlabs/puppet"|; s|"/etc/puppet/code"|"/etc/puppetlabs/code"|' \\
        -e 's|"/var/cache/puppet"|"/opt/puppetlabs/puppet/cache"|' \\
        -e 's|"/var/cache/puppet/public"|"/opt/puppetlabs/puppet/public"|' \\
        -e 's|"/run/puppet"|"/var/run/puppetlabs"|; s|"/var/log/puppet"|"/var/log/puppetlabs/puppet"|' \\
        -e 's|"/var/lib/puppet/ssl"|"$confdir/ssl"|'
      mkdir -p /etc/puppetlabs/{puppet,code} /opt/puppetlabs/{bin,puppet/bin} /var/log/puppetlabs
      cp /etc/puppet/puppet.conf /etc/puppetlabs/puppet/
      mv /usr/bin/{puppet,facter} /opt/puppetlabs/puppet/bin/
      ln -s ../puppet/bin/{puppet,facter} /opt/puppetlabs/bin/
      ln -s /opt/puppetlabs/bin/puppet /usr/local/bin/
      """;

  private final Fleet fleet = Fleet.shared();
  private Node server;
  private Node client;

  @BeforeAll
  void start(@TempDir Path home) throws IOException {
    Published published = new Published(home, "file:///srv/published");
    published.packages("apt", "1.0", Distribution.BUILT.home()).check();
    Environment environment = environment(Files.readString(published.file("discovery.asc")));
    server = closeAtEnd(fleet.debian11Node("bullseye", environment));
    client = closeAtEnd(fleet.node("aio", environment));
    server.copy(published.directory(), "/srv/published");
  }

  @Test
  @Order(1)
  @Prerequisite
  void oneRunOfPuppet7ConvergesDebian11() {
    converge(server);
    assertTrue(server.run("puppet", "--version").out().startsWith("7."));
  }

  @Test
  @Order(2)
  void theHardenedServerRunsChecksAndUsesItsStartCache() {
    server.check("load", "passing");
    assertEquals("yes", server.property("discovery", "NoNewPrivileges"));
    assertTrue(mapped(server).contains("/var/cache/discovery/start/"), "the servers' cache");
  }

  @Test
  @Order(3)
  @Prerequisite
  void oneRunConvergesTheAllInOneLayout() {
    client.shell(ALL_IN_ONE).requireSuccess();
    converge(client);
  }

  @Test
  @Order(4)
  void theClientFollowsTheNewDirectories() {
    client
        .shell("cmp /etc/discovery/tls/cert.pem /etc/puppetlabs/puppet/ssl/certs/aio.*.pem")
        .requireSuccess();
    String findings = client.run("discovery", "doctor").out();
    assertTrue(
        findings.matches("(?sm).*^ok +puppet [^\\n]*leftover directories: /var/lib/puppet/ssl.*"),
        findings);
    assertFalse(findings.matches("(?sm).*^problem .*"), findings);
  }

  @Test
  @Order(5)
  void theClientIsSmallAndUsesItsStartCache() {
    String sizes =
        client
            .shell("du -scm /usr/{lib,libexec,share}/discovery $(ls -d /var/cache/discovery)")
            .out();
    String total = sizes.lines().toList().getLast().split("\t", -1)[0];
    assertTrue(Long.parseLong(total) < MAX_CLIENT_MIB, sizes);
    assertTrue(mapped(client).contains("/client.aot"), "the clients' cache");
  }

  @Test
  @Order(6)
  void unboundOnDebian11AnswersWithTheClientsService() {
    Eventually.awaitEqual(
        client.address(),
        () -> server.run("dig", "+short", "@127.0.0.1", "web.service.discovery").out().strip());
  }

  @Test
  @Order(7)
  void theServerAnnouncesOnlyARestart() {
    Node node = server;
    String announced = "the service manager starts it again";
    node.run("systemctl", "stop", "discovery").requireSuccess();
    node.run("systemctl", "start", "discovery").requireSuccess();
    assertFalse(node.journal("discovery").contains(announced));
    String process = node.property("discovery", "MainPID");
    node.run("systemctl", "restart", "discovery").requireSuccess();
    assertNotEquals(process, node.property("discovery", "MainPID"));
    Eventually.awaitTrue("it is announced", () -> node.journal("discovery").contains(announced));
  }

  private Environment environment(String key) {
    Environment environment = fleet.server().environment("layouts").withoutLookups();
    environment.write(
        "site-modules/role/manifests/old.pp",
        """
        class role::old {
          class { 'discovery':
            repository => { url => 'file:///srv/published', key => '%s' },
            hardened   => true,
          }
          include profile::discovery
          include discovery::forwarder
          discovery::check { 'load':
            args     => ["${lookup('discovery::nagios_plugins')}/check_dummy", '0'],
            interval => '1s',
          }
        }
        """
            .formatted(key));
    String both = "discovery::tls: puppet\ndiscovery::server_certnames: [" + SERVER + "]\n";
    environment.data("bullseye", both + "role: role::old\n");
    environment.data(
        "aio",
        both
            + """
            role: role::web
            profile::web::backends: []
            discovery::server: false
            discovery::bootstrap_expect: ~
            discovery::retry_join: [%s]
            """
                .formatted(SERVER));
    return environment;
  }

  private static void converge(Node node) {
    assertTrue(node.puppet().changed());
    PuppetRun second = node.puppet();
    assertEquals(0, second.status(), second::output);
    assertEquals(List.of(), second.warnings());
    assertEquals("active", node.systemctl("is-active", "discovery"));
    assertEquals("", node.systemctl("--failed", "--no-legend"));
    node.check("puppet", "passing");
  }

  private static String mapped(Node node) {
    return node.read("/proc/" + node.property("discovery", "MainPID") + "/maps");
  }
}
