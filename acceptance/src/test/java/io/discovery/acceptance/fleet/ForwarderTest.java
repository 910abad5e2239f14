package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code discovery::forwarder} with Debian's resolvers, and the agent's self-test. */
@Tag("container")
@Tag("release")
class ForwarderTest {
  private static final String WEB = "web.service.discovery";
  private static final String CHECK = "discovery-resolver";
  private static final String BIND_ZONES = "/etc/bind/named.conf.local";

  /** The exit status of getent. */
  private static final int NOT_FOUND = 2;

  /** Names, modes and contents of the resolvers' files, without those of the agent's units. */
  private static final String FILES =
      """
      cd /etc
      set -- bind dnsmasq.conf dnsmasq.d unbound systemd resolv.conf \\
        -regex 'systemd/system/discovery[^/]*\\.d' -prune -o
      find "$@" ! -lname '*/lib/systemd/*' ! -name 'paths.target.wants' -printf '%p %m %u %g\\n' | sort
      find "$@" -type f -exec sha256sum {} + | sort
      ip -brief link | cut -d' ' -f1
      """;

  private final Fleet fleet = Fleet.shared();

  /** A machine with its own environment. */
  private record Site(String name, Environment environment, Node node) {
    void ensure(String ensure) {
      environment.data(
          name,
          """
          role: role::forwarding
          discovery::forwarder::ensure: %s
          discovery::forwarder::reverse_zones: [%s.172.in-addr.arpa]
          discovery::forwarder::self_test_interval: 1s
          """
              .formatted(ensure, node.address().split("\\.", -1)[1]));
    }

    void data(String yaml) {
      environment.data(name, "role: role::forwarding\n" + yaml + "\n");
    }
  }

  private Site site(String name) {
    Environment environment = fleet.server().environment(name).withoutLookups();
    environment.write(
        "site-modules/role/manifests/forwarding.pp",
        """
        class role::forwarding {
          include discovery::forwarder
          discovery::service { 'web': port => 80 }
        }
        """);
    Node node = fleet.resolverNode(name, environment);
    SystemResolver.serveRootZone(node);
    return new Site(name, environment, node);
  }

