package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.notify.FaultyMailServer;
import io.discovery.acceptance.notify.Mail;
import io.discovery.acceptance.tools.Tool;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five machines with nginx behind HAProxy get each commit in simultaneous runs of Puppet. */
@Tag("container")
@Tag("release")
class RollingFleetTest extends Scenario {
  private static final int MACHINES = 5;
  private static final String PROFILE = "site-modules/profile/manifests/pool.pp";
  private static final Path HOME = Distribution.directory("rolling-fleet");

  private final Fleet fleet = Fleet.shared();
  private final Environment environment = fleet.server().environment("rolling").withoutLookups();
  private final List<Node> nodes = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final int port = Ports.free();
  private FaultyMailServer smtp;
  private Tool haproxy;

  @BeforeAll
  void start() throws Exception {
    closeAtEnd(threads::shutdownNow);
    String gateway = fleet.server().node().gateway();
    smtp = closeAtEnd(new FaultyMailServer(InetAddress.getByName(gateway)));
    boot(gateway, smtp.port());
    haproxy = closeAtEnd(haproxy());
    awaitPool("first");
  }

  @Test
  @Order(1)
  @Prerequisite
  void restartsTakeTurnsAndNoRequestFails() throws IOException {
    commit("return 200", "second");
    assertEquals(List.of(), failuresDuring(() -> runAll().forEach(PuppetRun::requireSuccess)));
    awaitPool("second");
    assertNoRestartsOverlap();
    assertEquals(List.of(), smtp.mails);
  }

  @Test
  @Order(2)
  void aBadCommitStopsAtTheFirstMachine() {
    role(
        "manages => Service['nginx'], rolling => { grace => '4s', wait => '25s', min_healthy =>"
            + " '1s' },");
    commit("retrun 200", "broken");
    List<PuppetRun> runs = runAll();
    List<PuppetRun> failed = runs.stream().filter(run -> !run.errors().isEmpty()).toList();
    assertEquals(1, failed.size(), runs::toString);
    Node down = nodes.get(runs.indexOf(failed.getFirst()));
    for (PuppetRun run : runs) {
      String holder =
          "Postponed: web is allowed to have 1 of 5 instances unavailable, and " + down.fqdn();
      assertTrue(failed.contains(run) || run.output().contains(holder), run::output);
    }
    awaitPool("second", MACHINES - 1);
    Eventually.awaitTrue("a mail", () -> !smtp.mails.isEmpty());
    Mail mail = smtp.mails.getFirst();
    assertTrue(mail.subject().contains("web: 1 of 5 down (" + down.fqdn()), mail::raw);
    assertTrue(mail.text().contains("by Puppet (configuration version broken)"), mail::text);
    assertTrue(mail.text().contains("refused"), mail::text);
    assertTrue(
        mail.text().contains("has changed File[/etc/nginx/sites-available/default]"), mail::text);

    Node waiting = nodes.get(down.equals(nodes.getLast()) ? 0 : MACHINES - 1);
    String fact = waiting.run("puppet", "facts", "show", "discovery.restarts.web").out();
    assertTrue(fact.contains("pending"), fact);
    PuppetRun noop = waiting.puppet("--noop", "--debug");
    assertTrue(noop.output().contains("Guarded by web: Package[nginx]"), noop::output);
    assertFalse(noop.output().contains("Guarded by web: Package[discovery]"), noop::output);
    assertTrue(noop.output().contains("Service[nginx]: Would have triggered"), noop::output);
    assertFalse(noop.output().contains("Turn of web"), noop::output);
    assertEquals(1, smtp.mails.size(), smtp.mails::toString);

    assertTrue(waiting.read("/etc/nginx/sites-available/default").contains("second"));

    commit("return 200", "repaired");
    role("manages => Service['nginx'], rolling => { grace => '1s', min_healthy => '1s' },");
    down.puppet().requireSuccess();
    // Its cache still has the bad catalog, and the slot is free.
    PuppetRun cached = waiting.puppet("--use_cached_catalog");
    assertTrue(cached.output().contains("compiled before a failed turn ended"), cached::output);
    runAll().forEach(PuppetRun::requireSuccess);
    awaitPool("repaired");
    assertEquals(0, waiting.puppet().status());
    down.shell("discovery rolling status -wait 1m").requireSuccess();
  }

