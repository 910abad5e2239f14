package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.install.Published;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The Puppet modules replace those of each release, or run beside them, in a Ruby process that
 * keeps its loaded code as a Puppet server does.
 */
@Tag("released-builds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ModuleUpgradeTest {
  private static final String SCRIPT = "src/test/resources/module-upgrade/deployments.rb";
  private static final String EXTRACT =
      "git archive \"$0\" puppet-module hiera-backend facter-plugin | tar -xC \"$1\"";

  @AutoClose private final Agent agent = Agent.server("module-upgrade");

  @BeforeAll
  void fillTheCatalog() throws IOException {
    agent.http().put("/v1/kv/hiera", "greeting: hello").requireSuccess();
    agent.drop("db.json", "{\"service\": {\"name\": \"db\", \"port\": 5432}}");
    Eventually.awaitTrue(
        "db is in DNS", () -> agent.dig().brief("db.service.consul", "SRV").size() == 1);
  }

  @ParameterizedTest
  @MethodSource("io.discovery.acceptance.Release#toUpgrade")
  void aPuppetServerNeedsNoRestart(Release release) throws IOException {
    String commit = release.commit();
    Path home = Distribution.directory("module-upgrade-" + commit);
    String released = Files.createDirectory(home.resolve("released")).toString();
    Command.of("sh", "-c", EXTRACT, commit, released).in(Published.PROJECT).check();
    String port = String.valueOf(agent.httpPort());
    String current = Published.PROJECT.toString();
    Command deployments =
        Command.of("ruby", SCRIPT, home.toString(), port, release.version(), released, current)
            .with("LC_ALL", "C.UTF-8")
            .withoutCloudFacts()
            .within(Duration.ofMinutes(10));
    assertEquals("", deployments.check().output());
  }
}