  @Test
  void eachValidatingResolverForwardsAndIsRestored() {
    Site site = site("resolvers");
    try (Node node = site.node()) {
      for (SystemResolver resolver : SystemResolver.values()) {
        String before = forwards(site, resolver, /* validating= */ true);
        survivesAStoppedAgent(node, resolver, /* outageSeconds= */ 0);
        namesABrokenFile(node, resolver);
        checksFilesBeforeTheyAreWritten(site, resolver);
        restores(site, before);
        resolver.stop(node);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DNSMASQ, false", "UNBOUND, false", "BIND, false", "RESOLVED, false",
    "DNSMASQ, true", "UNBOUND, true", "BIND, true", "RESOLVED, true"
  })
  void oneRunSetsUpAFreshMachine(SystemResolver resolver, boolean validating) {
    Site site = site(resolver.name().toLowerCase(Locale.ROOT) + validating);
    try (Node node = site.node()) {
      var _ = forwards(site, resolver, validating);
      if (validating) {
        survivesAStoppedAgent(node, resolver, /* outageSeconds= */ 60);
      } else if (resolver == SystemResolver.RESOLVED) {
        answersAThousandQueries(node);
      }
    }
  }

  /** Returns the files as they were before. */
  private static String forwards(Site site, SystemResolver resolver, boolean validating) {
    Node node = site.node();
    resolver.start(node, validating);
    awaitAddress(node, SystemResolver.OUTSIDE, SystemResolver.OUTSIDE_ADDRESS);
    // The resolver now knows for an hour that the name does not exist.
    assertEquals("", lookUp(node, WEB));
    String before = node.shell(FILES).requireSuccess().out();

    site.ensure("present");
    assertTrue(node.puppet().changed());
    awaitAddress(node, WEB, node.address());
    awaitAddress(node, "web.service.home.consul", node.address());
    awaitAddress(node, SystemResolver.OUTSIDE, SystemResolver.OUTSIDE_ADDRESS);
    assertEquals(validating, lookUp(node, SystemResolver.FORGED).isEmpty(), resolver.unit);
    // The address of another node, because systemd-resolved answers for its own.
    String other = node.address().replaceFirst("\\d+$", "250");
    node.run("curl", "-sSf", "-XPUT", "127.0.0.1:8500/v1/catalog/register", "-d", node(other))
        .requireSuccess();
    Eventually.awaitText(
        resolver + " forwards the reverse zone",
        () -> node.run("getent", "hosts", other).out(),
        "other.node.home.discovery");
    node.check(CHECK, "passing");

    PuppetRun second = node.puppet();
    assertEquals(0, second.status(), second::output);
    assertEquals(List.of(), second.warnings());
    return before;
  }

  private static String node(String address) {
    return "{\"Node\": \"other\", \"Address\": \"" + address + "\"}";
  }

  /** Resolvers avoid a server the longer, the more of their queries it has left unanswered. */
  private static void survivesAStoppedAgent(Node node, SystemResolver resolver, int outageSeconds) {
    node.run("systemctl", "stop", "discovery").requireSuccess();
    // Without an answer, glibc waits for 10 s, and Puppet for 75 s.
    Eventually.await(
        resolver + " fails at once",
        () -> node.shell("timeout 2 getent hosts $RANDOM." + WEB + ".").status(),
        status -> status == NOT_FOUND);
    node.shell(
            """
            while :; do
              for each in 1 2 3; do timeout 2 getent hosts $RANDOM.%1$s || true & done
              timeout 2 getent hosts %1$s || true
              [ $SECONDS -lt %2$d ] || break
              read -r -t 0.2 <> <(:) || true
            done
            """
                .formatted(WEB, outageSeconds))
        .requireSuccess();
    awaitAddress(node, SystemResolver.OUTSIDE, SystemResolver.OUTSIDE_ADDRESS);
    node.run("systemctl", "start", "discovery").requireSuccess();
    long started = System.nanoTime();
    awaitAddress(node, WEB, node.address());
    System.out.printf(
        "%s answers %d ms after the start of an agent that was stopped for %d s%n",
        resolver, Duration.ofNanos(System.nanoTime() - started).toMillis(), outageSeconds);
  }

  private static void checksFilesBeforeTheyAreWritten(Site site, SystemResolver resolver) {
    Node node = site.node();
    String before = node.read(resolver.file);
    switch (resolver) {
      case BIND -> {
        // The new file is valid by itself.
        node.shell("echo 'zone \"10.in-addr.arpa\" { type forward; };' >> " + BIND_ZONES)
            .requireSuccess();
        site.data("discovery::forwarder::reverse_zones: [10.in-addr.arpa]");
        refused(node.puppet(), "already exists");
        assertEquals(before, node.read(resolver.file));
        node.run("named-checkconf").requireSuccess();
        node.run("sed", "-i", "$d", BIND_ZONES).requireSuccess();
      }
      case DNSMASQ -> {
        // The class's own file is valid, but a restart would fail.
        node.write("/etc/dnsmasq.d/typo.conf", "no-such-option\n");
        refused(node.puppet(), "bad option at line 1 of /etc/dnsmasq.d/typo.conf");
        assertEquals("active", node.systemctl("is-active", "dnsmasq"));
        node.run("rm", "/etc/dnsmasq.d/typo.conf").requireSuccess();
      }
      case RESOLVED -> {
        // With this drop-in, systemd cannot load the unit.
        String dropIns = resolver.file + ".d";
        node.shell(
                "mkdir %1$s; printf '[Service]\\nType=simple\\n' > %1$s/a.conf".formatted(dropIns))
            .requireSuccess();
        refused(node.puppet(), "more than one ExecStart=");
        assertEquals(before, node.read(resolver.file));
        node.run("rm", "-r", dropIns).requireSuccess();
      }
      // The specs test its checker, with a version that does not know all options.
      case UNBOUND -> assertContains(before, "infra-cache-max-rtt");
    }
  }

  private static void refused(PuppetRun run, String why) {
    assertEquals(4, run.status() & 4, run::output);
    assertContains(run.output(), why);
  }

  private static void answersAThousandQueries(Node node) {
    String script =
        """
        for i in $(seq 500); do
          getent hosts %s. || echo none
          getent hosts %s. || echo none
          read -r -t 0.09 <> <(:) || true
        done | cut -d' ' -f1
        """
            .formatted(WEB, SystemResolver.OUTSIDE);
    long begun = System.nanoTime();
    List<String> answers = node.shell(script).out().lines().toList();
    System.out.println("1,000 look-ups took " + Duration.ofNanos(System.nanoTime() - begun));
    assertEquals(1000, answers.size());
    for (int i = 0; i < answers.size(); i++) {
      assertEquals(i % 2 == 0 ? node.address() : SystemResolver.OUTSIDE_ADDRESS, answers.get(i));
    }
  }

  private static void namesABrokenFile(Node node, SystemResolver resolver) {
    node.shell(
            "sed -i s/8600/8699/ %s; systemctl daemon-reload; systemctl restart %s"
                .formatted(resolver.file, resolver.unit))
        .requireSuccess();
    String cause = resolver.file + " was changed";
    node.check(
        CHECK,
        check ->
            check.get("Status").text().equals("critical")
                && check.get("Output").text().contains(cause),
        "says that " + cause);
    assertEquals(List.of(node.address()), node.dig(WEB, "A"));
    assertContains(node.run("discovery", "why", "web").requireSuccess().out(), cause);
    if (resolver == SystemResolver.DNSMASQ) {
      Eventually.await(
          "the fact says that " + cause,
          () -> Json.of(node.run("puppet", "facts", "show", "discovery.resolver").out()),
          fact -> fact.toString().contains(cause));
    }
  }

  private static void restores(Site site, String before) {
    Node node = site.node();
    site.ensure("absent");
    assertTrue(node.puppet().changed());
    assertEquals(before, node.shell(FILES).requireSuccess().out());
    awaitAddress(node, SystemResolver.OUTSIDE, SystemResolver.OUTSIDE_ADDRESS);
    assertEquals("", lookUp(node, WEB));
    Eventually.awaitEqual(List.of(), () -> node.http("/v1/agent/checks").names());
  }

  /** Returns the first address that programs get for a name; empty if there is none. */
  private static String lookUp(Node node, String name) {
    return node.run("getent", "hosts", name).out().split(" ", 2)[0];
  }

  private static void awaitAddress(Node node, String name, String address) {
    Eventually.await(name + " is " + address, () -> lookUp(node, name), address::equals);
  }
}