  /** With {@code -Drolling.defaults=true}, the turns take their default times. */
  @Test
  @Order(3)
  @Prerequisite
  void daemonsWithAShortWaitFinishWithinTenMinutes() {
    String times =
        Boolean.getBoolean("rolling.defaults") ? "" : "grace => '1s', min_healthy => '5s'";
    role("manages => Service['nginx'], rolling => { wait => '3s', " + times + " },");
    commit("return 200", "daemon");
    long start = System.nanoTime();
    // Their run interval is the default of 30 minutes.
    nodes.forEach(node -> node.run("systemctl", "start", "puppet").requireSuccess());
    nodes.forEach(node -> awaitJournal(node, "puppet", "Applied catalog"));
    nodes.getLast().shell("discovery rolling status -service web -wait 9m").requireSuccess();
    Duration took = Duration.ofNanos(System.nanoTime() - start);
    List<Long> extra = nodes.stream().map(RollingFleetTest::extraRuns).toList();
    System.out.println("The rollout took " + took + "; extra runs: " + extra);
    assertTrue(took.toMinutes() < 10, took::toString);
    assertTrue(extra.stream().anyMatch(runs -> runs > 0), extra::toString);
    awaitPool("daemon");
    assertNoRestartsOverlap();
  }

  @Test
  @Order(4)
  @Prerequisite
  void aDisabledAndAStoppedPuppetStaySo_andHoldUpNobody() {
    Node operator = nodes.getFirst();
    Node disabled = nodes.get(1);
    Node stopped = nodes.get(2);
    operator.shell("discovery rolling pause").requireSuccess();
    role(
        "manages => Service['nginx'], rolling => { wait => '1s', grace => '1s', min_healthy => '1s'"
            + " },");
    commit("return 200", "partial");
    nodes.forEach(node -> node.puppet("--waitforlock=1").requireSuccess());
    disabled.shell("puppet agent --disable").requireSuccess();
    stopped.shell("systemctl stop puppet").requireSuccess();
    operator.shell("discovery rolling resume").requireSuccess();

    awaitJournal(disabled, "discovery", "Puppet is disabled");
    awaitJournal(stopped, "discovery", "no Puppet daemon runs");
    Eventually.await(
        "the others have the commit",
        Duration.ofMinutes(5),
        () -> operator.shell("discovery rolling status").out(),
        status -> status.contains("3 of 5 restarted, 2 pending"));
    assertEquals(75, operator.shell("discovery rolling status -wait 1s").status());

    nodes.forEach(node -> node.shell("systemctl stop puppet").requireSuccess());
    disabled.shell("puppet agent --enable").requireSuccess();
    assertTrue(disabled.puppet().changed());
    assertTrue(stopped.puppet().changed());
    awaitPool("partial");
  }

  private static void awaitJournal(Node node, String unit, String text) {
    Eventually.await(
        text, Duration.ofMinutes(10), () -> node.journal(unit), it -> it.contains(text));
  }

  private static long extraRuns(Node node) {
    return node.journal("puppet").lines().filter(line -> line.contains("Caught USR1")).count();
  }

  @Test
  @Order(5)
  void aNodeControlsOnlyItsOwnTurns() {
    Node client = nodes.getLast();
    for (String words : List.of("release pool2.example.test", "pause")) {
      String refusal = client.shell("discovery rolling " + words).err();
      assertTrue(refusal.contains("403"), refusal);
    }
  }

  @Test
  @Order(6)
  void theDocumentedTimerAsksOnlyIfARebootIsRequired() throws IOException {
    Node node = nodes.getLast();
    String page = Files.readString(Products.PROJECT.resolve("docs/operate/rolling.md"));
    Pattern.compile("(?s)```ini\n# (\\S+)\n(.*?)```")
        .matcher(page)
        .results()
        .forEach(unit -> node.write(unit.group(1), unit.group(2)));
    // The container would not come back from a reboot.
    node.write("/usr/local/sbin/systemctl", "#!/bin/sh\necho \"$@\" >/run/asked; exit 1\n");
    String start = "/usr/bin/systemctl start discovery-reboot.service; cat /run/asked";
    node.shell("chmod +x /usr/local/sbin/systemctl; systemd-analyze verify discovery-reboot.timer")
        .requireSuccess();
    assertEquals("", node.shell("set +e; " + start).out());
    assertEquals("reboot\n", node.shell("set +e; touch /run/reboot-required; " + start).out());
    node.shell("rm /usr/local/sbin/systemctl").requireSuccess();
  }

  @Test
  @Order(7)
  void requestsFailWithoutTurns() throws IOException {
    role("");
    // The commit that removes the guard is still guarded.
    runAll().forEach(PuppetRun::requireSuccess);
    commit("return 200", "control");
    assertNotEquals(List.of(), failuresDuring(this::runAll), haproxy.logged()::toString);
  }

