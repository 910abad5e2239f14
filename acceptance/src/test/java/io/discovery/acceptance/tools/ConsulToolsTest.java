package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Programs that are written for Consul, each set up as its manual says. docs/tools.md lists them.
 * Neither Debian nor conda-forge has consul-template and consul-esm, so only {@code ./test long}
 * runs them, if they are on the {@code PATH}.
 */
class ConsulToolsTest {
  private static final Path HOME = Distribution.directory("tools");
  private static Agent agent;

  @BeforeAll
  static void start() {
    agent = Agent.server(Distribution.BUILT, HOME, List.of()).ready();
  }

  @AfterAll
  static void stop() {
    agent.close();
  }

  private static String program(String name) {
    return Tool.find(name).orElseGet(() -> abort(name + " is not on the PATH"));
  }

  private static String write(String name, String text) throws IOException {
    return Files.writeString(HOME.resolve(name), text).toString();
  }

  /** The instances that answer some requests through a load balancer. */
  private static Set<String> answering(Http balancer, String path) throws IOException {
    Set<String> ids = new TreeSet<>();
    for (int i = 0; i < 6; i++) {
      ids.add(balancer.get(path).requireSuccess().body());
    }
    return ids;
  }

  @Test
  void haproxyFollowsSrvRecords() throws IOException {
    int port = Ports.free();
    String config =
        """
        resolvers discovery
          nameserver agent 127.0.0.1:%d
          accepted_payload_size 8192
          hold obsolete 1s
        defaults
          mode http
          timeout connect 10s
          timeout client 30s
          timeout server 30s
        listen shop
          bind 127.0.0.1:%d
          balance roundrobin
          server-template shop 4 _shop._tcp.service.consul resolvers discovery resolve-opts allow-dup-ip init-addr none
        """
            .formatted(agent.dnsPort(), port);
    try (Backend a = new Backend("shop-a");
        Backend b = new Backend("shop-b");
        Tool haproxy =
            new Tool(
                HOME,
                Tool.find("haproxy").orElseThrow(),
                "-db",
                "-f",
                write("haproxy.cfg", config))) {
      Http front = Http.at("127.0.0.1", port);
      a.register(agent.http(), "shop", "v1");
      b.register(agent.http(), "shop", "v1");
      haproxy.await("both answer", () -> answering(front, "/"), Set.of("shop-a", "shop-b")::equals);
      b.fail(agent.http());
      haproxy.await("one answers", () -> answering(front, "/"), Set.of("shop-a")::equals);
    }
  }

  @Test
  void traefikRoutesByTagsAndByKeys() throws IOException {
    int port = Ports.free();
    String api = "127.0.0.1:" + agent.httpPort();
    Http http = agent.http();
    http.put("/v1/kv/traefik/http/routers/kv/rule", "PathPrefix(`/kv`)").requireSuccess();
    http.put("/v1/kv/traefik/http/routers/kv/service", "blog@consulcatalog").requireSuccess();
    try (Backend a = new Backend("blog-a");
        Backend b = new Backend("blog-b");
        Tool traefik =
            Traefik.start(
                HOME,
                port,
                "--providers.consulcatalog.endpoint.address=" + api,
                "--providers.consulcatalog.watch=true",
                "--providers.consul.endpoints=" + api)) {
      Http front = Http.at("127.0.0.1", port);
      String tag = "traefik.http.routers.blog.rule=PathPrefix(`/blog`)";
      a.register(http, "blog", tag);
      b.register(http, "blog", tag);
      traefik.await(
          "both answer", () -> answering(front, "/blog"), Set.of("blog-a", "blog-b")::equals);
      b.fail(http);
      traefik.await("one answers", () -> answering(front, "/blog"), Set.of("blog-a")::equals);
      traefik.await(
          "the route of the keys answers", () -> answering(front, "/kv"), Set.of("blog-a")::equals);
    }
  }

  @Test
  void prometheusFindsAndScrapesAService() throws IOException {
    int port = Ports.free();
    String config =
        """
        global: {scrape_interval: 1s}
        scrape_configs:
          - job_name: agents
            metrics_path: /v1/agent/metrics
            params: {format: [prometheus]}
            consul_sd_configs:
              - {server: '127.0.0.1:%d', tags: [metrics], refresh_interval: 1s}
            relabel_configs:
              - {source_labels: [__meta_consul_node, __meta_consul_dc, __meta_consul_health], target_label: found}
        """
            .formatted(agent.httpPort());
    try (Tool prometheus =
        new Tool(
            HOME,
            Conda.program("prometheus=2.34.0", "prometheus"),
            "--config.file=" + write("prometheus.yml", config),
            "--storage.tsdb.path=" + HOME.resolve("prometheus"),
            "--web.listen-address=127.0.0.1:" + port)) {
      Http http = Http.at("127.0.0.1", port);
      agent.drop(
          "exporter.json",
          "{\"service\": {\"name\": \"exporter\", \"tags\": [\"metrics\"], \"port\": %d}}"
              .formatted(agent.httpPort()));
      prometheus.await(
          "a metric of the agent is stored",
          () -> http.get("/api/v1/query?query=discovery_gossip_members").body(),
          body -> body.contains("\"found\":\"nodea;home;passing\""));
      agent.remove("exporter.json");
      prometheus.await(
          "the target is gone",
          () -> http.get("/api/v1/targets").body(),
          body -> body.contains("\"activeTargets\":[]"));
    }
  }

