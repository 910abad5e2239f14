package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Files on a hardened balancer follow the catalog, through the package's helper and real consumers.
 */
@Tag("container")
@Tag("release")
class TemplatesTest extends Scenario {
  private static final String CHECK = "service:discovery-templates";
  private static final String UPSTREAM = "/etc/nginx/conf.d/web.conf";
  private static final Path FILES =
      Products.PROJECT.resolve("acceptance/src/test/resources/templates");

  private final Fleet fleet = Fleet.shared();
  private final Environment environment = fleet.server().environment("templates").withoutLookups();
  private Node balancer;
  private Node web;

  @BeforeAll
  void start() {
    balancer = closeAtEnd(fleet.resolverNode("balancer", environment));
    web = closeAtEnd(fleet.node("member", environment));
  }

  @Test
  @Order(1)
  @Prerequisite
  void theConsumersStartWithoutAnInstance() {
    environment.copy(FILES.resolve("balancer.pp"), "site-modules/role/manifests/balancer.pp");
    environment.write(
        "environment.conf", environment.read("environment.conf") + "environment_timeout = 0\n");
    environment.data(
        "member",
        """
        role: role::web
        profile::web::backends: []
        discovery::policies: { balancer: { certnames: balancer.example.test, write_keys: '' } }
        """);
    environment.data(
        "balancer",
        """
        role: role::balancer
        discovery::hardened: true
        discovery::server: false
        discovery::bootstrap_expect: ~
        discovery::retry_join: [member.example.test]
        """);
    balancer.copy(FILES.resolve("changes.rb"), "/srv/changes.rb");
    balancer.puppet().requireSuccess();
    await("curl -s localhost:8080", "502");
  }

  @Test
  @Order(2)
  @Prerequisite
  void aNewMachineGetsTrafficWithoutARunOnTheBalancer() {
    web.puppet().requireSuccess();
    await("curl -s localhost:8080", "It works.");
    await("curl -s localhost:8081", "It works.");
    await("nft list set inet pool web_v4", web.address());
    // The member is no database, but logs that pgbouncer has spoken to it.
    String login =
        "printf '\\0\\0\\0\\37\\0\\3\\0\\0user\\0app\\0database\\0web\\0\\0'"
            + " >/dev/tcp/127.0.0.1/6432";
    Eventually.await(
        "pgbouncer connects to the member",
        () -> balancer.run("bash", "-c", login).err() + web.read("/var/log/nginx/access.log"),
        log -> log.contains("\" 400 "));
    balancer.check(CHECK, "passing");
    assertEquals("root:postgres 640\n", sh("stat -c '%U:%G %a' /etc/pgbouncer/web.ini"));
    PuppetRun second = balancer.puppet();
    assertEquals(0, second.status(), second::output);
    String render = "discovery template render /etc/discovery/puppet.d/template_web.conf*";
    assertEquals(balancer.read(UPSTREAM), sh(render));
    assertEquals("", sh(render + " -diff"));
  }

  @Test
  @Order(3)
  @Prerequisite
  void textOfAnotherNodeAddsNoDirective() {
    String text = "'x; }\\n evil \\' {'";
    register("'ID': 'odd', 'Tags': [%1$s], 'Meta': {'zone': %1$s}".formatted(text));
    // The catalog refuses a line break in an address.
    register("'ID': 'bad', 'Address': " + text.replace("\\n", ""));
    await("curl -s localhost:8500/v1/agent/checks", "other/bad is left out");
    for (String file :
        List.of(UPSTREAM, "/etc/haproxy/web.cfg", "/etc/pgbouncer/web.ini", "/etc/web.nft")) {
      await("cat " + file, "192.0.2.9");
      assertFalse(balancer.read(file).contains("evil"), file);
    }
    balancer.check(CHECK, "warning");
  }

