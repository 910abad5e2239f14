package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Page;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Transcript;
import io.discovery.catalog.values.FeatureLevel;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Executes every block of the README, the tutorial and the operating pages. Each page continues
 * with the machines that the previous one has left.
 */
@Tag("container")
@Tag("own-fleet")
class ManualTest extends Scenario {
  private static final String SERVERS = "a b c";
  private static final String PUPPET = "# puppet agent -t\n";
  private static final String NO_RESTART_PENDING =
      "# systemctl is-active discovery-restart\ninactive";
  private static final String COMMON = "/etc/puppet/code/environments/production/data/common.yaml";
  private static final String IN_CHECKOUT = "# cd " + TutorialSite.CHECKOUT + "\n";

  /** The first package stands for a version before the last feature level. */
  private static final int OLDER_LEVEL = FeatureLevel.SUPPORTED - 1;

  private static final String OLDER = "-Ddiscovery.test.feature-level=" + OLDER_LEVEL;

  private static final String FIREWALL =
      """
      nft -f - <<END
      table inet site {
        chain input {
          type filter hook input priority 0; policy drop;
          iif lo accept
          ct state established,related accept
          %s
        }
      }
      END
      """;

  private final TutorialSite site = closeAtEnd(new TutorialSite());

  @BeforeAll
  void start() {
    site.bootPuppetServer();
    site.deliverRelease("0.4.0", OLDER);
  }

  @Test
  @Order(1)
  @Prerequisite
  void theReadmeWorksAsWritten() {
    follow("README.md", this::readme);
  }

  @Test
  @Order(2)
  @Prerequisite
  void theTutorialWorksAsWritten() {
    follow("docs/start/tutorial.md", this::tutorial);
  }

  @Test
  @Order(3)
  @Prerequisite
  @Tag("release")
  void theProductionPageWorksAsWritten() {
    follow("docs/operate/production.md", this::production);
  }

  @Test
  @Order(4)
  @Prerequisite
  @Tag("release")
  void theRevertOfARemovalArrives() {
    String service = "puppetmaster.service.home.consul";
    String setServer = "puppet config set --section agent server ";
    site.shell("web2", setServer + service);
    site.shell("puppet", "echo 'discovery::ensure: absent' >> " + COMMON);
    site.run("web2", PUPPET + "…ensure => absent is refused…\n…");
    site.run("web2", "# discovery doctor\nwarning puppet-server …only through discovery…\n…");

    site.shell("web2", setServer + "puppet.example.test");
    site.run("web2", PUPPET + "# test ! -e /usr/bin/discovery");
    site.shell(
        "web2", "puppet agent -t --server_list " + service + ",puppet.example.test || [ $? = 2 ]");
    site.shell("puppet", "sed -i /discovery::ensure/d " + COMMON);
    site.run("web2", PUPPET + "# discovery why web\nweb is answered: 2 of 2 instances.\n…");
  }

  @Test
  @Order(5)
  @Prerequisite
  @Tag("release")
  void theTroubleshootingPageWorksAsWritten() {
    follow("docs/operate/troubleshooting.md", this::troubleshooting);
  }

  @Test
  @Order(6)
  @Prerequisite
  @Tag("release")
  void theUpgradePageWorksAsWritten() {
    follow("docs/operate/upgrade.md", this::upgrade);
  }

  @Test
  @Order(7)
  @Tag("release")
  void thePageOnReplacingAServerWorksAsWritten() {
    follow("docs/operate/replace-server.md", this::replaceServer);
  }

  private static void follow(String path, Consumer<Page> steps) {
    Page page = new Page(Products.PROJECT.resolve(path));
    steps.accept(page);
    assertEquals(Set.of(), page.unused(), path + " has blocks that ManualTest does not execute");
  }

  private void readme(Page page) {
    site.checkOut();
    String start =
        "# systemd-run --same-dir --collect --unit=dev " + page.commands("start").strip();
    site.run("puppet", IN_CHECKOUT + start);
    site.run("puppet", IN_CHECKOUT + page.block("run: declare") + page.block("run: fail"));
    site.machine("puppet")
        .write(
            "/srv/readme.pp",
            "class { 'discovery': install_method => 'none', config_dir => '/srv/readme' }\n"
                + page.block("site: puppetmaster"));
    site.shell(
        "puppet",
        """
        systemctl stop dev
        mkdir /srv/modules
        ln -s %s/puppet-module /srv/modules/discovery
        puppet apply --modulepath=/srv/modules --node_name_value=puppetmaster /srv/readme.pp
        """
            .formatted(TutorialSite.CHECKOUT));
    String options =
        " -node=puppetmaster.example.lan -datacenter=home -data-dir=/srv/readme/data"
            + " -config-dir=/srv/readme/puppet.d -hcl='settle_run=\"1s\"'";
    site.run("puppet", IN_CHECKOUT + start + options);
    site.run("puppet", page, "puppetmaster");
    site.shell("puppet", "systemctl stop dev");
  }

