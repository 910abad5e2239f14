package io.discovery.acceptance.fleet;

import static io.discovery.acceptance.fleet.SiteObserver.FRONT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Page;
import io.discovery.history.promises.Facts.Agent;
import io.discovery.history.promises.Facts.Condition;
import io.discovery.history.promises.Facts.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The tutorial's site with Puppet's daemons, mail, a guarded nginx and a balancer, and what an
 * operator can do with it. Each operation tells the observer the facts that it causes.
 */
final class ShopSite implements AutoCloseable {
  /** The web server that a lasting state affects. */
  static final String FIRST = "web1";

  private static final String SERVERS = "a b c";

  /** Longer than a turn with its extra run, and than the delay of most messages. */
  private static final Duration BETWEEN_RUNS = Duration.ofMinutes(4);

  private static final String SAVE = "discovery snapshot save /root/saved.snap";
  private static final int MAX_RUNS = 4;

  final TutorialSite machines = new TutorialSite();
  final SiteObserver observer = new SiteObserver();

  private final Set<String> off = new HashSet<>();
  private final Set<Condition> conditions = new HashSet<>();
  private String second = "web2";
  private String lastGood = "";
  private int serial;

  void start() {
    install();
    running().forEach(host -> observer.watch(machines.machine(host)));
    settle();
    observer.assertPromisesKept();
    observer.begin();
  }

  private void install() {
    Page tutorial = new Page(Products.PROJECT.resolve("docs/start/tutorial.md"));
    machines.bootPuppetServer();
    // The optimising compiler would take half the CPU time of agents that start so often.
    machines.deliverRelease("0.4.0", "-XX:TieredStopAtLevel=1");
    machines.boot(SERVERS);
    machines.run("puppet", tutorial, "publish");
    machines.run("puppet", tutorial, "modules");
    machines.hiera(tutorial, "datacenter");
    machines.hiera(
        new Page(Products.PROJECT.resolve("docs/operate/production.md")), "notifications");
    List.of("agents", "puppetmaster", "web", "srv").forEach(it -> machines.declare(tutorial, it));
    machines.shell(
        "puppet",
        """
        cd /etc/puppet/code/environments/production
        cat /srv/manual/shop/site.pp >>manifests/site.pp
        echo 'discovery::package_ensure: latest' >>data/common.yaml
        echo "config_version = /bin/cat $PWD/version" >>environment.conf
        """);
    if (!Boolean.getBoolean("life.defaults")) {
      // By default, each held run waits five minutes for its turn.
      machines.shell(
          "puppet",
          "echo 'shop::guard: {rolling: {wait: 3s}}'"
              + " >>/etc/puppet/code/environments/production/data/common.yaml");
    }
    deploy("good0");
    enrol(SERVERS);
    machines.run("a", tutorial, "cluster");
    machines.run("puppet", tutorial, "puppetmaster");
    machines.boot(webServers());
    enrol(webServers());
    machines.shell(FRONT, SAVE);
  }

  private void enrol(String hosts) {
    machines.run(hosts, "# bash /srv/manual/shop/prepare\n# puppet agent -t || [ $? != 1 ]");
    machines.shell(
        hosts,
        """
        [[ $HOSTNAME != web* ]] ||
          curl -fsSX PUT --retry 60 --retry-delay 1 --retry-all-errors localhost:8500/v1/agent/check/pass/backup
        systemctl start puppet
        """);
  }

  String webServers() {
    return FIRST + " " + second;
  }

  /** The web server whose loss hurts most: the one that a lasting state has spared. */
  String spared() {
    return observer.serves(second) || !observer.serves(FIRST) ? second : FIRST;
  }

  /** All machines that have power, but the Puppet server. */
  List<String> running() {
    List<String> hosts = new ArrayList<>(hosts(SERVERS + " " + webServers()));
    hosts.removeAll(off);
    return hosts;
  }

  boolean hasLeader() {
    return off.size() < 2;
  }

  void shell(String hosts, String script) {
    observer.during(() -> machines.shell(hosts, script));
  }

  void condition(Condition condition, boolean holds) {
    observer.facts.condition(condition, holds);
    if (holds) {
      conditions.add(condition);
    } else {
      conditions.remove(condition);
    }
  }

  /** Has a script make an instance unavailable. */
  void takeOut(String host, Instance state, String script) {
    observer.causes.put(host, state);
    shell(host, script);
  }

  void bringBack(String host, String script) {
    // First, because the instance may be in DNS before the script has ended.
    observer.causes.remove(host);
    shell(host, script);
  }

  /** Runs an action that may restart an agent, on a web server and then on a server. */
  void withEachAgent(Consumer<String> action) {
    for (String host : List.of(spared(), FRONT)) {
      observer.agent(host, Agent.STOPPED);
      action.accept(host);
      observer.agent(host, Agent.RUNS);
    }
  }