  @Test
  @Tag("long")
  void consulTemplateRendersServicesAndKeys() throws IOException {
    Path rendered = HOME.resolve("rendered.txt");
    String template =
        write(
            "in.tpl",
            """
            {{ keyOrDefault "app/mode" "none" }}{{ range ls "app" }} {{ .Key }}{{ end }}\
            {{ range service "v1.api" }} {{ .ID }}{{ end }}{{ range nodes }} {{ .Node }}{{ end }}\
            {{ range datacenters }} {{ . }}{{ end }}\
            """);
    try (Backend a = new Backend("api-a");
        Tool tool =
            new Tool(
                HOME,
                program("consul-template"),
                "-consul-addr=127.0.0.1:" + agent.httpPort(),
                "-template=" + template + ":" + rendered)) {
      Eventually.Probe<String> text = () -> Files.readString(rendered).replace(" printer", "");
      tool.await("the first text", text, "none nodea home"::equals);
      a.register(agent.http(), "api", "v1");
      agent.http().put("/v1/kv/app/mode", "live").requireSuccess();
      tool.await("key and service", text, "live mode api-a nodea home"::equals);
      a.fail(agent.http());
      tool.await("no service", text, "live mode nodea home"::equals);
    }
  }

  @Test
  @Tag("long")
  void consulEsmRunsTheChecksOfAnExternalNode() throws IOException {
    String config = write("esm.hcl", "http_addr = \"127.0.0.1:%d\"".formatted(agent.httpPort()));
    try (Backend printer = new Backend("printer");
        Tool esm = new Tool(HOME, program("consul-esm"), "-config-file=" + config)) {
      agent
          .http()
          .put(
              "/v1/catalog/register",
              """
              {"Node": "printer", "Address": "127.0.0.1", "NodeMeta": {"external-node": "true"},
               "Service": {"Service": "ipp", "Port": %1$d},
               "Checks": [
                 {"CheckID": "http", "ServiceID": "ipp", "Definition": {"HTTP": "http://127.0.0.1:%1$d/", "Interval": "1s"}},
                 {"CheckID": "tcp", "ServiceID": "ipp", "Definition": {"TCP": "127.0.0.1:%1$d", "Interval": "1s"}}]}\
              """
                  .formatted(printer.port()))
          .requireSuccess();
      Eventually.Probe<List<String>> statuses =
          () ->
              agent.http().get("/v1/health/checks/ipp").json().elements().stream()
                  .map(each -> each.get("Status").text())
                  .toList();
      esm.await("both checks pass", statuses, List.of("passing", "passing")::equals);
      assertEquals(List.of("127.0.0.1"), agent.dig().brief("ipp.service.consul", "A"));
      printer.stop();
      esm.await("both checks fail", statuses, List.of("critical", "critical")::equals);
    }
  }

  private static String vaultProgram() {
    return Conda.program("vault=2.0.1", "vault");
  }

  private static Tool vault(int port) throws IOException {
    String config =
        """
        storage "consul" {
          address = "127.0.0.1:%d"
          path    = "vault/"
        }
        listener "tcp" {
          address         = "127.0.0.1:%2$d"
          cluster_address = "127.0.0.1:%3$d"
          tls_disable     = true
        }
        api_addr      = "http://127.0.0.1:%2$d"
        cluster_addr  = "https://127.0.0.1:%3$d"
        disable_mlock = true
        """
            .formatted(agent.httpPort(), port, Ports.free());
    return new Tool(HOME, vaultProgram(), "server", "-config=" + write(port + ".hcl", config));
  }

  private static String run(int port, String token, String... words) {
    return Command.of(Path.of(vaultProgram()), words)
        .with("VAULT_ADDR", "http://127.0.0.1:" + port)
        .with("VAULT_TOKEN", token)
        .run()
        .requireSuccess()
        .out();
  }

  private static void awaitActive(Tool vault, int port) {
    vault.await(
        "DNS names the active server",
        () -> agent.dig().brief("active.vault.service.consul", "SRV"),
        records -> records.size() == 1 && records.getFirst().contains(" " + port + " "));
  }

  @Test
  void aStandbyOfVaultTakesOverWithTheSecrets() throws IOException {
    int one = Ports.free();
    int two = Ports.free();
    try (Tool first = vault(one);
        Tool second = vault(two)) {
      first.await(
          "it listens",
          () -> Http.at("127.0.0.1", one).get("/v1/sys/init").status(),
          status -> status == 200);
      Json keys =
          Json.of(
              run(
                  one,
                  "",
                  "operator",
                  "init",
                  "-key-shares=1",
                  "-key-threshold=1",
                  "-format=json"));
      String key = keys.get("unseal_keys_b64").get(0).text();
      String token = keys.get("root_token").text();
      run(one, "", "operator", "unseal", key);
      awaitActive(first, one);
      run(one, token, "secrets", "enable", "-path=secret", "kv");
      run(one, token, "kv", "put", "secret/db", "password=s3cr3t");
      run(two, "", "operator", "unseal", key);
      second.await(
          "it is the standby",
          () -> agent.dig().brief("standby.vault.service.consul", "SRV").size(),
          count -> count == 1);
      first.stop();
      awaitActive(second, two);
      assertEquals("s3cr3t", run(two, token, "kv", "get", "-field=password", "secret/db").strip());
    }
  }
}
