package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which servers may connect as another datacenter, and what they may do. One server for each. */
class DatacenterTrustTest {
  private static final String MAY_WRITE = ", \"read_only\": false";

  private final List<Agent> started = new ArrayList<>();
  private final Map<String, Integer> ports = new HashMap<>();

  @AfterEach
  void stop() {
    started.forEach(Agent::kill);
  }

  private String address(String datacenter) {
    return "127.0.0.1:" + ports.computeIfAbsent(datacenter, _ -> Ports.free());
  }

  /** Starts a server whose node has the same name in all datacenters, with a service of its own. */
  private Agent server(String datacenter, String keys) throws IOException {
    Path directory = Distribution.directory("trust-" + datacenter);
    String all =
        """
        "datacenter": "%s", "node_name": "a", "server": true, "bootstrap_expect": 1, "bind_addr": "127.0.0.1",
        "services": [{"name": "web", "port": 80}, {"name": "vault", "port": 8200}]%s
        """
            .formatted(datacenter, keys.isEmpty() ? "" : ", " + keys);
    int port = ports.computeIfAbsent(datacenter, _ -> Ports.free());
    Agent agent = Agent.withKeys(directory, port, Ports.free(), all);
    started.add(agent);
    return agent;
  }

  private void declare(Agent in, String datacenter, String keys) {
    in.drop(
        datacenter + ".json",
        "{\"datacenters\": [{\"name\": \"%s\", \"servers\": [\"%s\"]%s}]}"
            .formatted(datacenter, address(datacenter), keys));
  }

  private static void awaitService(Agent in, String service, String datacenter) {
    Eventually.await(
        service + " of " + datacenter + " is answered",
        () -> in.dig().brief(service + ".service." + datacenter + ".discovery", "SRV").toString(),
        text -> text.contains("a.node." + datacenter));
  }

  private static void awaitProblem(Agent in, String part) {
    Eventually.await(
        "the problem is " + part,
        () -> in.http().get("/v1/operator/datacenters").json().get(0),
        state -> state.get("Problem").text().contains(part));
  }

  private static void awaitDatacenters(Agent in, Set<String> names) {
    Eventually.awaitEqual(
        names,
        () ->
            in.http().get("/v1/catalog/datacenters").json().elements().stream()
                .map(Json::text)
                .collect(Collectors.toSet()));
  }

  @Test
  void bothSidesMustJoinAndThenLearnFurtherDatacenters() throws IOException {
    Agent paris = server("paris", "");
    Agent rome = server("rome", "");
    Agent oslo =
        server(
            "oslo",
            "\"retry_join_wan\": [\"%s\", \"%s\"]".formatted(address("oslo"), address("paris")));
    started.forEach(Agent::ready);
    // A server opens its port for other servers after that for HTTP.
    Command.Finished refused =
        Eventually.await(
            "paris answers the join",
            rome.command("join", "-wan", address("paris"))::run,
            run ->
                run.status() == 0
                    || run.err().contains("do not admit 127.0.0.1 as a server of rome"));
    assertEquals(1, refused.status(), refused.output());
    awaitDatacenters(paris, Set.of("paris"));

    paris.command("join", "-wan", address("rome")).check();
    awaitService(rome, "web", "paris");
    awaitService(rome, "web", "oslo");
    awaitService(oslo, "web", "rome");
    assertContains(rome.http().put("/v1/kv/x?dc=paris", "1").body(), "has read-only access");
    Eventually.await(
        "the instances of all datacenters are counted",
        () -> rome.command("operator", "usage", "instances", "-all-datacenters").run(),
        all -> all.status() == 0 && all.out().startsWith("Billable Service Instances Total: 6\n"));

    paris.kill();
    Command.Finished part =
        rome.command("operator", "usage", "instances", "-all-datacenters").run();
    assertTrue(
        part.status() == 1 && part.err().startsWith("paris is not counted: "), part.output());
    rome.kill();
    rome.start();
    awaitService(rome, "vault", "oslo");
    awaitDatacenters(rome, Set.of("rome", "paris", "oslo"));
  }