  @Test
  @Order(4)
  @Prerequisite
  void theConsumersAcceptGeneratedServices_andTheKernelDropsAMember() {
    Random random = new Random(1);
    List<String> names = List.of("a", "A", "389ds", "1", "a.b", "a_b", "a-", "a b", "é", "a;b");
    List<String> addresses =
        List.of(
            "[::1]",
            "::1",
            "::ffff:192.0.2.3",
            "2001:DB8::1",
            "192.0.2.09",
            "fe80::1%eth0",
            "192.0.2.1:80",
            "0.0.0.0",
            "localhost",
            "unix:/x");
    StringJoiner operations =
        new StringJoiner(",", "[", "]")
            .add(
                "{'Node': {'Verb': 'set', 'Node': {'Node': 'generated', 'Address':"
                    + " '192.0.2.77'}}}");
    String service =
        "{'Service': {'Verb': 'set', 'Node': 'generated', 'Service': {'ID': '#%d', 'Service': '%s',"
            + " 'Address': '%s', 'Port': %d, 'Tags': ['generated'], 'Weights': {'Passing': %d,"
            + " 'Warning': 0}}}}";
    for (int i = 1; i <= 60; i++) {
      operations.add(
          service.formatted(
              i,
              names.get(random.nextInt(names.size())),
              addresses.get(random.nextInt(addresses.size())),
              random.nextInt(4) * 21_845,
              1 + random.nextInt(65_535)));
    }
    operations.add(service.formatted(0, "plain", "", 80, 1));
    assertEquals(
        200, web.status("root", "PUT", "/v1/txn", operations.toString().replace('\'', '"')));

    await(
        "cat /etc/nginx/conf.d/all.conf /var/lib/discovery-templates/*.status",
        "upstream svc-plain");
    await("cat /etc/haproxy/all.cfg /var/lib/discovery-templates/*.status", "backend svc-plain");
    await("nft list set inet own tagged_v4", "192.0.2.77");

    web.status("root", "PUT", "/v1/catalog/deregister", "{\"Node\": \"generated\"}");
    await("nft list set inet own tagged_v4 | grep -c elements | sed s/^/count=/", "count=0");
  }

  @Test
  @Order(5)
  @Prerequisite
  void aDrainedInstanceLeavesTheFileBeforeItsRestart() {
    sh("discovery services register -name=web -port=80");
    await("cat " + UPSTREAM, balancer.address());
    String during =
        sh("discovery rolling -service=web -min-healthy=0s -grace=0s -- cat " + UPSTREAM);
    assertTrue(
        during.contains(web.address() + ":") && !during.contains(balancer.address() + ":"), during);
    // The turn of another machine waits for this one, whose interval has not passed yet.
    await("cat " + UPSTREAM, balancer.address());
    String served =
        web.shell(
                "discovery rolling -service=web -min-healthy=0s -grace=0s -- curl -s "
                    + balancer.address()
                    + ":8082")
            .requireSuccess()
            .out();
    assertTrue(served.contains("upstream web") && !served.contains(web.address() + ":"), served);
    sh("discovery services deregister -id=web");
    web.status("root", "PUT", "/v1/catalog/deregister", "{\"Node\": \"other\"}");
    await("grep -c server " + UPSTREAM + " | sed s/^/count=/", "count=1");
  }

  @Test
  @Order(6)
  @Prerequisite
  void theLastGoodFileStays() {
    String good = balancer.read(UPSTREAM);
    web.run("systemctl", "stop", "nginx").requireSuccess();
    awaitStuck("web has 0 healthy instances");
    assertEquals(good, balancer.read(UPSTREAM));
    await("discovery why web", UPSTREAM + " is stuck");
    await("curl -s localhost:8500/v1/agent/metrics?format=prometheus", "web.conf\"} 1");
    await("puppet facts show discovery.stuck_templates", "min_instances");
    web.run("systemctl", "start", "nginx").requireSuccess();

    String own = "/etc/nginx/conf.d/own.conf";
    String keys =
        "'path': '" + own + "', 'service': 'web', 'validate_cmd': ['nginx', '-t'], 'content': ";
    declare(keys + "'# good'");
    await("cat " + own, "# good");
    declare(keys + "'{{#instances}}{{#tags}}{{adress}}{{/tags}}{{/instances}}'");
    awaitStuck("the template is broken");
    declare(keys + "'nonsense;'");
    awaitStuck("validate_cmd has failed with status 1; its output is in /var/lib/discovery-templ");
    await("cat /var/lib/discovery-templates/*.status", "unknown directive");
    assertEquals("# good", balancer.read(own));

    sh("mkdir /srv/small; mount -t tmpfs -o size=4k small /srv/small; discovery kv put burst 0");
    declare("'path': '/srv/small/file', 'content': '{{v}}', 'data': {'v': {'key': 'burst'}}");
    await("cat /srv/small/file", "0");
    sh("test ! -e " + own + "; discovery kv put burst 1");
    awaitStuck("No space left on device");
    assertEquals("0", balancer.read("/srv/small/file"));
    sh("mount -o remount,size=64k /srv/small");
    await("cat /srv/small/file", "1");
  }

