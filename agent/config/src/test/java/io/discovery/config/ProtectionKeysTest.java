package io.discovery.config;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.keys.AllowedNetworks;
import io.discovery.config.keys.CoreKeys;
import io.discovery.config.keys.HttpConfig;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.SocketPermissions;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.IgnoredKeys;
import io.discovery.document.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys of Consul that restrict something take effect, or cause a notice. */
class ProtectionKeysTest {
  @TempDir private Path directory;

  private AgentConfig read(String... files) throws IOException, ConfigException {
    AgentOptions options = new AgentOptions();
    options.dev = true;
    for (String text : files) {
      Path file = directory.resolve(options.configFiles.size() + ".hcl");
      options.configFiles.add(Files.writeString(file, text.replace('\'', '"')));
    }
    return ConfigReader.read(CoreKeys.with(List.of()), options);
  }

  private static boolean allows(AllowedNetworks networks, String address) {
    return networks.allows(InetAddress.ofLiteral(address));
  }

  @Test
  void theRestrictionsOfAllFilesAreCombined() throws Exception {
    AgentConfig config =
        read(
            "http_config { block_endpoints = ['/v1/kv'] allow_write_http_from = ['10.0.0.1/8'] }",
            "http_config { block_endpoints = '/v1/acl' allow_write_http_from = [' ::1/128'] }",
            "http_config { response_headers { 'X-A' = 'b' } }");
    HttpConfig http = config.get(ListenerKeys.HTTP_CONFIG);
    assertEquals(List.of("/v1/kv", "/v1/acl"), http.blockedEndpoints());
    assertEquals(Map.of("X-A", "b"), http.responseHeaders());
    assertTrue(allows(http.writers(), "10.9.9.9") && allows(http.writers(), "::1"));
    assertFalse(allows(http.writers(), "127.0.0.1"));
    assertEquals(List.of(), config.notices());
  }

  @Test
  void anInvalidNetworkAllowsNobodyAndAnEmptyListEverybody() throws Exception {
    String keys = "http_config { allow_write_http_from = [%s] }";
    AgentConfig invalid = read(keys.formatted("'localhost'"));
    assertFalse(allows(invalid.get(ListenerKeys.HTTP_CONFIG).writers(), "127.0.0.1"));
    assertTrue(
        allows(read(keys.formatted("")).get(ListenerKeys.HTTP_CONFIG).writers(), "10.0.0.1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          http_config = 'x'                                        | is not an object
          http_config { block_endpoint = ['/v1/kv'] }              | block_endpoint: unknown key, ignored
          http_config { block_endpoints = ['v1/kv'] }              | which blocks no endpoint
          http_config { block_endpoints = [1] }                    | is not a string
          http_config { allow_write_http_from = ['10.1/16'] }      | is not a network
          http_config { response_headers { Content-Length = '1' } }| the agent will not send
          http_config { use_cache = false }                        | use_cache: has no effect
          http_config { max_header_bytes = 10 }                    | max_header_bytes: has no effect
          serf_lan_allowed_cidrs = ['lan']                         | is not a network
          unix_sockets { mode = 'rw' }                             | is not an octal mode
          enable_local_script_checks = false | a definition file always run, unless
          tls { defaults { tls_min_version = 'TLSv1_1' } }         | requires at least TLS 1.2, and refuses this older version
          advertise_addr_ipv6 = '192.0.2.7'                        | is not an IPv6 address
          """)
  void whatHasNoEffectCausesANoticeAndStopsNoAgent(String keys, String notice) throws Exception {
    List<Problem> notices = read(keys).notices();
    assertEquals(1, notices.size(), notices::toString);
    assertContains(notices.toString(), notice);
  }

  @Test
  void noNoticeIsLostInAFileWithManyIgnoredKeys() throws Exception {
    List<String> keys =
        IgnoredKeys.ALL.stream()
            .flatMap(row -> row.paths().stream())
            .filter(path -> !path.contains("."))
            .toList();
    String file = keys.stream().map(key -> key + " = 1\n").collect(Collectors.joining());
    assertEquals(keys, read(file).notices().stream().map(Problem::key).toList());
  }

  @Test
  void socketsHaveTheGivenOwnerAndMode() throws Exception {
    assertEquals(
        new SocketPermissions("", "web", 0600),
        read("unix_sockets { group = 'web' }", "unix_sockets { mode = '0600' }")
            .get(ListenerKeys.UNIX_SOCKETS));
  }

  @Test
  void addressesByFamilyAreTaggedAddresses() throws Exception {
    assertEquals(
        Map.of("lan_ipv6", "2001:db8::7", "wan_ipv4", "192.0.2.7"),
        read("advertise_addr_ipv6 = '2001:db8::7' advertise_addr_wan_ipv4 = '192.0.2.7'")
            .get(NetworkKeys.TAGGED_ADDRESSES));
  }

  @Test
  void aServerOfALaterConsulIsAccepted() throws Exception {
    AgentConfig config =
        read(
            """
            auto_reload_config = true
            use_streaming_backend = true
            peering { enabled = true }
            locality { region = 'eu' zone = 'a' }
            raft_logstore { backend = 'wal' wal { segment_size_mb = 64 } }
            reporting { license { enabled = false } }
            rpc { enable_streaming = true }
            xds { update_max_per_second = 250 }
            ports { grpc = 8502 grpc_tls = 8503 }
            limits { request_limits { mode = 'permissive' read_rate = 100 } rpc_client_timeout = '60s' }
            tls { defaults { tls_min_version = 'TLS_AUTO' } grpc { use_auto_cert = true } }
            ui_config { enabled = true metrics_proxy { base_url = 'http://prometheus' } }
            acl { tokens { config_file_service_registration = 'x' } }
            """);
    assertTrue(config.get(ListenerKeys.UI));
  }
}
