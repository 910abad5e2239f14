package io.discovery.notify.core;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The machines a and b run web, which has failed on a. */
class ServiceIncidentsTest {
  private final Site site = new Site();

  @BeforeEach
  void oneFails() {
    site.boot("a", false, "web");
    site.boot("b", true, "web");
    site.expect(60, "[WARNING] web: 1 of 2 down (a), 1 still answers");
  }

  @Test
  void aFailureThatMovesToAnotherInstanceIsNoRecovery() {
    site.service("a", "web", true);
    site.expect(10);
    site.service("b", "web", false);
    site.expect(110, "[WARNING] web: 1 of 2 down (b), 1 still answers");
    site.service("b", "web", true);
    site.expect(600, "[OK] web has recovered after 3m 0s: 2 of 2 answer");
  }

  @Test
  void aRecoveryWaitsForTheMessageAboutAFailedMachine() {
    site.service("a", "web", true);
    site.expect(10);
    site.machine("b", false);
    site.expect(60, "[WARNING] b is down; web (1 still answers)");
  }

  @Test
  void instancesOutOfServiceAreCountedSeparately() {
    site.maintenance("b", true);
    site.expect(600, "[URGENT] web: nobody answers, 1 of 1 down (a), 1 more out of service");
  }
}