  /** The test confirms the file in place of the root helper. */
  @Test
  void aTurnWaitsForTheTemplatesOfAnotherDatacenter() throws IOException {
    Path files = Distribution.directory("trust-templates");
    String other =
        "\"datacenters\": [{\"name\": \"paris\", \"servers\": [\"%s\"]}]"
            .formatted(address("paris"));
    try (Servers home = new Servers("trust-balancer", 1, 1, _ -> other)) {
      Agent paris = server("paris", "");
      home.start().ready();
      ports.put("home", home.serverPort());
      declare(paris, "home", "");

      paris
          .ready()
          .http()
          .put(
              "/v1/catalog/register",
              "{\"Node\": \"b\", \"Address\": \"192.0.2.1\", \"Service\": {\"Service\": \"web\"}}")
          .requireSuccess();
      startBalancer(home, files);
      confirm(files, "ab");
      Eventually.awaitTrue(
          "paris knows the balancer",
          () ->
              paris
                  .http()
                  .get("/v1/health/service/discovery-templates?dc=home")
                  .body()
                  .contains("follows_remote"));
      String question = "/v1/template/in-use?dc=home&node=lb&of=a&id=web&in=";
      // Until the agent has read the confirmation, the file may contain any instance.
      Eventually.awaitTrue(
          "the file has no instance of home",
          () -> paris.http().get(question + "home").body().strip().equals("false"));
      Path restarted = files.resolve("restarted");
      CompletableFuture<Command.Finished> turn =
          CompletableFuture.supplyAsync(
              () ->
                  paris
                      .command(
                          "rolling",
                          "-service=web",
                          "-grace=0s",
                          "-min-healthy=0s",
                          "--",
                          "cp",
                          files + "/confirmed",
                          restarted.toString())
                      .run(),
              Thread::startVirtualThread);
      var _ = awaitRendered(files, "b");
      assertEquals("true", paris.http().get(question + "paris").body().strip());
      assertContains(paris.command("rolling", "status").run().out(), "web: 0 of");
      confirm(files, "b");
      turn.join().requireSuccess();
      assertEquals("b", Files.readString(restarted));
      assertLacks(paris.logged(), "no longer waits");
    }
  }

  private static void startBalancer(Servers home, Path files) {
    Agent balancer =
        home.client(
                "lb",
                "\"template_helper\": {\"rendered_dir\": \"%s/rendered\", \"state_dir\": \"%1$s\", \"socket\": \"%1$s/helper\"}"
                    .formatted(files))
            .ready();
    balancer.drop(
        "pool.yaml",
        "templates: [{path: /x, service: web, datacenter: paris, interval: 0s, content:"
            + " '{{#instances}}{{node}}{{/instances}}'}]");
  }

  private static Path awaitRendered(Path files, String content) {
    return Eventually.await(
            "the content " + content,
            () -> {
              try (Stream<Path> all = Files.list(files.resolve("rendered"))) {
                Path file =
                    all.filter(it -> it.toString().matches(".*/[0-9a-f]{16}"))
                        .findFirst()
                        .orElseThrow();
                return Map.entry(file, Files.readString(file));
              }
            },
            it -> it.getValue().equals(content))
        .getKey();
  }

  private static void confirm(Path files, String content) throws IOException {
    Path file = awaitRendered(files, content);
    Files.writeString(files.resolve("confirmed"), content);
    String digest = Command.of("sha256sum", file.toString()).text().substring(0, 64);
    Files.writeString(files.resolve(file.getFileName() + ".status"), digest + "\n\n");
  }

