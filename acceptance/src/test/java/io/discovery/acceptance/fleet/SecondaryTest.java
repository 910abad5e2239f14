package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * BIND and NSD are secondaries of three servers. All run on one machine, each on a loopback address
 * of its own. BIND signs with a key; NSD is listed by its address.
 */
@Tag("container")
@Tag("release")
class SecondaryTest extends Scenario {
  /** Whether the test also waits until the zone expires. */
  private static final boolean LONG = Boolean.getBoolean("dns.long");

  private static final String BIND = "127.0.0.1";
  private static final String NSD = "127.0.0.5";
  private static final String SECRET = "c2Vjb25kYXJ5IHRlc3Q6IG5vdCBhIHJlYWwgc2VjcmV0";
  private static final String WEB = "web.service.discovery";
  private static final String API = "http://127.0.0.2:8500/v1/";
  private static final int CHANGES = LONG ? 6_000 : 1_200;

  private final Fleet fleet = Fleet.shared();
  private Node node;

  @BeforeAll
  void start() {
    node = closeAtEnd(fleet.resolverNode("secondary", fleet.server().environment("secondary")));
    startServers(node);
    register(node, 1, "passing");
    register(node, 2, "passing");
    startSecondaries(node);
  }

  @Test
  @Order(1)
  @Prerequisite
  void bothSecondariesAnswerFromTheCatalog() {
    awaitAnswer(node, BIND, WEB, "10.0.0.1", "10.0.0.2");
    awaitAnswer(node, NSD, "web.service.consul", "10.0.0.1", "10.0.0.2");
  }

  @Test
  @Order(2)
  void digNeedsTheKey() {
    String dig = "dig -p 8600 @127.0.0.3 discovery AXFR";
    Eventually.await(
        "dig transfers the zone with the key",
        () -> node.shell(dig + " -y hmac-sha256:bind:" + SECRET).output(),
        zone -> zone.contains("10.0.0.2") && zone.contains("XFR size") && !zone.contains("verif"));
    String refused = node.shell(dig).output();
    assertContains(refused, "Transfer failed");
    assertLacks(refused, "10.0.0.2");
    Eventually.await(
        "the server logs the refusal",
        () -> node.journal("s3"),
        log -> log.contains("zone transfer refused"));
  }

  @Test
  @Order(3)
  @Prerequisite
  void aFailedInstanceLeavesBothSecondaries() {
    register(node, 2, "critical");
    long failed = System.nanoTime();
    awaitAnswer(node, BIND, WEB, "10.0.0.1");
    System.out.println("BIND dropped a failed instance after " + since(failed));
    awaitAnswer(node, NSD, "web.service.consul", "10.0.0.1");
  }

  @Test
  @Order(4)
  @Prerequisite
  void manyChangesShareATransfer() {
    long begun = System.nanoTime();
    long before = transfers(node);
    node.shell(
            """
            for client in 1 2 3 4; do
              for i in $(seq $client 4 %d); do
                [ $i = $client ] || echo next
                echo "url = %scatalog/register"
                echo 'request = PUT'
                echo "data = {\\"Node\\":\\"moving\\",\\"Address\\":\\"10.1.$((i / 256)).$((i %% 256))\\"}"
              done | curl -sS --rate 25/s --config - > /dev/null &
            done
            wait
            """
                .formatted(CHANGES, API))
        .requireSuccess();
    Duration changing = since(begun);
    register(node, 3, "passing");
    awaitAnswer(node, BIND, WEB, "10.0.0.1", "10.0.0.3");
    assertEquals(1, answer(node, BIND, "moving.node.discovery").size());
    long transfers = transfers(node) - before;
    String result = CHANGES + " changes in " + changing + " caused " + transfers + " transfers";
    System.out.println(result);
    // Further ones: at each end of the time, by the secondary's own refresh, and by a new leader.
    assertTrue(transfers <= since(begun).toSeconds() / 5 + 4, result);
  }

  @Test
  @Order(5)
  void theServersNotifyBind() {
    assertContains(node.journal("named"), "notify from 127.0.0.");
  }

