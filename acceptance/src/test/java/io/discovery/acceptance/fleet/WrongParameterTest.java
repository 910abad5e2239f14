package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each parameter that affects joining or names gets a wrong value or loses its line, on three
 * servers and a client agent at once. The revert must arrive, and the quorum must hold. {@code
 * -Dlockout.changes=REGEX} selects changes, and {@code -Dlockout.sites} spreads them over sites.
 * The journals in {@code target/acceptance/nodes} also have the output of the Puppet runs.
 */
@Tag("container")
@Tag("release")
class WrongParameterTest {
  private static final List<String> ALL =
      """
      datacenter
      domain: consol
      tls
      tls; tls_negotiate: false
      tls_stage: certificates_only
      server_certnames: [other.example.test]
      retry_join: [other.example.test]
      retry_join
      node_name
      node_name: same
      server; bootstrap_expect
      server: true; bootstrap_expect: 1
      bootstrap_expect; bootstrap: true
      bind_addr: 127.0.0.1
      advertise_addr: 127.0.0.2
      client_addr: 127.0.0.2
      addresses: {dns: 192.0.2.1}
      ports: {dns: 53}
      ports: {server: 8310, serf_lan: 8311}
      data_dir: /srv/discovery
      config_hash: {encrypt: 'MDEyMzQ1Njc4OWFiY2RlZg=='}
      acl: {enabled: true, default_policy: deny}
      alt_domain; server_service: other; recursors: [127.0.0.9]; retry_interval: 1h
      crl_url: 'https://other.example.test/crl'; access: {mode: enforcing}
      forwarder::resolver: bind
      forwarder::resolver: systemd-resolved
      forwarder::domains: [site]; forwarder::reverse_zones: [10.in-addr.arpa]
      forwarder::ensure: absent
      """
          .lines()
          .toList();

  private static final List<String> CHANGES =
      Part.of(ALL)
          .filter(each -> each.matches(System.getProperty("lockout.changes", ".*")))
          .toList();

  private static final Queue<String> PENDING = new ConcurrentLinkedQueue<>(CHANGES);

  private static final int SITES = Integer.getInteger("lockout.sites", 2);

  /** Three servers try a change one after the other. */
  private static final Duration QUEUE = Duration.ofMinutes(5);

  /** An election on a busy host. A lost quorum would last for a trial, which is longer. */
  private static final int MAX_GAP_SECONDS = 12;

  /** Notes each second in which this server's cluster commits a write, wherever HTTP listens. */
  private static final String WRITER =
      """
      while sleep 2; do
        for host in 127.0.0.1 127.0.0.2; do
          curl -sfm 3 -o /dev/null -XPUT -H 'X-Consul-Token: local' $host:8500/v1/kv/probe &&
            date +%s >> /run/writes && break
        done
      done
      """;

  private static final String EVIDENCE =
      """
      discovery members; discovery operator raft list-peers -stale
      tail /var/lib/discovery/configuration-*
      """;

  static Stream<Integer> sites() {
    return Stream.iterate(0, each -> each < Math.min(SITES, CHANGES.size()), each -> each + 1);
  }

  @ParameterizedTest
  @MethodSource("sites")
  @Execution(ExecutionMode.CONCURRENT)
  void theRevertArrivesAndTheQuorumHolds(int number) {
    List<String> failures = new ArrayList<>();
    while (!PENDING.isEmpty()) {
      String name = "wrong" + (char) ('a' + number) + failures.size() + "n";
      try (LockOutSite site = new LockOutSite(name, 3)) {
        firstFailure(site).ifPresent(failures::add);
      }
    }
    assertEquals(List.of(), failures);
  }

  /** After a failure the site may be broken, so the remaining changes need a new one. */
  private static Optional<String> firstFailure(LockOutSite site) {
    for (Node each : site.servers) {
      each.write("/run/writer", WRITER);
      each.run("systemd-run", "sh", "/run/writer").requireSuccess();
    }
    for (String change = PENDING.poll(); change != null; change = PENDING.poll()) {
      try {
        commitAndRevert(site, change);
      } catch (AssertionError e) {
        String failure =
            "%s: FAILED in the site of %s: %s".formatted(change, site.client.fqdn(), e);
        System.out.println(failure);
        site.all.forEach(each -> each.run("systemd-cat", "sh", "-c", EVIDENCE));
        return Optional.of(failure);
      }
    }
    return Optional.empty();
  }

  private static void commitAndRevert(LockOutSite site, String change) {
    long begun = System.currentTimeMillis() / 1000;
    site.commit(site.all, change);
    List<PuppetRun> runs = site.run(site.all);
    System.out.printf(
        "%s: %s %s%n",
        change,
        runs.stream().map(PuppetRun::status).toList(),
        runs.stream().flatMap(each -> each.errors().stream()).reduce("", (_, last) -> last));

    site.commit(site.all, "");
    List<PuppetRun> reverts = site.run(site.all);
    for (int at = 0; at < reverts.size(); at++) {
      // A server whose restart was queued may be in its trial; the daemon would run again, too.
      if (!reverts.get(at).errors().isEmpty()) {
        Node node = site.all.get(at);
        Eventually.await(
            "the revert of " + change + " arrives at " + node.fqdn(),
            QUEUE,
            () -> LockOutSite.puppet(node).errors(),
            List::isEmpty);
      }
    }
    for (Node each : site.all) {
      Eventually.await(
          each.fqdn() + " has restarted after the revert of " + change,
          QUEUE,
          () -> each.systemctl("is-active", "discovery-restart"),
          state -> !state.equals("active"));
      String info = each.run("discovery", "info").requireSuccess().out();
      assertFalse(info.contains("last good"), change + ": " + info);
    }
    site.awaitHealth();
    long gap = longestGap(site, begun);
    System.out.printf("%s: reverted; the longest time without a write was %d s%n", change, gap);
    assertTrue(gap <= MAX_GAP_SECONDS, change + ": no write for " + gap + " s");
  }

  private static long longestGap(LockOutSite site, long begun) {
    Stream<Long> ends = Stream.of(begun, System.currentTimeMillis() / 1000);
    Stream<Long> writes =
        site.servers.stream().flatMap(each -> each.read("/run/writes").lines()).map(Long::valueOf);
    List<Long> times = Stream.concat(ends, writes).filter(each -> each >= begun).sorted().toList();
    long longest = 0;
    for (int at = 1; at < times.size(); at++) {
      longest = Math.max(longest, times.get(at) - times.get(at - 1));
    }
    return longest;
  }
}
