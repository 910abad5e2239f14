package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Puppet server a is the CA, and has three services on one port. */
class SharedPortsTest {
  private static final List<String> ALL = List.of("x-puppet-ca", "x-puppet", "puppetmaster");
  private static final String STOPPED =
      "[URGENT] puppetmaster: nobody answers, 1 of 1 down (a); nobody answers for x-puppet,"
          + " x-puppet-ca";

  private final Site site = new Site();

  @BeforeEach
  void healthy() {
    ALL.forEach(each -> site.ports.put(each, 8140));
    site.boot("a", true, ALL.toArray(String[]::new));
    site.expect(60);
  }

  /** The checks run at different times. */
  private void set(String node, boolean passing, List<String> services) {
    for (String each : services) {
      site.service(node, each, passing);
      site.expect(4);
    }
  }

  @Test
  void aStoppedProgramIsOneMessageAndOneRecovery() {
    set("a", false, ALL);
    site.expect(600, STOPPED);
    assertEquals(3, site.messages.getFirst().services().size());
    set("a", true, ALL.reversed());
    site.expect(600, "[OK] puppetmaster has recovered after 10m 4s: 1 of 1 answer");
  }

  @Test
  void theMessageIsUrgentIfAnyOfItsServicesHasNoOtherInstance() {
    site.boot("b", true, "puppetmaster", "x-puppet");
    set("a", false, ALL);
    site.expect(
        600,
        "[URGENT] puppetmaster: 1 of 2 down (a), 1 still answers; nobody answers for x-puppet-ca");
    set("b", false, List.of("x-puppet", "puppetmaster"));
    assertEquals(1, site.pass(600).size());
  }

  @Test
  void aServiceThatFailsLaterOrRecoversLaterIsReported() {
    set("a", false, List.of("x-puppet", "puppetmaster"));
    assertEquals(1, site.pass(600).size());
    site.service("a", "x-puppet-ca", false);
    site.expect(31, "[URGENT] x-puppet-ca: nobody answers, 1 of 1 down (a)");
    site.service("a", "puppetmaster", true);
    site.expect(
        31,
        "[OK] puppetmaster has recovered after 10m 35s: 1 of 1 answer",
        "[URGENT] x-puppet: nobody answers, 1 of 1 down (a)");
  }
}
