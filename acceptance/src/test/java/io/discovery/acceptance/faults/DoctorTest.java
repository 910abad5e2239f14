package io.discovery.acceptance.faults;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.PuppetAuthority;
import io.discovery.acceptance.Scenario;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * {@code discovery doctor} on the machines of two servers and a client agent. Each machine is a
 * network namespace, and the command sees the machine's own files in place of this host's.
 */
class DoctorTest extends Scenario {
  private static final String KEY = "Y2FuYXJ5Y2FuYXJ5Y2FuYXJ5Y2FuYXJ5Y2FuYXJ5Y2E=";
  private static final int SERVER = 1;
  private static final int CLIENT = 3;
  private static final String AGENT_JSON = "etc/discovery/agent.json";

  private static final String USED =
      "platform configuration agent servers ports firewall clock certificate resolver puppet";

  /** Runs a command with the files of the machine in $1. */
  private static final String WITH_FILES =
      """
      set -e
      for each in etc opt var/lib var/cache; do
          mount -t overlay overlay -o "lowerdir=$1/$each:/$each" "/$each"
      done
      for each in etc/discovery etc/puppetlabs opt/puppetlabs var/lib/puppet var/cache/puppet; do
          mount --bind "$1/$each" "/$each"
      done
      mount -t tmpfs tmpfs /run
      shift
      exec "$@"
      """;

  private final Path directory = Distribution.directory("doctor");
  private final List<Agent> agents = new ArrayList<>();
  private final PuppetAuthority authority = new PuppetAuthority(directory);
  private Namespaces network;