  @Test
  @Order(6)
  void theSecondariesOutliveTheServers() {
    awaitAnswer(node, NSD, "web.service.consul", "10.0.0.1", "10.0.0.3");
    node.run("systemctl", "kill", "--signal=KILL", "s2", "s3", "s4").requireSuccess();
    long killed = System.nanoTime();
    assertEquals(List.of("10.0.0.1", "10.0.0.3"), answer(node, BIND, WEB));
    assertEquals(List.of("10.0.0.1", "10.0.0.3"), answer(node, NSD, "web.service.consul"));
    if (LONG) {
      Eventually.await(
          "the zone expires", Duration.ofMinutes(10), () -> answer(node, BIND, WEB), List::isEmpty);
      System.out.println("BIND answered without servers for " + since(killed));
      assertTrue(node.journal("named").contains("zone discovery/IN: expired"));
    }
  }

  private static void startServers(Node node) {
    node.run("apt-get", "install", "-y", "-qq", "discovery").requireSuccess();
    String timers = LONG ? "\"refresh\": \"15s\", \"retry\": \"5s\", \"expire\": \"60s\"," : "";
    for (int i = 2; i <= 4; i++) {
      String file = "/etc/s" + i + ".json";
      node.write(
          file,
          """
          {"server": true, "bootstrap_expect": 3, "node_name": "s%1$d", "data_dir": "/var/lib/s%1$d",
           "bind_addr": "127.0.0.%1$d", "client_addr": "127.0.0.%1$d",
           "retry_join": ["127.0.0.2", "127.0.0.3", "127.0.0.4"], "performance": {"raft_multiplier": 5},
           "zone_transfer": {%2$s "secondaries": [
             {"address": "%3$s", "key_name": "bind", "key_secret": "%4$s"}, {"address": "%5$s"}]}}
          """
              .formatted(i, timers, BIND, SECRET, NSD));
      node.run("discovery", "unpack-cache", file).requireSuccess();
      String unit = "s" + i;
      node.run("systemd-run", "--unit=" + unit, "discovery", "agent", "-config-file=" + file)
          .requireSuccess();
      Eventually.await(
          unit + " has started", () -> node.journal(unit), log -> log.contains("agent started"));
    }
  }

  private static void startSecondaries(Node node) {
    node.shell(
            """
            cat > /etc/bind/named.conf <<END
            options {
              directory "/var/cache/bind"; recursion no; dnssec-validation no;
              listen-on { %1$s; }; listen-on-v6 { none; };
            };
            key "bind" { algorithm hmac-sha256; secret "%3$s"; };
            zone "discovery" {
              type secondary;
              primaries port 8600 { 127.0.0.2 key "bind"; 127.0.0.3 key "bind"; 127.0.0.4 key "bind"; };
              file "discovery.zone";
              min-refresh-time 10; min-retry-time 5;
            };
            END
            cat > /etc/nsd/nsd.conf <<END
            server:
              ip-address: %2$s
            remote-control:
              control-enable: no
            zone:
              name: consul
              outgoing-interface: %2$s
              allow-notify: 127.0.0.0/8 NOKEY
              request-xfr: 127.0.0.2@8600 NOKEY
              request-xfr: 127.0.0.3@8600 NOKEY
              request-xfr: 127.0.0.4@8600 NOKEY
            END
            systemctl start named nsd
            """
                .formatted(BIND, NSD, SECRET))
        .requireSuccess();
  }

  private static void register(Node node, int instance, String status) {
    String body =
        """
        {"Node": "n%1$d", "Address": "10.0.0.%1$d", "Service": {"Service": "web", "Port": 80},
         "Check": {"Name": "web", "ServiceID": "web", "Status": "%2$s"}}
        """
            .formatted(instance, status);
    Eventually.await(
        "the servers accept a registration",
        () -> node.run("curl", "-sS", "-XPUT", API + "catalog/register", "-d", body).output(),
        output -> output.strip().equals("true"));
  }

  private static long transfers(Node node) {
    return node.journal("named")
        .lines()
        .filter(line -> line.contains("transferred serial"))
        .count();
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  private static List<String> answer(Node node, String server, String name) {
    return node.run("dig", "+short", "@" + server, name).out().lines().sorted().toList();
  }

  private static void awaitAnswer(Node node, String server, String name, String... addresses) {
    Eventually.awaitEqual(List.of(addresses), () -> answer(node, server, name));
  }
}
