package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The profiles of docs/integrate/balancers.md, with Debian's packages of the modules. {@code
 * -Dbalancers.modules=DIRECTORY} takes other versions of them.
 */
@Tag("container")
@Tag("release")
class BalancersTest extends Scenario {
  private static final String AGENT =
      "class { 'discovery': server => true, bootstrap_expect => 1 }\n";
  private static final String STATIC =
      """
      include haproxy
      haproxy::frontend { 'http': bind => { ':80' => [] }, mode => 'http', options => { 'default_backend' => 'web' } }
      haproxy::backend { 'web': mode => 'http', collect_exported => false }
      haproxy::balancermember { 'one': listening_service => 'web', server_names => 'one', ipaddresses => '127.0.0.1', ports => 9001 }
      """;
  private static final String RENAMED =
      "class { ['profile::haproxy', 'profile::apache']: pool => 'www' }";

  private Node node;
  private String profiles;

  @BeforeAll
  void start() throws IOException {
    profiles =
        Pattern.compile("(?s)```puppet(.*?)```")
            .matcher(Files.readString(Products.PROJECT.resolve("docs/integrate/balancers.md")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    node = closeAtEnd(Fleet.shared().shopNode("front"));
    String modules = System.getProperty("balancers.modules");
    if (modules != null) {
      node.copy(Path.of(modules), "/srv/modules");
      sh("mv /srv/modules/* /etc/puppet/code/modules");
    }
    node.copy(
        Products.PROJECT.resolve("acceptance/src/test/resources/templates/traffic.rb"),
        "/srv/traffic.rb");
    sh("systemd-run ruby /srv/traffic.rb serve 9001 9002 9003");
    apply(STATIC).requireSuccess();
    register("-name=web -port=9001");
    await("discovery catalog services", "web");
    startRequests(80);
  }

  @Test
  @Order(1)
  @Prerequisite
  void aRunningHaproxyMovesToATemplateInOneRun() {
    apply(profiles + "include profile::haproxy, profile::apache").requireSuccess();
    assertEquals("9001", sh("curl -s localhost:8080"));
    startRequests(8080);
    register("-name=web -id=second -port=9002");
    await("curl -s localhost", "9002");
    await("curl -s localhost:8080", "9002");
    assertNoRequestHasFailed();
  }

  @Test
  @Order(2)
  void aRenameWhoseConfigurationIsRefusedLeavesFilesThatCanStart() {
    PuppetRun run =
        apply(
            profiles.replace("'use_backend'", "'use_bakend'")
                + "class { 'profile::haproxy': pool => 'www' } include profile::apache");
    assertContains(run.output(), "the old content stays");
    sh("haproxy -c -f /etc/haproxy/haproxy.cfg");
    assertNoRequestHasFailed();
  }

  @Test
  @Order(3)
  @Prerequisite
  void bothPoolsAreRenamedInOneRun() {
    apply(profiles + RENAMED).requireSuccess();
    sh("grep 'backend www' /etc/haproxy/conf.d/web.cfg; grep //www /etc/apache2/conf.d/web.conf");
    assertNoRequestHasFailed();
  }

  @Test
  @Order(4)
  void aNewServiceWithTheTagGetsABackendWithoutARun() {
    register("-name=shop -tag=http -port=9003");
    await("curl -s -H 'Host: shop.example.test' localhost", "9003");
    await(
        "curl -s localhost:8500/v1/agent/checks",
        "All rendered files are up to date with the catalog");
    assertNoRequestHasFailed();
  }

  private PuppetRun apply(String code) {
    node.write("/srv/site.pp", AGENT + code);
    Finished run =
        node.shell("LC_ALL=C.UTF-8 puppet apply --color=false --detailed-exitcodes /srv/site.pp");
    return new PuppetRun(run.status(), run.output());
  }

  private void register(String options) {
    await("discovery services register " + options, "Registered");
  }

  private void startRequests(int port) {
    await("curl -s localhost:" + port, "9001");
    sh(
        "systemd-run -p StandardOutput=append:/srv/%1$d.statuses ruby /srv/traffic.rb ask %1$d"
            .formatted(port));
    await("cat /srv/%d.statuses".formatted(port), "200");
  }

  private void assertNoRequestHasFailed() {
    assertEquals(
        "80.statuses:200\n8080.statuses:200\n",
        sh("cd /srv; grep . *.statuses | LC_ALL=C sort -u"));
  }

  private String sh(String script) {
    return node.shell(script).requireSuccess().out();
  }

  private void await(String script, String expected) {
    Eventually.awaitText(
        script + " prints " + expected, () -> node.shell(script).output(), expected);
  }
}
