package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the agent of the example control repository gets Puppet's key, certificates and state. */
@Tag("container")
@Tag("release")
class PuppetFilesTest extends Scenario {
  private static final String NAME = "moved";
  private static final String SSL = "/srv/puppet/ssl";
  private static final String KEY = "/etc/discovery/tls/key.pem";

  /** The class uses a certificate in an unusual directory only on request. */
  private static final String DATA = "discovery::tls_negotiate: true\n";

  /** Opening {@code mem} needs the same permission as ptrace(2) and pidfd_getfd(2). */
  private static final String READER =
      """
      #!/bin/sh
      for file in %s /proc/$PPID/fd/0 /proc/$PPID/mem /proc/$PPID/environ; do
          if (exec <"$file") 2>/dev/null; then echo "opened $file"; fi
      done
      grep -ls 'PRIVATE KEY' /dev/stdin /etc/discovery/tls/* /etc/discovery/tls/.[a-z]* /run/credentials/*/*
      grep -E '^Cap(Prm|Amb):.*[1-9a-f]0*$' /proc/self/status
      echo "parent $PPID"
      """
          .formatted(KEY);

  private final Fleet fleet = Fleet.shared();
  private Environment environment;
  private Node node;

  @BeforeAll
  void start() {
    environment = fleet.server().environment("puppet_files").withoutLookups();
    environment.data(NAME, DATA);
    node = closeAtEnd(fleet.node(NAME, environment));
    assertTrue(node.puppet().changed());
    node.write("/usr/local/bin/reader", READER);
    node.shell("chmod 755 /usr/local/bin/reader").requireSuccess();
    node.write(
        "/etc/discovery/conf.d/reader.json",
        "{\"check\": {\"name\": \"reader\", \"args\": [\"/usr/local/bin/reader\"], \"interval\":"
            + " \"1s\"}}");
    awaitCertificate(node, "/var/lib/puppet/ssl");
  }

  @Test
  @Order(1)
  void aCheckCannotReadTheKey() {
    assertEquals("", readByACheck(node));
  }

  /** With this file, SIGQUIT would open the socket over which jcmd asks for a dump of the heap. */
  @Test
  @Order(2)
  void theRuntimeAcceptsNoDebugger() {
    String pid = node.property("discovery", "MainPID");
    node.shell(
            "runuser -u discovery -- sh -c 'touch /var/lib/discovery/.attach_pid%1$s; kill -QUIT %1$s'"
                .formatted(pid))
        .requireSuccess();
    Eventually.awaitTrue(
        "the signal only prints the threads",
        () -> node.journal("discovery").contains("Full thread dump"));
    assertNotEquals(0, node.run("test", "-e", "/tmp/.java_pid" + pid).status());
    assertTrue(
        node.shell("grep CapPrm /proc/" + pid + "/status").out().strip().endsWith("400"),
        "the capability that protects the process during its start");
  }

  @Test
  @Order(3)
  void unchangedListsAreNotDownloaded() {
    Eventually.await(
        "the Puppet server answers the agent with Not Modified",
        () -> fleet.server().node().read("/var/log/puppetserver/puppetserver-access.log"),
        log ->
            log.lines()
                .anyMatch(line ->
                    line.startsWith(node.address() + " ")
                        && line.matches(".*/certificate_revocation_list/ca .* 304 .*Java.*")));
    assertFalse(node.journal("discovery").contains("revocation lists not updated"));
  }

  /** The old directory keeps a key and a certificate, which is revoked. */
  @Test
  @Order(4)
  @Prerequisite
  void aNewKeyInAnotherDirectoryNeedsNoRestart() {
    String process = node.property("discovery", "MainPID");
    fleet
        .server()
        .node()
        .run("puppetserver", "ca", "clean", "--certname", node.fqdn())
        .requireSuccess();
    node.shell(
            """
            mkdir /srv/puppet
            printf '%%s\\n' 'ssldir = %s' 'statedir = /srv/puppet/state' >>/etc/puppet/puppet.conf
            """
                .formatted(SSL))
        .requireSuccess();
    assertTrue(node.puppet().changed());
    awaitCertificate(node, SSL);
    assertEquals(process, node.property("discovery", "MainPID"));
    assertEquals("", readByACheck(node));
  }

  @Test
  @Order(5)
  @Prerequisite
  void theNewDirectoriesAreWatched() {
    // Only the path units can start them again.
    node.run("systemctl", "stop", "discovery-tls.service", "discovery-puppet.service")
        .requireSuccess();
    node.shell("echo >>%s/crl.pem; puppet agent --disable test".formatted(SSL)).requireSuccess();
    String copied =
        "cmp %s/crl.pem /etc/discovery/tls/crl.pem; test -e /run/discovery/puppet/agent_disabled.lock"
            .formatted(SSL);
    Eventually.awaitTrue("both changes are copied", () -> node.shell(copied).status() == 0);
    node.run("puppet", "agent", "--enable").requireSuccess();
  }

  @Test
  @Order(6)
  void aHardenedAgentProtectsTheKey() {
    environment.data(NAME, DATA + "discovery::hardened: true\n");
    assertTrue(node.puppet().changed());
    awaitCertificate(node, SSL);
    assertEquals("", readByACheck(node));
    assertEquals("", node.systemctl("--failed", "--no-legend"));
  }

  /** Returns what a program of the running agent could open or has inherited. */
  private static String readByACheck(Node node) {
    String last = "parent " + node.property("discovery", "MainPID");
    return node.check("reader", check -> check.get("Output").text().contains(last), "has run")
        .get("Output")
        .text()
        .replace(last, "")
        .strip();
  }

  /** Waits until the agent completes a handshake with the certificate in this directory. */
  private static void awaitCertificate(Node node, String ssl) {
    String script =
        """
        openssl s_client -connect %s:8300 </dev/null 2>/dev/null | openssl x509 >/tmp/served
        openssl x509 -in %s/certs/%s.pem | cmp - /tmp/served
        """
            .formatted(node.address(), ssl, node.fqdn());
    Eventually.awaitTrue(
        "the agent has the certificate in " + ssl, () -> node.shell(script).status() == 0);
  }
}