  @BeforeAll
  void start() throws IOException {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "the machines are network namespaces");
    network = closeAtEnd(new Namespaces(CLIENT));
    for (int slot = SERVER; slot <= CLIENT; slot++) {
      Agent agent = start(network, slot);
      closeAtEnd(agent::kill);
      agents.add(agent);
      closeAtEnd(dnsmasq(network, slot)::destroyForcibly);
    }
    List<String> readsBuild =
        withoutCapabilities(List.of("ls", Distribution.BUILT.launcher().toString()));
    Assumptions.assumeTrue(
        run(network, CLIENT, readsBuild).status() == 0, "the files of a machine need overlayfs");
    agents.forEach(Agent::ready);
  }

  @Test
  @Order(1)
  @Prerequisite
  void aHealthyHostHasNoFinding() throws IOException {
    for (int slot : List.of(SERVER, CLIENT)) {
      Command.Finished json =
          Eventually.await(
              "no finding",
              () -> run(network, slot, doctor("-strict", "-format=json")),
              all -> all.status() == 0);
      Json findings = Json.of(json.out()).get("Findings");
      for (String probe : USED.split(" ", -1)) {
        assertEquals("ok", findings.where("Probe", probe).get("Status").text(), json.out());
      }
    }
    expect(network, SERVER, "ok ports 8300/tcp, 8301/tcp, 8301/udp reached from m2");
    // The route takes the name of a member and no address, and a machine may name only itself.
    String stranger = agents.getFirst().http().get("/v1/operator/probe?node=10.0.0.3").body();
    assertEquals(2, Json.of(stranger).elements().size(), stranger);
    assertLacks(stranger, "true");
    assertEquals(403, agents.getLast().http().get("/v1/operator/probe?node=m1").status());
  }

  @Test
  @Order(2)
  @Prerequisite
  void blockedPortsAreNamed() {
    block(network, CLIENT, "udp dport 8301 drop");
    Command.Finished udp =
        expect(
            network,
            CLIENT,
            "problem ports m1 does not reach 10.0.0.3 on 8301/udp",
            "problem ports m2 does not reach 10.0.0.3 on 8301/udp",
            "problem firewall nft chain inet planted input blocks 8301/udp from 10.0.0.1,"
                + " 10.0.0.2");
    assertEquals(1, udp.status());

    block(network, CLIENT, "ip saddr 10.0.0.2 tcp dport 8301 drop");
    expect(
        network,
        CLIENT,
        "ok ports 8301/tcp, 8301/udp reached from m1",
        "problem ports m2 does not reach 10.0.0.3 on 8301/tcp",
        "problem firewall nft chain inet planted input blocks 8301/tcp from 10.0.0.2");
    block(network, CLIENT, "");

    block(network, SERVER, "tcp dport 8300 tcp flags == syn reject with tcp reset");
    expect(
        network,
        CLIENT,
        "warning servers this machine does not reach m1 at 10.0.0.1 on 8300/tcp"
            + " (connection refused)");
    block(network, SERVER, "");
  }

  @Test
  @Order(3)
  @Prerequisite
  void anInvalidKeyIsNamedWithItsPlace() throws IOException {
    Path file =
        write(CLIENT, "etc/discovery/conf.d/ports.json", "{\"ports\": {\"dns\": \"canary\"}}");
    expect(
        network,
        CLIENT,
        doctor(address(CLIENT)),
        "problem configuration " + file + ":1:19: ports.dns: is not a whole number",
        "ok ports 8301/tcp, 8301/udp reached from");
    Files.delete(file);
  }

  @Test
  @Order(4)
  void filesOfAnEarlierPuppetAreNamed() throws IOException {
    Path old = write(CLIENT, "var/lib/puppet/ssl/certs/ca.pem", "");
    Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(100))));
    expect(
        network,
        CLIENT,
        "warning puppet Puppet uses the all-in-one layout, but /var/lib/puppet/ssl");
    Files.delete(old);
  }

  @Test
  @Order(5)
  @Prerequisite
  void aDomainThatIsNotForwardedIsNamed() throws IOException {
    block(network, SERVER, "udp dport 53 reject");
    write(CLIENT, "etc/resolv.conf", "nameserver 10.0.0.1\n");
    expect(
        network,
        CLIENT,
        "warning resolver 0a000003.addr.discovery does not resolve: /etc/resolv.conf sends queries"
            + " to 10.0.0.1");
    write(CLIENT, "etc/resolv.conf", "nameserver 127.0.0.1\n");
    block(network, SERVER, "");
  }

  @Test
  @Order(6)
  @Prerequisite
  void probesThatNeedRootAreUnknownWithoutIt() throws IOException {
    Path file = machine(CLIENT).resolve(AGENT_JSON);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("---------"));
    expect(
        network,
        CLIENT,
        withoutCapabilities(doctor(address(CLIENT))),
        "unknown configuration not examined: no permission to read " + file,
        "unknown certificate not examined",
        "unknown firewall not examined",
        "remedy run \"discovery doctor\" as root",
        "ok agent client agent m3 at 10.0.0.3 runs and has a leader");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
  }

  /** The resolver of the machine has the port that the options now give to the agent. */
  @Test
  @Order(7)
  @Prerequisite
  void aStoppedAgentAndItsOccupiedPortAreNamed() throws IOException {
    agents.getLast().kill();
    write(
        CLIENT, "etc/default/discovery", "DISCOVERY_OPTS=\"-dns-port=53 -encrypt " + KEY + "\"\n");
    expect(
        network,
        CLIENT,
        "problem agent no agent answers at http://127.0.0.1:" + agents.getLast().httpPort(),
        "problem agent port 53 is in use by process ",
        "ok servers this machine reaches 10.0.0.1, 10.0.0.2",
        "unknown ports not examined: no agent answers");
  }

  @Test
  @Order(8)
  void expiredMismatchedAndRevokedCertificatesAreNamed() throws IOException {
    Path certificate = Path.of(authority.file("m3.pem"));
    String valid = Files.readString(certificate);
    String expired =
        "openssl x509 -req -days 0 -in m3.csr -CA signing.pem -CAkey signing.key -out m3.pem";
    Command.of((expired + " -set_serial 99").split(" ", -1)).in(directory).check();
    String problem = "problem certificate ";
    expect(
        network,
        CLIENT,
        problem + "the certificate of m3 in the chain of " + certificate + " expired on");
    Files.writeString(certificate, Files.readString(Path.of(authority.file("m1.pem"))));
    expect(network, CLIENT, problem + "key_file " + authority.file("m3.key") + " does not belong");
    Files.writeString(certificate, valid);
    authority.revoke("m3");
    expect(
        network,
        CLIENT,
        problem
            + "other agents would refuse "
            + certificate
            + ": the certificate of m3 is revoked");
  }

  @Test
  @Order(9)
  void anIsolatedServerIsNamed() {
    block(network, SERVER, "tcp dport 8300 drop");
    expect(
        network,
        SERVER,
        "problem firewall nft chain inet planted input blocks 8300/tcp from 10.0.0.2",
        "problem ports m2 does not reach 10.0.0.1 on 8300/tcp");
  }

  private Agent start(Namespaces network, int slot) throws IOException {
    String name = "m" + slot;
    authority.issue(name);
    for (String each :
        List.of(
            "etc/discovery/conf.d",
            "etc/discovery/puppet.d",
            "var/lib/puppet",
            "var/cache/puppet")) {
      Files.createDirectories(machine(slot).resolve(each));
    }
    write(slot, "etc/resolv.conf", "nameserver 127.0.0.1\n");
    write(slot, "etc/nsswitch.conf", "hosts: files dns\n");
    write(slot, "etc/default/discovery", "");
    write(slot, "etc/default/discovery-puppet", "");
    write(slot, "etc/puppetlabs/puppet/ssl/certs/ca.pem", "");
    write(slot, "opt/puppetlabs/puppet/public/last_run_summary.yaml", "");
    int http = Ports.free();
    int dns = Ports.free();
    String configuration =
        """
        {"node_name": "%s", "bind_addr": "%s", "data_dir": "%s", %s, %s, "encrypt": "%s",
         "verify_incoming": true, "verify_server_hostname": true, "server_certnames": ["m1", "m2"],
         "retry_join": ["10.0.0.1", "10.0.0.2"],
         "ports": {"http": %d, "dns": %d}}
        """
            .formatted(
                name,
                network.address(slot),
                machine(slot).resolve("data"),
                slot == CLIENT ? "\"server\": false" : "\"server\": true, \"bootstrap_expect\": 2",
                authority.configuration(name),
                KEY,
                http,
                dns);
    Path file = write(slot, AGENT_JSON, configuration);
    network.open(slot, http, dns);
    return Agent.of(
        network.distribution(slot),
        machine(slot),
        http,
        dns,
        "-config-file=" + file,
        "-config-dir",
        "etc/discovery/conf.d");
  }

  private Process dnsmasq(Namespaces network, int slot) throws IOException {
    return new ProcessBuilder(
            "ip",
            "netns",
            "exec",
            network.name(slot),
            "dnsmasq",
            "--no-daemon",
            "--conf-file=/dev/null",
            "--no-resolv",
            "--no-hosts",
            "--server=/discovery/127.0.0.1#" + agents.get(slot - 1).dnsPort())
        .redirectErrorStream(true)
        .redirectOutput(machine(slot).resolve("dnsmasq.log").toFile())
        .start();
  }

  private static void block(Namespaces network, int slot, String rule) {
    String chain = "chain input { type filter hook input priority 0; " + rule + "; }";
    String rules = "flush ruleset; table inet planted { " + chain + "; }";
    Command.of("ip", "netns", "exec", network.name(slot), "nft", rules).check();
  }

  private Path machine(int slot) {
    return directory.resolve("m" + slot);
  }

  private Path write(int slot, String name, String text) throws IOException {
    Path file = machine(slot).resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private String address(int slot) {
    return "-http-addr=127.0.0.1:" + agents.get(slot - 1).httpPort();
  }

  /** Without an address, it finds the agent by the package's files. */
  private static List<String> doctor(String... options) {
    String launcher = Distribution.BUILT.launcher().toString();
    return Stream.concat(Stream.of(launcher, "doctor", "-timeout=90s"), Stream.of(options))
        .toList();
  }

  /** Root is then like any other user, and can still read this build. */
  private static List<String> withoutCapabilities(List<String> command) {
    return Stream.concat(
            Stream.of("setpriv", "--bounding-set=-all", "--inh-caps=-all"), command.stream())
        .toList();
  }

  private Command.Finished run(Namespaces network, int slot, List<String> command) {
    List<String> words = new ArrayList<>(List.of("ip", "netns", "exec", network.name(slot)));
    words.addAll(
        List.of("unshare", "--mount", "sh", "-c", WITH_FILES, "sh", machine(slot).toString()));
    words.addAll(command);
    Command.Finished found = Command.of(words.toArray(String[]::new)).run();
    assertLacks(found.output(), KEY, "canary");
    return found;
  }

  private Command.Finished expect(Namespaces network, int slot, String... lines) {
    return expect(network, slot, doctor(), lines);
  }

  /** Repeats the command, because a busy machine can miss the deadline of a probe. */
  private Command.Finished expect(
      Namespaces network, int slot, List<String> command, String... lines) {
    return Eventually.await(
        "the output has " + List.of(lines),
        () -> run(network, slot, command),
        found -> Stream.of(lines).allMatch(found.out().replaceAll(" +", " ")::contains));
  }
}
