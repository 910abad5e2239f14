package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Page;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/operate/rolling-recipes.md, on a PostgreSQL primary with two streaming replicas. */
@Tag("container")
@Tag("release")
class RecipesTest extends Scenario {
  private static final Shop.Client READER =
      new Shop.Client("db", "psql -w -h %s -U postgres -c 'select 1'");

  private static final String BECOME_REPLICA =
      """
      systemctl stop postgresql@17-main
      cd /var/lib/postgresql/17
      rm -r main
      runuser -u postgres -- pg_basebackup -h db1.example.test -D main -R -c fast
      systemctl start postgresql@17-main
      """;

  private final Page page = new Page(Products.PROJECT.resolve("docs/operate/rolling-recipes.md"));
  private Shop shop;
  private Node primary;

  @BeforeAll
  void boot() throws IOException {
    String code = page.file("db.pp") + Shop.manifest("recipes.pp");
    shop = closeAtEnd(new Shop("db", Fleet.shared()::shopNode, code));
    primary = shop.nodes.getFirst();
    shop.runAll().forEach(PuppetRun::requireSuccess);
    shop.nodes.subList(1, 3).forEach(node -> node.shell(BECOME_REPLICA).requireSuccess());
    awaitAll();
  }

  private void awaitAll() {
    shop.awaitServing(READER, 3);
    primary.dig(
        "db-primary.service.discovery", "A", "the primary", List.of(primary.address())::equals);
    primary.dig("app.service.discovery", "A", "all", found -> found.size() == 3);
  }

  private List<String> query(String sql) {
    return shop.onAll(node ->
        node.run("psql", "-wAt", "-h127.0.0.1", "-Upostgres", "-c", sql)
            .requireSuccess()
            .out()
            .strip());
  }

  @Test
  @Order(1)
  @Prerequisite
  void thePrimaryRestartsLast_evenIfItAsksFirst() {
    shop.commit(List.of("16MB", "24MB"));
    PuppetRun early = Shop.run(primary).requireSuccess();
    assertTrue(Shop.isHeld(early), early::output);
    shop.converge();
    assertEquals(List.of("24MB", "24MB", "24MB"), query("show shared_buffers"));
    List<String> starts = query("select pg_postmaster_start_time()");
    assertEquals(starts.getFirst(), starts.stream().sorted().toList().getLast(), starts::toString);
    awaitAll();
  }

  @Test
  @Order(2)
  @Prerequisite
  void aPasswordChangesInOneRunOfEachMachine() {
    primary.shell(page.commands("allow")).requireSuccess();
    shop.commit(List.of("16MB", "24MB", "'first'", "'second'"));
    // The worst order: the clients before their server.
    for (Node node : shop.nodes.reversed()) {
      PuppetRun run = Shop.run(node).requireSuccess();
      assertFalse(Shop.isHeld(run), run::output);
    }
    primary.shell(page.commands("resume")).requireSuccess();
    assertLacks(shop.status(), "allowed");
    primary
        .shell("PGPASSWORD=second psql -w -h db1.example.test -U app -c 'select 1' postgres")
        .requireSuccess();
    awaitAll();
    assertEquals(Set.of(), page.unused());
  }

  /** PostgreSQL keeps its old rules after the reload, and would not start again. */
  @Test
  @Order(3)
  void aBadAccessRuleStopsAtTheFirstReplica() {
    shop.commit(
        List.of(
            "16MB",
            "24MB",
            "'first'",
            "'second'",
            "'trust',",
            "'trust', auth_option => 'no=such',"));
    List<PuppetRun> runs = shop.runAll();
    assertTrue(Shop.isHeld(runs.getFirst()), runs::toString);
    assertEquals(1, runs.stream().filter(run -> !run.errors().isEmpty()).count(), runs::toString);
    shop.reloadAndRestart("postgresql@17-main");
    shop.awaitServing(READER, 2);
  }
}
