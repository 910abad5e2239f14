package io.discovery.acceptance.fleet;

import static io.discovery.acceptance.fleet.SiteObserver.FRONT;

import io.discovery.history.promises.Facts.Agent;
import io.discovery.history.promises.Facts.Condition;
import io.discovery.history.promises.Limits;
import java.nio.file.Path;

/**
 * The ordinary events of a shop. Planned ones are first, because a failure excuses messages for
 * minutes; those that change the state are last.
 */
enum Event {
  NOOP,
  TAGS,
  APPLY,
  DISABLE,
  RELOAD,
  RESTART,
  LEAVE,
  UPGRADE,
  REBOOT,
  REBOOT_SERVER,
  /** All but the Puppet server. */
  REBOOT_ALL,
  RESTORE,
  CLOCK_STEP,
  POWER_LOSS,
  REVOCATION,
  GOOD_COMMIT,
  BAD_COMMIT,
  REVERT,
  REINSTALLATION,
  NEW_MACHINE;

  /** Containers share the kernel's clock, so libfaketime steps that of the agent. */
  private static final String FAKE_CLOCK =
      """
      apt-get install -y -qq libfaketime
      echo +0 >/run/clock
      mkdir -p /run/systemd/system/discovery.service.d
      cat >/run/systemd/system/discovery.service.d/clock.conf <<END
      [Service]
      Environment=LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketimeMT.so.1) FAKETIME_TIMESTAMP_FILE=/run/clock
      Environment=FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
      END
      """;

  private static final String REAL_CLOCK =
      "rm /run/systemd/system/discovery.service.d/clock.conf\n";
  private static final String RELOAD_UNIT = "systemctl daemon-reload; systemctl restart discovery";

  /** A run fails without a Puppet server, and after a bad commit. */
  private static final String RUN = "puppet agent -t --waitforlock=2 %s || [ $? -le 6 ]";

  boolean canOccur(LastingState state) {
    return switch (this) {
      case RESTORE -> state != LastingState.NO_LEADER;
      case REVOCATION, REINSTALLATION -> state != LastingState.NO_PUPPET;
      case NEW_MACHINE -> state != LastingState.NO_PUPPET && state != LastingState.NO_LEADER;
      default -> true;
    };
  }

  void occur(ShopSite site) {
    switch (this) {
      case NOOP -> site.shell(site.webServers(), RUN.formatted("--noop"));
      case TAGS -> site.shell(site.webServers(), RUN.formatted("--tags file"));
      case APPLY -> site.shell(site.webServers(), "puppet apply -e 'notice(1)'");
      case DISABLE -> disable(site);
      case RELOAD -> site.shell(String.join(" ", site.running()), "systemctl reload discovery");
      case RESTART -> site.withEachAgent(host -> site.shell(host, "systemctl restart discovery"));
      case LEAVE -> site.withEachAgent(host -> leave(site, host));
      case UPGRADE -> upgrade(site);
      case REBOOT -> site.reboot(site.spared());
      case REBOOT_SERVER -> site.reboot(FRONT);
      case REBOOT_ALL -> site.reboot(String.join(" ", site.running()));
      case RESTORE -> restore(site);
      case CLOCK_STEP -> stepClocks(site);
      case POWER_LOSS -> losePower(site, site.spared());
      case REVOCATION -> revoke(site, site.spared());
      case GOOD_COMMIT -> site.commit("good");
      case BAD_COMMIT -> site.commit("bad");
      case REVERT -> revert(site);
      case REINSTALLATION -> site.replace(false);
      case NEW_MACHINE -> site.replace(true);
    }
  }

  private static void disable(ShopSite site) {
    String host = site.spared();
    site.shell(host, "puppet agent --disable; kill -USR1 $(</run/puppet/agent.pid)");
    site.awaitEffects();
    site.shell(host, "puppet agent --enable");
  }

  private static void leave(ShopSite site, String host) {
    site.observer.undrained = true;
    // Only a leader can remove a server.
    String mayFail = site.hasLeader() || !host.equals(FRONT) ? "" : " || true";
    site.shell(
        host,
        "discovery leave" + mayFail + "; systemctl stop discovery; systemctl start discovery");
  }

  private static void upgrade(ShopSite site) {
    Path upgrade = Products.packageOf("0.4." + site.next());
    site.withEachAgent(host -> {
      site.observer.during(() -> site.machines.machine(host).offer(upgrade));
      site.runPuppet(host);
    });
  }

  /** The snapshot is older than most events, and sessions are lost with Consul, too. */
  private static void restore(ShopSite site) {
    site.condition(Condition.DISTURBED, true);
    site.shell(FRONT, "discovery snapshot restore /root/saved.snap");
    site.condition(Condition.DISTURBED, false);
  }

  private static void stepClocks(ShopSite site) {
    String hosts = site.spared() + " " + FRONT;
    site.withEachAgent(host -> site.shell(host, FAKE_CLOCK + RELOAD_UNIT));
    for (String offset : new String[] {"+1h", "+0"}) {
      site.shell(hosts, "echo %s >/run/next; mv /run/next /run/clock".formatted(offset));
      site.runPuppet(site.webServers());
    }
    site.awaitEffects();
    site.withEachAgent(host -> site.shell(host, REAL_CLOCK + RELOAD_UNIT));
  }

  private static void losePower(ShopSite site, String host) {
    site.cutPower(host);
    site.awaitEffects();
    site.powerOn(host);
  }

  private static void revoke(ShopSite site, String host) {
    site.observer.lose(host, Agent.FAILED);
    site.shell(host, "systemctl stop puppet");
    site.shell("puppet", "puppetserver ca clean --certname " + host + ".example.test");
    var _ = site.observer.decides(Limits.DEFAULTS.message());
    site.shell(host, "puppet ssl clean");
    // First, because the instance is in DNS as soon as the machine has its certificate.
    site.observer.watch(site.machines.machine(host));
    site.shell(host, "puppet ssl bootstrap; systemctl start puppet");
  }

  private static void revert(ShopSite site) {
    if (!site.hasBadCommit()) {
      site.commit("bad");
    }
    site.revert();
  }
}