  private void boot(String gateway, int smtpPort) {
    environment.write(
        "environment.conf",
        environment.read("environment.conf")
            + "environment_timeout = 0\nconfig_version = /bin/cat "
            + environment.directory()
            + "/version\n");
    for (int i = 1; i <= MACHINES; i++) {
      environment.data(
          "pool" + i,
          """
          role: role::pool
          discovery::server: %b
          discovery::bootstrap_expect: %s
          discovery::retry_join: [pool1.example.test]
          discovery::tls: puppet
          discovery::client_addr: 0.0.0.0
          discovery::notifications: { contacts: [ops@example.test], hold: 15, smtp: { host: %s, port: %d, encryption: none } }
          """
              .formatted(i == 1, i == 1 ? "1" : "~", gateway, smtpPort));
      Node node = closeAtEnd(fleet.node("pool" + i, environment));

      nodes.add(node);
      // A service that needs a moment to start, as most do.
      node.shell("mkdir /etc/systemd/system/nginx.service.d").requireSuccess();
      node.write(
          "/etc/systemd/system/nginx.service.d/slow.conf",
          "[Service]\nExecStartPre=/bin/sleep 0.5\n");
    }
    role("manages => Service['nginx'], rolling => { grace => '4s', min_healthy => '1s' },");
    commit("return 200", "first");
    runAll().forEach(PuppetRun::requireSuccess);
  }

  private void role(String parameters) {
    environment.write(
        "site-modules/role/manifests/pool.pp",
        """
        class role::pool {
          include profile::discovery, profile::pool
          discovery::service { 'web':
            port    => 80,
            checks  => [{ http => 'http://localhost/', interval => '5s' }],
            require => Class['profile::pool'],
            %s
          }
        }
        """
            .formatted(parameters));
  }

  /** The service belongs to a class that knows nothing of discovery, and comes before its user. */
  private void commit(String directive, String version) {
    environment.write(
        PROFILE,
        """
        class profile::pool {
          package { 'nginx': }
          -> file { '/etc/nginx/sites-available/default':
            content => "server { listen 80; location / { %s \\"${trusted['hostname']} %s\\"; } }\\n",
          }
          ~> service { 'nginx': ensure => running }
        }
        """
            .formatted(directive, version));
    environment.write("version", version);
  }

  private List<PuppetRun> runAll() {
    return nodes.stream()
        .map(node -> CompletableFuture.supplyAsync(node::puppet, threads))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .toList();
  }

  /** Without retries and checks of its own, so that every request to a stopped nginx fails. */
  private Tool haproxy() throws IOException {
    String config =
        """
        resolvers discovery
          nameserver agent %s:8600
          accepted_payload_size 8192
        listen web
          mode http
          bind 127.0.0.1:%d
          balance roundrobin
          retries 0
          timeout connect 30s
          timeout client 30s
          timeout server 30s
          server-template web 8 _web._tcp.service.discovery resolvers discovery init-addr none
        """
            .formatted(nodes.getFirst().address(), port);
    Path file = Files.writeString(HOME.resolve("haproxy.cfg"), config);
    return new Tool(HOME, Tool.find("haproxy").orElseThrow(), "-db", "-f", file.toString());
  }

  private Set<String> answers() throws IOException {
    Http front = Http.at("127.0.0.1", port);
    Set<String> answers = new TreeSet<>();
    for (int i = 0; i < 2 * MACHINES; i++) {
      answers.add(front.get("/").body());
    }
    return answers;
  }

  private void awaitPool(String version) {
    awaitPool(version, MACHINES);
  }

  private void awaitPool(String version, int machines) {
    Eventually.await(
        machines + " machines serve " + version,
        this::answers,
        found -> found.size() == machines && found.stream().allMatch(it -> it.endsWith(version)));
  }

  private List<String> failuresDuring(Runnable action) throws IOException {
    Http front = Http.at("127.0.0.1", port);
    List<String> failures = new ArrayList<>();
    CompletableFuture<?> running = CompletableFuture.runAsync(action, threads);
    while (!running.isDone()) {
      Http.Reply reply = front.get("/");
      if (reply.status() != 200) {
        failures.add(reply.status() + " at " + Instant.now());
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
    running.join();
    return failures;
  }

  /** The containers share the kernel's monotonic clock. */
  private void assertNoRestartsOverlap() {
    Map<Long, Long> outages = new TreeMap<>();
    for (Node node : nodes) {
      outages.put(
          Long.valueOf(node.property("nginx", "ActiveExitTimestampMonotonic")),
          Long.valueOf(node.property("nginx", "ActiveEnterTimestampMonotonic")));
    }
    long free = 0;
    for (Map.Entry<Long, Long> outage : outages.entrySet()) {
      assertTrue(outage.getKey() > free, outages::toString);
      free = outage.getValue();
    }
  }
}
