package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.tools.SecuredAgent.ClientCertificate;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Programs that are written for Consul, each with TLS and its policy from docs/integrate/tools.md.
 */
@Tag("release")
class ConsulToolsTest {
  private static final Path HOME = Distribution.directory("tools");
  @AutoClose private static SecuredAgent agent;

  @BeforeAll
  static void start() throws IOException {
    agent = new SecuredAgent("tools-agent", HOME, ClientCertificate.REQUIRED);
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

  private static Command.Finished curl(String... options) {
    List<String> line =
        new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", "--cacert", "ca.pem"));
    line.addAll(List.of(options));
    line.addAll(List.of("-XPUT", "https://127.0.0.1:" + agent.httpsPort() + "/v1/kv/vault/probe"));
    return Command.of(line.toArray(String[]::new)).in(HOME).run();
  }

  /** Otherwise the other tests would show nothing about TLS and the policies. */
  @Test
  void aToolNeedsBothItsCertificateAndItsToken() throws IOException {
    String token = "-HX-Consul-Token: " + agent.token("vault");
    assertEquals("true", curl("-Eclient.pem", "--key", "client.key", token).out().strip());
    assertNotEquals(0, curl(token).status());
    String denied = curl("-Eclient.pem", "--key", "client.key").output();
    assertTrue(denied.startsWith("Permission denied"), denied);
    agent.management().delete("/v1/kv/vault/probe").requireSuccess();
  }

  @Test
  void haproxyFollowsSrvRecords() throws IOException {
    int port = Ports.free();
    String config =
        Backend.haproxy(
            "tcp@127.0.0.1:" + agent.agent().dnsPort(), 65535, "hold obsolete 1s", port);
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
      a.register(agent.management(), "shop", "v1");
      b.register(agent.management(), "shop", "v1");
      haproxy.await("both answer", () -> answering(front, "/"), Set.of("shop-a", "shop-b")::equals);
      b.fail(agent.management());
      haproxy.await("one answers", () -> answering(front, "/"), Set.of("shop-a")::equals);
    }
  }

  @Test
  void traefikRoutesByTagsAndByKeys() throws IOException {
    int port = Ports.free();
    String api = "127.0.0.1:" + agent.httpsPort();
    List<String> options = new ArrayList<>();
    options.add("--providers.consulcatalog.endpoint.address=" + api);
    options.add("--providers.consulcatalog.endpoint.scheme=https");
    options.add("--providers.consulcatalog.watch=true");
    options.add("--providers.consul.endpoints=" + api);
    for (String provider : List.of("--providers.consulcatalog.endpoint", "--providers.consul")) {
      options.add(provider + ".token=" + agent.token("traefik"));
      options.add(provider + ".tls.ca=" + agent.file("ca.pem"));
      options.add(provider + ".tls.cert=" + agent.file("client.pem"));
      options.add(provider + ".tls.key=" + agent.file("client.key"));
    }
    Http http = agent.management();
    http.put("/v1/kv/traefik/http/routers/kv/rule", "PathPrefix(`/kv`)").requireSuccess();
    http.put("/v1/kv/traefik/http/routers/kv/service", "blog@consulcatalog").requireSuccess();
    try (Backend a = new Backend("blog-a");
        Backend b = new Backend("blog-b");
        Tool traefik = Traefik.start(HOME, port, options.toArray(String[]::new))) {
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
            scheme: https
            tls_config: &tls {ca_file: ca.pem, cert_file: client.pem, key_file: client.key}
            authorization: {credentials: %2$s}
            consul_sd_configs:
              - server: 127.0.0.1:%1$d
                scheme: https
                tls_config: *tls
                token: %2$s
                tags: [metrics]
                refresh_interval: 1s
            relabel_configs:
              - {source_labels: [__meta_consul_node, __meta_consul_dc, __meta_consul_health], target_label: found}
        """
            .formatted(agent.httpsPort(), agent.token("prometheus"));
    try (Tool prometheus =
        new Tool(
            HOME,
            Conda.program("prometheus=2.34.0", "prometheus"),
            "--config.file=" + write("prometheus.yml", config),
            "--storage.tsdb.path=" + HOME.resolve("prometheus"),
            "--web.listen-address=127.0.0.1:" + port)) {
      Http http = Http.at("127.0.0.1", port);
      agent
          .agent()
          .drop(
              "exporter.json",
              "{\"service\": {\"name\": \"exporter\", \"tags\": [\"metrics\"], \"port\": %d}}"
                  .formatted(agent.httpsPort()));
      prometheus.await(
          "a metric of the agent is stored",
          () -> http.get("/api/v1/query?query=discovery_gossip_members").body(),
          body -> body.contains("\"found\":\"nodea;home;passing\""));
      agent.agent().remove("exporter.json");
      prometheus.await(
          "the target is gone",
          () -> http.get("/api/v1/targets").body(),
          body -> body.contains("\"activeTargets\":[]"));
    }
  }

  private static String vaultProgram() {
    return Conda.program("vault=2.0.1", "vault");
  }

  private static Tool vault(int port) throws IOException {
    String config =
        """
        storage "consul" {
          address       = "127.0.0.1:%d"
          scheme        = "https"
          token         = "%4$s"
          tls_ca_file   = "ca.pem"
          tls_cert_file = "client.pem"
          tls_key_file  = "client.key"
          path          = "vault/"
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
            .formatted(agent.httpsPort(), port, Ports.free(), agent.token("vault"));
    return new Tool(HOME, vaultProgram(), "server", "-config=" + write(port + ".hcl", config));
  }

  private static String run(int port, String token, String... words) {
    return Command.of(Path.of(vaultProgram()), words)
        .with("VAULT_ADDR", "http://127.0.0.1:" + port)
        .with("VAULT_TOKEN", token)
        .text();
  }

  private static void awaitActive(Tool vault, int port) {
    vault.await(
        "DNS names the active server",
        () -> agent.ports("active.vault.service.consul"),
        List.of(port)::equals);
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
          () -> agent.ports("standby.vault.service.consul"),
          List.of(two)::equals);
      first.stop();
      awaitActive(second, two);
      assertEquals("s3cr3t", run(two, token, "kv", "get", "-field=password", "secret/db").strip());
    }
  }
}