  @Test
  void aSnapshotLargerThanARequestIsRestoredInAnotherDatacenter() throws IOException {
    Agent paris = server("paris", "");
    Agent rome = server("rome", "");
    declare(paris, "rome", MAY_WRITE);
    declare(rome, "paris", "");
    awaitService(rome, "web", "paris");
    byte[] random = new byte[300_000];
    for (int i = 0; i < 8; i++) {
      new Random(i).nextBytes(random);
      paris.http().put("/v1/kv/k" + i, Base64.getEncoder().encodeToString(random)).requireSuccess();
    }
    String before = paris.command("kv", "export").text();
    Path file = Distribution.directory("trust-snapshot").resolve("paris.snap");
    rome.command("snapshot", "save", "-datacenter=paris", file.toString()).check();
    assertTrue(Files.size(file) > 2 << 20);
    paris.http().delete("/v1/kv/?recurse").requireSuccess();

    rome.command("snapshot", "restore", "-datacenter=paris", file.toString()).check();

    String after = rome.command("kv", "export", "-datacenter=paris").text();
    assertTrue(after.equals(before), "the keys differ");
    assertEquals(404, rome.http().get("/v1/kv/k0").status());
  }

  @Test
  void anotherAuthorityIsTrustedOnlyForItsOwnServers() throws IOException {
    PuppetAuthority french = new PuppetAuthority(Distribution.directory("trust-french"));
    PuppetAuthority roman = new PuppetAuthority(Distribution.directory("trust-roman"));
    french.issue("a.paris.test");
    roman.issue("a.rome.test");
    String required =
        ", \"verify_incoming\": true, \"verify_server_hostname\": true, \"server_certnames\":"
            + " [\"%s\"]";
    Agent paris =
        server("paris", french.configuration("a.paris.test") + required.formatted("a.paris.test"));
    Agent rome =
        server("rome", roman.configuration("a.rome.test") + required.formatted("a.rome.test"));
    String trust = ", \"ca_file\": \"%s\", \"crl_file\": \"%s\", \"server_certnames\": [\"%s\"]";
    declare(
        paris,
        "rome",
        trust.formatted(roman.file("ca.pem"), roman.file("crl.pem"), "a.rome.test")
            + ", \"dial\": false");
    declare(rome, "paris", "");
    awaitProblem(rome, "not issued by an authority in ca_file");
    declare(
        rome,
        "paris",
        trust.formatted(french.file("ca.pem"), french.file("crl.pem"), "b.paris.test"));
    awaitProblem(rome, "do not admit the certificate of [a.paris.test]");
    declare(
        rome,
        "paris",
        trust.formatted(french.file("ca.pem"), french.file("crl.pem"), "a.paris.test") + MAY_WRITE);
    awaitService(rome, "web", "paris");
    awaitService(paris, "web", "rome");
    assertContains(rome.logged(), "datacenter reached name=paris server=a tls=true");

    paris.http().put("/v1/kv/x?dc=rome", "1").requireSuccess();
    Http.Reply denied = rome.http().put("/v1/kv/x?dc=paris", "1");
    assertTrue(
        denied.status() == 403 && denied.body().contains("has read-only access"), denied.body());
    assertEquals(404, rome.http().get("/v1/kv/x?dc=paris").status());
    assertEquals(403, rome.http().get("/v1/snapshot?dc=paris").status());

    roman.revoke("a.rome.test");
    awaitProblem(paris, "server a");
    Eventually.awaitText(
        "Paris refuses the certificate",
        paris::logged,
        "the certificate of a.rome.test is revoked");
    rome.remove("paris.json");
    awaitDatacenters(rome, Set.of("rome"));
  }

  @Test
  void anAlternativeNameOfPuppetsAuthorityMakesNoServer() throws IOException {
    PuppetAuthority puppet = new PuppetAuthority(Distribution.directory("trust-puppet"));
    puppet.issue("a.paris.test");
    puppet.issue("web.paris.test", "", "server.rome.consul", "server.rome.discovery");
    String keys = "\"tls\": {\"defaults\": {%s}, \"internal_rpc\": {\"negotiate\": true}}";
    server("paris", keys.formatted(puppet.configuration("a.paris.test")));
    Agent web = server("rome", keys.formatted(puppet.configuration("web.paris.test")));
    declare(web, "paris", "");
    awaitProblem(web, "do not admit the certificate of [web.paris.test]");
  }