  @Test
  @Order(7)
  @Prerequisite
  void reloadsAreCoalescedAndRetried() {
    declare(
        """
        'path': '/srv/burst', 'content': 'at {{v}}', 'data': {'v': {'key': 'burst'}},
        'reload': ['sh', '-c', 'test -e /run/allowed && cat /srv/burst >>/run/reloads && echo >>/run/reloads']
        """);
    awaitStuck("reload has failed");
    sh("systemctl stop discovery; touch /run/allowed; systemctl start discovery");
    await("cat /run/reloads", "at 1");
    balancer.check(CHECK, "passing");

    long begun = System.nanoTime();
    sh("rm /run/reloads; ruby /srv/changes.rb burst");
    // A busy machine needs longer than ten seconds, and may reload once in every further three.
    long limit = Math.max(5, 2 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun) / 3);
    await("cat /run/reloads", "at 500");
    String reloads = balancer.read("/run/reloads");
    assertTrue(reloads.lines().count() <= limit, reloads);
    System.out.println("500 changes cause " + reloads.lines().count() + " reloads");
  }

  @Test
  @Order(8)
  void theAgentsUserControlsNoPathAndNoCommand() {
    String json =
        "{'templates': [{'path': '/srv/taken', 'content': 'x', 'service': 'web', 'reload':"
            + " ['touch', '/srv/ran']}]}";
    balancer.write("/etc/discovery/conf.d/taken.new", json.replace('\'', '"'));
    sh("cd /etc/discovery/conf.d; chown discovery taken.new; mv taken.new taken.json");
    await("journalctl -u discovery-templates", "taken.json is refused");

    declare("'path': '/srv/plain', 'service': 'web', 'format': 'json'");
    await("ls /srv", "plain");
    sh("echo secret >/srv/secret; chmod 600 /srv/secret");
    sh(
        """
        id=$(printf /srv/plain | sha256sum | cut -c-16)
        cd /run/discovery-rendered
        runuser -u discovery -- sh -c "ln -sf /srv/secret $id; echo x >0123456789abcdef"
        runuser -u discovery -- ruby -rsocket -e 'UNIXSocket.new("/run/discovery-templates.socket")'
        """);
    awaitStuck("cannot be read");
    assertFalse(balancer.read("/srv/plain").contains("secret"));

    sh("ln -s /srv/secret /srv/link");
    declare("'path': '/srv/link', 'service': 'web', 'format': 'json'");
    awaitStuck("has a symbolic link");
    assertEquals("secret\n", sh("cat /srv/secret; test ! -e /srv/taken; test ! -e /srv/ran"));
    sh("rm /etc/discovery/conf.d/*.json");
  }

  @Test
  @Order(9)
  void theFileStaysWithoutServers_andGoesWithItsResource() {
    String good = balancer.read(UPSTREAM);
    web.run("systemctl", "stop", "discovery").requireSuccess();
    awaitStuck("the catalog cannot be read");
    assertEquals(good, balancer.read(UPSTREAM));

    environment.write(
        "site-modules/role/manifests/balancer.pp",
        "class role::balancer { include profile::discovery }");
    balancer.puppet().requireSuccess();
    await("ls " + UPSTREAM, "No such file");
    await("ls /etc/web.nft", "No such file");
    await("systemctl is-active discovery-templates.service", "inactive");
  }

  private String sh(String script) {
    return balancer.shell(script).requireSuccess().out();
  }

  private void await(String script, String expected) {
    Eventually.await(
        script + " prints " + expected,
        () -> {
          Finished run = balancer.shell(script);
          return run.out() + run.err();
        },
        output -> output.contains(expected));
  }

  private void awaitStuck(String reason) {
    balancer.check(
        CHECK,
        it ->
            it.get("Status").text().equals("critical") && it.get("Output").text().contains(reason),
        "says " + reason);
  }

  /** Declares a template in a file of its own; single quotes stand for double ones. */
  private void declare(String keys) {
    balancer.write(
        "/etc/discovery/conf.d/own.json", "{\"templates\": [{" + keys.replace('\'', '"') + "}]}");
  }

  private void register(String service) {
    String body =
        "{'Node': 'other', 'Address': '192.0.2.9', 'Service': {'Service': 'web', 'Port': 80, "
            + service
            + "}}";
    assertEquals(200, web.status("root", "PUT", "/v1/catalog/register", body.replace('\'', '"')));
  }
}
