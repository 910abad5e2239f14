package io.discovery.spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests that compile catalogs with the Hiera level {@code discovery_hiera}. */
abstract class HieraSpec {
  /** For tests with an answering agent, however busy the machine is. */
  static final String LONG_TIMEOUT = "timeout: 20";

  /** For failures that are retried until the timeout: enough for one attempt on a busy machine. */
  static final String RETRY_TIMEOUT = "timeout: 2";

  static final String NODE = "/v1/kv/hiera/nodes/puppetmaster.example.lan?raw";
  static final String COMMON = "/v1/kv/hiera/common?raw";
  static final String APP = "/v1/health/service/app";
  static final String ALL_OF_APP = APP + "?include-absent&brief";
  static final String APP_IN_DNS = APP + "?passing&in-dns&brief";

  static final String ONE =
      """
      [{"Node":{"Node":"web1","Address":"192.0.2.1","Datacenter":"home"},
        "Service":{"ID":"app","Service":"app","Tags":["a"],"Address":"","Port":80}}]
      """;

  @TempDir private Path home;

  /** JRuby takes long to start, and a run on the other versions does not need it. */
  Puppet puppet =
      PuppetVersion.selected().contains(PuppetVersion.PUPPET_8)
          ? Puppet.server()
          : Puppet.of(PuppetVersion.oldest());

  /** Returns an endpoint of the datacenter {@code home}, as lookups do. */
  static Map<String, Object> endpoint(
      String node, String address, long port, String id, String... tags) {
    Map<String, Object> endpoint = new HashMap<>(Map.of("node", node, "address", address));
    endpoint.putAll(Map.of("port", port, "id", id, "tags", List.of(tags), "datacenter", "home"));
    return endpoint;
  }

  @AfterEach
  void resetHiera() {
    puppet.useHiera(null);
  }

  /** Configures the level of the README, with the port of an agent and additional options. */
  HieraSpec level(PuppetVersion version, int port, String options) {
    return hiera(
        version,
        """
        version: 5
        hierarchy:
          - name: discovery
            lookup_key: discovery_hiera
            uris: ["kv:hiera/nodes/%%{facts.networking.fqdn}", "kv:hiera/common"]
            options:
              port: %d
              services:
                web::backends: { service: app, passing: false }
              %s
        """
            .formatted(port, options));
  }

  /** Configures one level; its keys are in the flow style of YAML, with {@code %d} for the port. */
  HieraSpec levelWith(PuppetVersion version, int port, String keys) {
    String level =
        "{ name: discovery, lookup_key: discovery_hiera, " + keys.replace("%d", "" + port) + " }";
    return hiera(version, "version: 5\nhierarchy:\n  - " + level);
  }

  HieraSpec hiera(PuppetVersion version, String text) {
    try {
      Path file = Files.writeString(home.resolve("hiera.yaml"), text);
      puppet = Puppet.server(version);
      puppet.useHiera(file);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Outcome.Compiled compile(String arguments) {
    return puppet.compile("notify { 'n': message => lookup(" + arguments + ") }");
  }

  static Object value(Outcome.Compiled compiled) {
    return compiled.catalog().resource("Notify", "n").parameters().getOrDefault("message", "");
  }

  Object lookup(String arguments) {
    return value(compile(arguments));
  }

  String refusal(String key) {
    return puppet.refuse("notice(lookup('" + key + "'))");
  }
}
