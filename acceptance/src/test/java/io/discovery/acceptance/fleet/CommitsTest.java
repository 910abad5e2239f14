package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A bad commit to real programs, managed by their usual modules, stops at the first of three
 * machines. {@code -Dcommits=PATTERN} selects the commits by their names.
 */
@Tag("container")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommitsTest {
  private static final String SELECTED =
      System.getProperty("commits", "RENAME_AND_TYPO|HBA_REJECTS");
  private static final String FRAGMENT = "'Include /etc/webapp.conf'";
  private static final String TYPO = "'Inclde /etc/webapp.conf'";
  private static final String ENSURE = "service_ensure => 'running',";
  private static final String CHECKED = "${port}/index.html";

  /** What a client of each service does. */
  private static final Map<String, String> REQUESTS =
      Map.of(
          "web", "curl -fsS -m 20 %s:8080/index.html",
          "balancer", "curl -fsS -m 20 %s:9000/",
          "db", "psql -w -h %s -U postgres -c 'select 1'");

  private static final Map<String, String> UNITS =
      Map.of("web", "apache2", "balancer", "haproxy", "db", "postgresql@17-main");

  /** Two versions of a package that restarts Apache by itself. The second one breaks it. */
  private static final String PACKAGES =
      """
      mkdir -p /etc/systemd/system/haproxy.service.d /tmp/webapp/{DEBIAN,etc}
      cd /tmp/webapp
      printf '#!/bin/sh\\nsystemctl try-restart apache2 || true\\n' >DEBIAN/postinst
      chmod 755 DEBIAN/postinst
      for version in 1 2; do
        printf 'Package: webapp\\nVersion: %s\\nArchitecture: all\\nMaintainer: test\\nDescription: test\\n' $version >DEBIAN/control
        [ $version = 1 ] && echo '# good' >etc/webapp.conf || echo Typo >etc/webapp.conf
        dpkg-deb -b . /srv/webapp_$version.deb
      done
      """;

  private Shop shop;

  /** Each commit has its service, and pairs of a text of {@code commits.pp} and its replacement. */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  enum Commit {
    SYNTAX_ERROR("web", FRAGMENT, TYPO),
    ANSWERS_500("balancer", "return status 200", "return status 500"),
    SYNTAX_ERROR_AND_RELOAD(
        "web", FRAGMENT, TYPO, ENSURE, ENSURE + " service_restart => 'systemctl reload apache2',"),
    NEW_CHECK_AND_TYPO("web", FRAGMENT, TYPO, CHECKED, "${port}/health"),
    WRONG_CHECK("web", CHECKED, "${port}/health"),
    // With the default time of the proof.
    DIES_AFTER_30_SECONDS(
        "balancer",
        "Restart=no",
        "Restart=no\\nRuntimeMaxSec=30",
        "$rolling + {}",
        "$rolling - min_healthy"),
    RENAME_AND_TYPO(
        "web", FRAGMENT, TYPO, "discovery::service { 'web':", "discovery::service { 'www':"),
    STOPPED("web", ENSURE, "service_ensure => 'stopped',"),
    PACKAGE_RESTARTS("web", "webapp_1.deb", "webapp_2.deb"),
    HBA_REJECTS("db", "'trust'", "'reject'"),
    PAGE_UNREADABLE("web", "'0644'", "'0600'");

    final String service;
    final List<String> replacements;

    Commit(String service, String... replacements) {
      this.service = service;
      this.replacements = List.of(replacements);
    }
  }

  static Stream<Commit> selected() {
    return Part.of(List.of(Commit.values())).filter(each -> each.name().matches(SELECTED));
  }

  @BeforeAll
  void boot() throws IOException {
    shop = new Shop("shop", Fleet.shared()::shopNode, Shop.manifest("commits.pp"));
    shop.onAll(node -> node.shell(PACKAGES).requireSuccess());
    shop.runAll().forEach(PuppetRun::requireSuccess);
    REQUESTS.keySet().forEach(service -> awaitServing(service, 3));
  }

  private void awaitServing(String service, int least) {
    shop.awaitServing(
        new Shop.Client(service, Objects.requireNonNull(REQUESTS.get(service))), least);
  }

  @AfterAll
  void stop() {
    if (shop != null) {
      shop.close();
    }
  }

  @ParameterizedTest
  @MethodSource("selected")
  void aBadCommitStopsAtTheFirstMachine_andItsRevertHealsIt(Commit commit) {
    try {
      shop.commit(commit.replacements);
      assertStops(shop.runAll());
      // These two would come back, or be forgotten, in the next run.
      if (commit == Commit.SYNTAX_ERROR_AND_RELOAD || commit == Commit.DIES_AFTER_30_SECONDS) {
        assertStops(shop.runAll());
      }
      shop.reloadAndRestart(Objects.requireNonNull(UNITS.get(commit.service)));
      awaitServing(commit.service, 2);
    } finally {
      shop.commit(List.of());
      shop.runAll().forEach(PuppetRun::requireSuccess);
    }
    awaitServing(commit.service, 3);
    Eventually.await("no turn is open", shop::status, status -> !status.contains(" since "));
  }

  private void assertStops(List<PuppetRun> runs) {
    assertEquals(1, runs.stream().filter(run -> !run.errors().isEmpty()).count(), runs::toString);
    assertEquals(2, runs.stream().filter(Shop::isHeld).count(), runs::toString);
    assertContains(shop.status(), "change failed since");
  }

  @Test
  @Tag("release")
  void aMoveToAnotherPortFailsNoRequest() throws IOException {
    // The client needs a moment between its lookup and its request, also on a busy machine.
    List<String> patient = List.of("wait => '4s', grace => '2s', timeout => '8s'", "grace => '5s'");
    try {
      shop.commit(
          Stream.concat(patient.stream(), Stream.of("$port = 8080", "$port = 8081")).toList());
      CompletableFuture<List<PuppetRun>> runs =
          CompletableFuture.supplyAsync(shop::runAll, shop.threads);
      List<String> failures = new ArrayList<>();
      while (!runs.isDone()) {
        failures.addAll(requestAll());
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
      }
      runs.join().forEach(PuppetRun::requireSuccess);
      assertEquals(List.of(), failures);
      Eventually.await(
          "all have moved",
          this::instances,
          all -> all.size() == 3 && all.stream().allMatch(it -> port(it) == 8081));
    } finally {
      shop.commit(patient);
      shop.runAll().forEach(PuppetRun::requireSuccess);
    }
  }

  private List<Json> instances() throws IOException {
    return shop.nodes.getFirst().http().get("/v1/health/service/web?passing").json().elements();
  }

  private static int port(Json instance) {
    return (int) instance.get("Service").get("Port").number();
  }

  /** Asks each instance that the catalog answers; returns the failures. */
  private List<String> requestAll() throws IOException {
    List<Json> instances = instances();
    List<String> failures =
        new ArrayList<>(instances.size() < 2 ? List.of("only " + instances) : List.of());
    for (Json each : instances) {
      String address = each.get("Node").get("Address").text();
      try {
        Http.at(address, port(each)).get("/index.html").requireSuccess();
      } catch (IOException | AssertionError e) {
        failures.add(address + ":" + port(each) + ": " + e);
      }
    }
    return failures;
  }
}
