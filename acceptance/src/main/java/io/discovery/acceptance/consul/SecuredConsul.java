package io.discovery.acceptance.consul;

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
import java.util.UUID;

/**
 * One real Consul server of the datacenter {@code home}, on free ports. Its ACLs deny by default,
 * and its HTTPS requires a client certificate. Tests fill it over plain HTTP.
 */
public final class SecuredConsul implements AutoCloseable {
  /** The name in its certificate. */
  public static final String SERVER_NAME = "server.home.consul";

  /** The secret of its management token. */
  public final String token = UUID.randomUUID().toString();

  private final Path command = Consul.command();
  private final Path directory = Distribution.directory("secured-consul");
  private final int httpPort = Ports.free();
  private final int httpsPort = Ports.free();
  private final Http http = new Http(httpPort, Eventually.TIMEOUT);
  private final Agent agent;

  /** Starts the server and waits until it accepts writes. */
  public SecuredConsul() throws IOException {
    run("tls", "ca", "create");
    run("tls", "cert", "create", "-server", "-dc=home");
    run("tls", "cert", "create", "-cli", "-dc=home");
    Files.writeString(
        directory.resolve("agent.json"),
        """
        {
          "server": true, "bootstrap": true, "node_name": "old", "datacenter": "home",
          "data_dir": "data", "bind_addr": "127.0.0.1", "disable_update_check": true,
          "performance": {"raft_multiplier": 1}, "connect": {"enabled": true},
          "ports": {"http": %d, "https": %d, "dns": %d, "server": %d, "serf_lan": %d, "serf_wan": -1},
          "ca_file": "consul-agent-ca.pem", "verify_incoming_https": true,
          "cert_file": "home-server-consul-0.pem", "key_file": "home-server-consul-0-key.pem",
          "acl": {"enabled": true, "default_policy": "deny", "tokens": {"master": "%6$s", "agent": "%6$s"}}
        }
        """
            .formatted(httpPort, httpsPort, Ports.free(), Ports.free(), Ports.free(), token));
    agent = Agent.of(Consul.distribution(), directory, httpPort, -1, "-config-file=agent.json");
    awaitReady();
  }

  private void awaitReady() {
    Eventually.awaitTrue(
        "Consul runs; its log is in " + directory,
        () ->
            get("acl/tokens").elements().size() > 1 && !get("catalog/services").names().isEmpty());
  }

  /** Starts the server again after {@link #close}. */
  public void start() {
    agent.start();
    awaitReady();
  }

  /** Runs a verb of Consul's command with the management token, and returns its output. */
  public String run(String... words) {
    return Command.of(command, words)
        .in(directory)
        .with("CONSUL_HTTP_ADDR", "127.0.0.1:" + httpPort)
        .with("CONSUL_HTTP_TOKEN", token)
        .text();
  }

  /** Reads a path below {@code /v1/}. */
  public Json get(String path) throws IOException {
    return http.json(withToken(path));
  }

  /** Writes JSON with single quotes to a path below {@code /v1/}. */
  public Json put(String path, String body) throws IOException {
    String answer = http.put(withToken(path), body.replace('\'', '"')).requireSuccess().body();
    return Json.of(answer.isEmpty() ? "null" : answer);
  }

  private String withToken(String path) {
    return "/v1/" + path + (path.contains("?") ? "&" : "?") + "token=" + token;
  }

  /** The address of its plain HTTP. */
  public String plainAddress() {
    return "127.0.0.1:" + httpPort;
  }

  /** The address of its HTTPS. */
  public String address() {
    return "https://127.0.0.1:" + httpsPort;
  }

  /** A file in its directory. */
  public Path file(String name) {
    return directory.resolve(name);
  }

  /** The authority, a client certificate and its key. */
  public List<Path> clientFiles() {
    return List.of(
        file("consul-agent-ca.pem"),
        file("home-cli-consul-0.pem"),
        file("home-cli-consul-0-key.pem"));
  }

  /** Kills the server. */
  @Override
  public void close() {
    agent.kill();
  }
}
