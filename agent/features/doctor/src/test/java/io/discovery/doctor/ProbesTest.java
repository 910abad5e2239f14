package io.discovery.doctor;

import static io.discovery.doctor.FakeMachine.assertFinding;
import static io.discovery.doctor.Finding.Status.OK;
import static io.discovery.doctor.Finding.Status.PROBLEM;
import static io.discovery.doctor.Finding.Status.UNKNOWN;
import static io.discovery.doctor.Finding.Status.UNUSED;
import static io.discovery.doctor.Finding.Status.WARNING;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.doctor.LocalInstallation.Server;
import io.discovery.tls.OwnCertificate.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The probes on hosts that the acceptance tests cannot provide. */
class ProbesTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000L);
  private static final Node CLIENT =
      new Node("web", false, "192.0.2.2", 8301, 8300, 8600, List.of("discovery"));
  private static final List<Server> SERVERS = List.of(new Server("a", "192.0.2.1", 8300, 8301));
  private static final String RUNNING =
      """
      LoadState=loaded
      ActiveState=active
      SubState=running
      UnitFileState=enabled
      NeedDaemonReload=no
      Result=success
      """;

  @TempDir private Path root;
  private FakeMachine host;

  @BeforeEach
  void open() {
    host = new FakeMachine(root);
  }

  private static List<Finding> result(Duration timeout, Callable<List<Finding>> probe)
      throws InterruptedException {
    Probes probes = new Probes(timeout);
    probes.add("probe", probe);
    return probes.findings().sequencedValues().getFirst();
  }

  private List<Finding> firewall(Machine machine) throws InterruptedException {
    return result(Duration.ofMinutes(2), () -> FirewallProbe.examine(machine, CLIENT, SERVERS));
  }

  @Test
  void aWrongGossipKeyIsNotTakenForAFirewall() {
    List<ProbeJson> silent = List.of(new ProbeJson("a", "", true, false, false, false, true, 0, 0));
    String blocked = new ServerReports(silent, 0, 0, "").ports(CLIENT).toString();
    String wrongKey = new ServerReports(silent, 0, 0, "192.0.2.1").ports(CLIENT).toString();
    assertContains(blocked, "firewall");
    assertTrue(wrongKey.contains("gossip key") && !wrongKey.contains("firewall"), wrongKey);
  }

  @Test
  void aRemovedServerIsNotTakenForAFirewall() {
    Node server = new Node("b", true, "192.0.2.2", 8301, 8300, 8600, List.of());
    List<ProbeJson> seen = List.of(new ProbeJson("a", "", true, true, true, false, true, 0, 0));
    String found = new ServerReports(seen, 0, 0, "").ports(server).toString();
    assertTrue(found.contains("Raft peers") && !found.contains("firewall"), found);
  }

  @Test
  void theFloorIsGlibc228AndLinux418() {
    assertFinding(
        PlatformProbe.versions("EL 8", "glibc 2.28", "4.18.0-553.el8_10.x86_64"),
        OK,
        "glibc 2.28",
        "");
    assertFinding(
        PlatformProbe.versions("Old", "glibc 2.27", "5.4.0"), PROBLEM, "has glibc 2.27", "upgrade");
    assertFinding(
        PlatformProbe.versions("Old", "glibc 2.28", "4.9.0"),
        PROBLEM,
        "has Linux 4.9.0",
        "upgrade");
    assertFinding(
        PlatformProbe.versions("Alpine", "", "6.6.1"), PROBLEM, "other than glibc", "upgrade");
  }

  @Test
  void aProbeThatHangsOrHasABugIsNotPassed() throws Exception {
    CompletableFuture<List<Finding>> never = new CompletableFuture<>();
    assertFinding(
        result(Duration.ofMillis(10), never::get), UNKNOWN, "no result within 10ms", "-timeout");
    never.complete(List.of());
    List<Finding> bug =
        result(Duration.ofMinutes(1), () -> List.of(Finding.ok("" + Integer.parseInt("s3cr3t"))));
    assertFinding(bug, UNKNOWN, "NumberFormatException", "report this bug");
    assertFalse(bug.toString().contains("s3cr3t"));
  }

  @Test
  void aProgramThatIsMissingFailsHangsOrPrintsTooMuchIsNotPassed() throws Exception {
    assertFinding(firewall(host.machine()), UNKNOWN, "neither nft nor iptables", "install");
    host.program("nft", "echo 'Operation not permitted (you must be root)' >&2; exit 1");
    assertFinding(firewall(host.machine()), UNKNOWN, "nft fails with status 1", "as root");
    host.program("nft", "exec tail -f /dev/null");
    assertFinding(
        firewall(host.machine(Duration.ofMillis(50))),
        UNKNOWN,
        "did not finish within",
        "yourself");
    host.prints("nft", "{");
    assertFinding(firewall(host.machine()), UNKNOWN, "not valid JSON", "yourself");
    host.prints("iptables-save", "#".repeat(Machine.MAX_BYTES + 1));
    assertFinding(firewall(host.machine()), UNKNOWN, "prints more than", "yourself");
  }

  @Test
  void theRemedyIsACommandOfTheFirewallInUse() throws Exception {
    host.prints("nft", FakeMachine.recorded("firewalld-1.3.nft"));
    assertFinding(
        firewall(host.machine()),
        PROBLEM,
        "firewalld blocks 8301/udp from 192.0.2.1",
        "run firewall-cmd --permanent --add-port=8301/udp && firewall-cmd --reload");
    host.prints("nft", "{\"nftables\": []}");
    host.prints("iptables-save", FakeMachine.recorded("ufw-0.36.iptables"));
    assertFinding(
        firewall(host.machine()),
        PROBLEM,
        "ufw blocks 8301/tcp, 8301/udp from 192.0.2.1",
        "run ufw allow 8301/tcp && ufw allow 8301/udp");
  }

  @Test
  void rulesOfIptablesAreNotJudgedAgainAsNftShowsThem() throws Exception {
    host.prints("nft", FakeMachine.recorded("own-iptables.nft"));
    host.prints("iptables-save", FakeMachine.recorded("own.iptables"));
    assertFinding(
        firewall(host.machine()),
        PROBLEM,
        "iptables chain filter INPUT blocks 8301/udp",
        "add a rule that allows this traffic");
  }

  /** iptables-save 1.8.9 prints {@code tcp dport { 22, 80 } accept} without its ports. */
  @Test
  void aTableOfNftablesIsJudgedByNftWhateverItsName() throws Exception {
    String nft =
        """
        {"nftables": [{"table": {"family": "ip", "name": "filter"}},
          {"chain": {"family": "ip", "table": "filter", "name": "INPUT", "type": "filter", "hook": "input", "policy": "%s"}},
          {"rule": {"family": "ip", "table": "filter", "chain": "INPUT", "expr": [
            {"match": {"op": "==", "left": {"payload": {"protocol": "tcp", "field": "dport"}}, "right": {"set": [22, 80]}}},
            {"counter": {}}, {"%s": null}]}}]}
        """;
    String blocked = "nft chain ip filter INPUT blocks 8301/tcp, 8301/udp";
    host.prints("nft", nft.formatted("drop", "accept"));
    host.prints("iptables-save", "*filter\n:INPUT DROP [0:0]\n-A INPUT -p tcp -j ACCEPT\n");
    assertFinding(
        firewall(host.machine()), PROBLEM, blocked, "add a rule that allows this traffic");
    // The legacy iptables has a table of the same name.
    host.prints("iptables-save", "*filter\n:INPUT ACCEPT [0:0]\n");
    assertFinding(
        firewall(host.machine()), PROBLEM, blocked, "add a rule that allows this traffic");

    host.prints("nft", nft.formatted("accept", "drop"));
    host.prints("iptables-save", "*filter\n:INPUT ACCEPT [0:0]\n-A INPUT -p tcp -j DROP\n");
    assertFinding(firewall(host.machine()), Finding.Status.OK, "accept 8301/tcp", "");
  }

  @Test
  void eachFaultOfTheUnitsIsNamed() throws IOException {
    assertFinding(UnitProbe.examine(host.machine()), UNUSED, "systemd does not run", "");
    host.write("run/systemd/system/.keep", "");
    host.program("systemctl", "if [ -e \"$3\" ]; then cat \"$3\"; else cat others; fi");
    host.write("others", RUNNING);
    assertFinding(UnitProbe.examine(host.machine()), OK, "enabled and runs", "");
    assertUnit("LoadState=not-found", UNUSED, "not installed", "");
    assertUnit("LoadState=masked", PROBLEM, "masked", "systemctl unmask discovery.service");
    assertUnit("LoadState=bad-setting", PROBLEM, "cannot be loaded", "drop-ins");
    assertUnit(
        "ActiveState=activating\nSubState=auto-restart\nResult=exit-code",
        PROBLEM,
        "activating (auto-restart, result exit-code)",
        "journalctl");
    assertUnit(
        "UnitFileState=disabled", WARNING, "not enabled", "systemctl enable discovery.service");
    assertUnit("NeedDaemonReload=yes", WARNING, "have changed", "daemon-reload");
    host.write("discovery-tls.path", RUNNING + "ActiveState=inactive");
    assertUnit("", WARNING, "discovery-tls.path is inactive", "enable --now discovery-tls.path");
  }

  private void assertUnit(String changes, Finding.Status status, String text, String remedy)
      throws IOException {
    host.write("discovery.service", RUNNING + changes);
    assertFinding(UnitProbe.examine(host.machine()), status, text, remedy);
  }

  private List<Finding> selinux() throws InterruptedException {
    return result(
        Duration.ofMinutes(1), () -> SelinuxProbe.examine(host.machine(), () -> 8600, NOW));
  }

  private static String denial(long age, String permission, String object, int permissive) {
    return ("type=AVC msg=audit(%d.476:460): avc:  denied  { %s } for  pid=711 comm=\"unbound\" %s"
            + " scontext=system_u:system_r:named_t:s0"
            + " tcontext=system_u:object_r:unreserved_port_t:s0 tclass=tcp_socket"
            + " permissive=%d\n")
        .formatted(NOW.getEpochSecond() - age, permission, object, permissive);
  }

  @Test
  void onlyRecentEnforcedDenialsThatConcernTheAgentAreNamed() throws Exception {
    String log = "var/log/audit/audit.log";
    assertFinding(selinux(), UNUSED, "not enabled", "");
    host.write("sys/fs/selinux/enforce", "0");
    assertFinding(selinux(), OK, "permissive", "");
    host.write("sys/fs/selinux/enforce", "1");
    assertFinding(selinux(), UNKNOWN, "does not exist", "journalctl");
    String others =
        denial(7_200, "name_connect", "dest=8600", 0)
            + denial(1, "name_connect", "dest=8600", 1)
            + denial(1, "name_connect", "dest=860", 0)
            + denial(1, "read", "name=\"discoveryd\"", 0);
    host.write(log, others);
    assertFinding(selinux(), OK, "enforcing", "");
    host.write(log, others + denial(9, "name_connect", "dest=8600", 0).repeat(3));
    assertFinding(
        selinux(),
        PROBLEM,
        "\"name_connect\" access by unbound (named_t)",
        "semanage port -a -t dns_port_t -p tcp 8600");
    host.write(log, denial(9, "execute", "path=\"/usr/libexec/discovery/puppet-state\"", 0));
    assertFinding(selinux(), PROBLEM, "a file of the agent", "restorecon");
  }

  private static List<Finding> clock(long began, long ended) {
    ProbeJson server = new ProbeJson("a", "", true, true, true, false, true, began, ended);
    return ClockProbe.compare(new ServerReports(List.of(server), 100_000, 120_000, ""));
  }

  @Test
  void aSlowAnswerIsNotTakenForAnOffsetOfTheClock() {
    assertFinding(clock(119_000, 119_010), OK, "agrees with a", "");
    assertFinding(clock(40_000, 40_010), PROBLEM, "60 s ahead of that of a", "chrony");
    assertFinding(clock(180_000, 180_010), PROBLEM, "60 s behind that of a", "chrony");
  }

  private static List<Finding> validity(int fromDay, int untilDay) {
    Validity days =
        new Validity(
            "web", NOW.plus(Duration.ofDays(fromDay)), NOW.plus(Duration.ofDays(untilDay)));
    return CertificateProbe.dates(days, "cert.pem", NOW).stream().toList();
  }

  @Test
  void aCertificateIsJudgedByItsDates() {
    assertEquals(List.of(), validity(-1, 15));
    assertFinding(validity(-1, 13), WARNING, "expires on", "renew");
    assertFinding(validity(1, 90), PROBLEM, "not valid before", "clock");
  }

  private void written(String file, String text, int daysAgo) throws IOException {
    Files.setLastModifiedTime(
        host.write(file, text), FileTime.from(NOW.minus(Duration.ofDays(daysAgo))));
  }

  @Test
  void theUnitsMustReadTheDirectoriesThatPuppetUses() throws IOException {
    String settings = "etc/default/discovery-puppet";
    String allInOne = "DISCOVERY_PUPPET_SSL=\"/etc/puppetlabs/puppet/ssl\"\n";
    assertFinding(PuppetProbe.examine(host.machine()), UNUSED, "Puppet has no", "");
    written("var/lib/puppet/ssl/crl.pem", "", 100);
    assertFinding(PuppetProbe.examine(host.machine()), OK, "Debian's layout", "");
    written(settings, allInOne, 50);
    assertFinding(
        PuppetProbe.examine(host.machine()), PROBLEM, "has not created", "class \"discovery\"");
    written("etc/puppetlabs/puppet/ssl/crl.pem", "", 1);
    assertFinding(
        PuppetProbe.examine(host.machine()),
        OK,
        "they ignore these leftover directories: /var/lib/puppet/ssl",
        "");
    written(settings, "DISCOVERY_PUPPET_SSL=/var/lib/puppet/ssl\n", 50);
    assertFinding(
        PuppetProbe.examine(host.machine()),
        PROBLEM,
        "has since used /etc/puppetlabs/puppet/ssl",
        "class \"discovery\"");

    written(settings, allInOne, 0);
    host.write("etc/discovery/tls/certname", "web\n");
    host.write("etc/discovery/tls/cert.pem", "old");
    host.write("etc/puppetlabs/puppet/ssl/certs/web.pem", "new");
    assertFinding(
        PuppetProbe.examine(host.machine()), PROBLEM, "is not a copy", "discovery-tls.service");
  }
}