  private void tutorial(Page page) {
    site.boot("a b c web1 web2");
    site.shell("puppet", "rm -rf " + TutorialSite.CHECKOUT);
    site.run("puppet", page, "publish");
    site.run("puppet", page, "modules");
    site.hiera(page, "datacenter");
    site.declare(page, "agents");
    site.run(SERVERS, page, "servers");
    site.declare(page, "puppetmaster");
    site.run("puppet", page, "puppetmaster");
    site.run("a", page, "cluster");
    site.create(page, "site-modules/profile/manifests/web.pp");
    site.declare(page, "web");
    site.run("web1 web2", page, "web");
    site.run("web1", page, "resolve");
    site.run("web2", page, "fail");
    site.run("web1", page, "server");
    site.declare(page, "srv");
    site.run(SERVERS + " puppet web1 web2", PUPPET);
    site.run("web1", page, "srv");
    site.run("web1", page, "fallback");
  }

  /** The firewall stays for the other pages. */
  private void production(Page page) {
    String rules = page.file("input-chain");
    site.shell(SERVERS, FIREWALL.formatted(rules));
    site.shell("web1", FIREWALL.formatted(rules.replaceAll(".*only on servers", "")));
    site.run("a web1", page, "doctor");
    site.run("web1", page, "denied");
    site.run("a", page, "backups");
    site.shell(SERVERS, "systemd-run --unit=mail ruby /srv/manual/mail_server.rb");
    site.hiera(page, "notifications");
    site.run(SERVERS, page, "apply");
    site.run("a", page, "notify");
    site.run("a", "# journalctl -u mail -o cat\nTo: …ops@example.test…\n…");
  }

  private void troubleshooting(Page page) {
    site.shell("web2", "discovery maint -enable -service web -reason 'new disk'");
    site.run("web1", page, "not-answered");

    site.shell("web1", "rm /etc/dnsmasq.d/discovery.conf; systemctl restart dnsmasq");
    site.run("web1", page, "unresolved");
    site.run("web1", page, "forward");

    site.shell("web2", "systemctl stop discovery");
    site.run("web2", page, "stopped");
    site.run("web2", page, "denied");

    site.machine("web2")
        .write(
            "/etc/discovery/conf.d/shop.json",
            "{\"service\": {\"name\": \"shop\", \"port\": 80000}}");
    site.run("web2", page, "definition");

    site.shell(
        SERVERS,
        "nft insert rule inet site input ip saddr %s tcp dport 8300 reject with tcp reset"
            .formatted(site.machine("web2").address()));
    site.run("web2", page, "no-servers");

    // One client agent is enough from here on.
    site.shell("puppet web2", "systemctl stop discovery");
    site.shell("b c", "systemctl stop discovery");
    site.run("a", page, "no-leader");
    site.shell("b c", "systemctl start discovery");
  }

  private void upgrade(Page page) {
    write("before");
    site.run("a", page, "before");
    site.deliverRelease("0.5.0", "");
    site.run("puppet", page, "publish");
    site.hiera(page, "new");
    site.run("a", page, "upgrade");
    site.hiera(page, "old");
    site.run("a", page, "downgrade");
    assertServes("before");

    site.hiera(page, "new");
    site.run(SERVERS, page, "upgrade");
    // On a busy machine, a restart can outlast its Puppet run.
    site.run(SERVERS, NO_RESTART_PENDING);
    write("after");
    site.shell("a", "discovery snapshot save /root/newer.snap");
    site.hiera(page, "old");
    site.run(SERVERS, page, "stop");
    site.run(SERVERS, page, "downgrade");
    site.run("a", page, "restore");
    site.run(
        "a",
        "# discovery snapshot restore /root/newer.snap\n…this cluster is at level "
            + OLDER_LEVEL
            + "…");
    assertServes("before");
  }

  private void replaceServer(Page page) {
    site.destroy("c");
    site.run("a", page, "remove");
    site.run("puppet", page, "revoke");
    site.boot("c d");
    site.run("c", page, "puppet");
    site.run("c", page, "voters");

    site.hiera(page, "four");
    site.run("a b c web1", PUPPET);
    site.run("d", PUPPET);
    site.run("c", page, "leave");
    site.run("a", "# discovery operator raft list-peers\nNode …\na.…\nb.…\nd.…");
    assertServes("before");

    site.destroy("c d");
    site.boot("e");
    site.hiera(page, "dead");
    site.run("a b web1", PUPPET);
    site.run("e", PUPPET);
    site.run("a b", NO_RESTART_PENDING);
    site.run("a", page, "replaced");
    assertServes("before");

    site.destroy("b e");
    Machine last = site.machine("a");
    String confirmed = "echo yes | script -qec \"$0\" /dev/null";
    Transcript.run(page.block("run: recover"), line -> last.run("sh", "-c", confirmed, line));
    assertServes("before");
  }

  private void write(String value) {
    site.run("a", "# discovery kv put manual " + value + "\nSuccess!…");
  }

  /** The cluster has the value of the key, and the client agent is a working member. */
  private void assertServes(String value) {
    site.run("a", "# discovery kv get manual\n" + value);
    site.run("web1", "# discovery catalog services\nweb\n…");
    site.run("a", "# dig +short @127.0.0.1 -p 8600 web.service.discovery SRV\n1 1 80 web1.…");
  }
}