  void reboot(String hosts) {
    hosts(hosts).forEach(host -> observer.lose(host, Agent.STOPPED));
    observer.during(() -> machines.powerOff(hosts));
    powerOn(hosts);
  }

  void cutPower(String hosts) {
    off.addAll(hosts(hosts));
    for (String host : hosts(hosts)) {
      observer.lose(host, Agent.FAILED);
      machines.machine(host).cutPower();
    }
  }

  void powerOn(String hosts) {
    observer.during(() -> machines.powerOn(hosts));
    off.removeAll(hosts(hosts));
    hosts(hosts).forEach(host -> observer.watch(machines.machine(host)));
  }

  /** Replaces the second web server by an empty machine, with the same name or another one. */
  void replace(boolean renamed) {
    String old = second;
    observer.lose(old, Agent.STOPPED);
    observer.during(() -> machines.powerOff(old));
    machines.destroy(old);
    observer.checker.retire(old);
    shell("puppet", "puppetserver ca clean --certname " + old + ".example.test");
    if (renamed) {
      shell(FRONT, "discovery retire " + old + ".example.test");
      second = old.equals("web2") ? "web3" : "web2";
    }
    observer.during(() -> machines.boot(second));
    observer.during(() -> enrol(second));
    observer.watch(machines.machine(second));
    // An older snapshot would bring the old machine back, as one that is down.
    if (hasLeader()) {
      shell(FRONT, SAVE);
    }
  }

  /** Returns a number that is higher than all earlier ones. */
  int next() {
    return ++serial;
  }

  /** Deploys a commit whose name begins with that word, and lets the regular runs get it. */
  void commit(String kind) {
    deploy(kind + next());
    runPuppet(webServers());
  }

  boolean hasBadCommit() {
    return observer.head.startsWith("bad");
  }

  void revert() {
    deploy(lastGood);
    runPuppet(webServers());
  }

  void deploy(String commit) {
    observer.head = commit;
    observer.facts.commit(commit, !hasBadCommit());
    lastGood = hasBadCommit() ? lastGood : commit;
    if (conditions.contains(Condition.NO_PUPPET)) {
      machines.machine("puppet").write(machines.production().directory() + "/version", commit);
    } else {
      machines.production().write("version", commit);
    }
  }

  /** Signals the daemons, in place of waiting half an hour for their regular runs. */
  void runPuppet(String names) {
    List<String> hosts = hosts(names).stream().filter(host -> !off.contains(host)).toList();
    awaitIdle(hosts);
    List<String> before = hosts.stream().map(host -> observer.last(host, "Run")).toList();
    shell(String.join(" ", hosts), "kill -USR1 $(</run/puppet/agent.pid)");
    observer.await(
        "Puppet has run on " + hosts,
        () ->
            hosts.stream()
                .noneMatch(it -> observer.last(it, "Run").equals(before.get(hosts.indexOf(it)))));
    awaitIdle(hosts);
  }

  private void awaitIdle(List<String> hosts) {
    observer.await(
        "the Puppet daemons wait on " + hosts,
        () -> hosts.stream().allMatch(host -> observer.last(host, "Idle").equals("true")));
  }

  /**
   * The page and {@code discovery fleet} show the state that follows from the files of each web
   * server, and one of them has this state.
   */
  void assertFleetStates(String occurring) {
    List<String> states = new ArrayList<>();
    for (String host : hosts(webServers())) {
      boolean hasHead = observer.last(host, "Commit").equals(observer.head);
      String state = hasHead ? (hasBadCommit() ? "failed" : "ok") : "held";
      observer.await(host + " is " + state, () -> observer.stateOnPage(host).equals(state));
      String version = hasHead ? observer.head : observer.last(host, "Commit");
      // A machine is ok before a good commit, too, until its report has arrived.
      String listed =
          "discovery fleet | grep -E '^%s\\S* +%s +\\S+ +%s\\b'".formatted(host, version, state);
      observer.await(listed, () -> machines.machine(FRONT).shell(listed).status() == 0);
      states.add(state);
    }
    assertTrue(states.contains(occurring), states::toString);
  }

  /** Lets time pass, with regular runs of Puppet, until the checker has decided. */
  void awaitEffects() {
    for (int runs = 0; !observer.decides(BETWEEN_RUNS) && runs < MAX_RUNS; runs++) {
      System.out.println("Puppet runs again, because " + observer.takeFindings());
      runPuppet(webServers());
    }
  }

  /** Lets an event end, and a regular run of Puppet follow. */
  void settle() {
    awaitEffects();
    runPuppet(webServers());
    awaitEffects();
    observer.undrained = false;
  }

  private static List<String> hosts(String names) {
    return List.of(names.split(" ", -1));
  }

  @Override
  public void close() {
    machines.close();
  }
}