  @Test
  void tokensBelongToOneDatacenter() throws IOException {
    String acl =
        "\"acl\": {\"enabled\": true, \"default_policy\": \"deny\", \"tokens\":"
            + " {\"initial_management\": \"%s\", \"default\": \"%s\"}}";
    Agent paris = server("paris", acl.formatted("french", ""));
    Agent rome = server("rome", acl.formatted("roman", "roman"));
    declare(paris, "rome", MAY_WRITE);
    declare(rome, "paris", "");
    started.forEach(Agent::ready);
    Eventually.awaitTrue(
        "the token of Paris writes there",
        () -> rome.http().put("/v1/kv/x?dc=paris&token=french", "1").status() == 200);
    assertEquals("ACL not found", rome.http().get("/v1/kv/x?dc=paris&token=roman").body().strip());
    // Neither Rome's default token nor its root counts in Paris.
    for (String token : List.of("", "&token=local")) {
      Http.Reply denied = rome.http().put("/v1/kv/x?dc=paris" + token, "2");
      assertTrue(
          denied.status() == 403 && denied.body().contains("in datacenter rome without a token"),
          denied.body());
    }

    // Rome reads what the DNS of Paris may read.
    assertLookupsFail(rome, paris);
    String rules =
        "node_prefix \\\"\\\" { policy = \\\"read\\\" } service \\\"web\\\" { policy = \\\"read\\\""
            + " }";
    paris
        .http()
        .put(
            "/v1/acl/policy?token=french",
            "{\"Name\": \"dns\", \"Rules\": \"%s\"}".formatted(rules))
        .requireSuccess();
    paris
        .http()
        .put(
            "/v1/acl/token/00000000-0000-0000-0000-000000000002?token=french",
            "{\"Policies\": [{\"Name\": \"dns\"}]}")
        .requireSuccess();
    awaitService(rome, "web", "paris");
    assertTrue(rome.dig().full("vault.service.paris.discovery", "SRV").contains("NXDOMAIN"));
    assertEquals(
        List.of("web"), rome.http().get("/v1/catalog/services?dc=paris&stale").json().names());
    for (String mode : List.of("", "&cached")) {
      Http.Reply hidden = rome.http().get("/v1/health/service/vault?dc=paris" + mode);
      assertTrue(hidden.headers().firstValue("X-Discovery-Hidden-By-ACLs").isPresent(), mode);
    }

    // The copy must not keep what is no longer permitted.
    paris.http().put("/v1/agent/token/dns?token=french", "{\"Token\": \"x\"}").requireSuccess();
    awaitServfail(rome, "web.service.paris");
    awaitServfail(paris, "web.service");
  }

  private static void awaitServfail(Agent in, String name) {
    Eventually.await(
        name + " fails",
        () -> in.dig().full(name + ".discovery", "SRV"),
        text -> text.contains("SERVFAIL"));
  }

  /** A service that exists fails like one that does not. */
  private static void assertLookupsFail(Agent rome, Agent paris) throws IOException {
    String query = "{'Name': 'q', 'Service': {'Service': 'none', 'Failover': {'NearestN': 1}}}";
    Eventually.awaitTrue(
        "the query is stored",
        () -> rome.http().send("POST", "/v1/query", query.replace('\'', '"')).status() == 200);
    for (String name : List.of("web", "none")) {
      for (String mode : List.of("", "&cached")) {
        Eventually.await(
            "the read is denied",
            () -> rome.http().get("/v1/health/service/" + name + "?dc=paris" + mode),
            reply -> reply.status() == 403);
      }
      awaitServfail(rome, name + ".service.paris");
    }
    awaitServfail(rome, "q.query");
    assertEquals(500, rome.http().get("/v1/query/q/execute").status());
    for (String path :
        List.of("query/q/execute", "agent/why/q.query.consul", "agent/why/web?dc=paris")) {
      assertContains(rome.http().get("/v1/" + path).body(), "acl.tokens.dns");
    }
    Eventually.awaitText("a warning", paris::logged, "DNS lacks service:read");
  }
}
