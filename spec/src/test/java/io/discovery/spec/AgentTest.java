package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The class {@code discovery}: directories, configuration and TLS of the agent. */
class AgentTest {
  private static Outcome.Compiled agent(String parameters) {
    return Puppet.any().compile("class { 'discovery': " + parameters + " }");
  }

  private static void assertConfigured(String parameters, String expected) {
    agent(parameters).catalog().assertContent("/etc/discovery/agent.json", expected);
  }

  @Test
  void onlyTheDirectoryWithPuppetsDefinitionsIsPurged() {
    Catalog catalog = agent("install_method => 'none'").catalog();
    assertEquals(
        List.of(
            "/etc/discovery",
            "/etc/discovery/conf.d",
            "/etc/discovery/puppet.d",
            "/etc/discovery/agent.json",
            "/etc/discovery/status-fact"),
        catalog.titles("File"));
    assertEquals(
        Map.of(
            "ensure", "directory", "mode", "0755", "purge", true, "recurse", true, "force", true),
        catalog.resource("File", "/etc/discovery/puppet.d").parameters());
    for (String kept : List.of("/etc/discovery", "/etc/discovery/conf.d")) {
      assertEquals(
          Map.of("ensure", "directory", "mode", "0755"),
          catalog.resource("File", kept).parameters());
    }
  }

  @Test
  void purgingCanBeDisabled() {
    Map<String, Object> parameters =
        agent("purge_config_dir => false")
            .catalog()
            .resource("File", "/etc/discovery/puppet.d")
            .parameters();
    assertEquals(false, parameters.get("purge"));
    assertEquals(false, parameters.get("recurse"));
  }

  @Test
  void anUnprivilegedRunManagesOnlyItsOwnDirectoryAndNoOwner() {
    Catalog catalog =
        Puppet.any()
            .compile(
                """
                class { 'discovery':
                  install_method => 'none',
                  config_dir     => '/tmp/try',
                  data_dir       => '/tmp/try/data',
                }
                discovery::service { 'x': }
                """)
            .catalog();
    assertEquals(List.of(), catalog.titles("Package"));
    assertEquals(List.of(), catalog.titles("Service"));
    for (String title : catalog.titles("File")) {
      assertTrue(title.startsWith("/tmp/try"), title);
      assertFalse(catalog.resource("File", title).parameters().containsKey("owner"), title);
      assertFalse(catalog.resource("File", title).parameters().containsKey("group"), title);
    }
  }

  @Test
  void ownerGroupAndModesCanBeConfigured() {
    Catalog catalog =
        Puppet.any()
            .compile(
                """
                class { 'discovery':
                  install_method  => 'none',
                  config_owner    => 'root',
                  group           => 'discovery',
                  config_mode     => '0440',
                  definition_mode => '0444',
                  directory_mode  => '0750',
                  manage_data_dir => true,
                  data_dir_mode   => '0700',
                }
                discovery::service { 'x': }
                """)
            .catalog();
    Map<String, String> modes =
        Map.of(
            "/etc/discovery", "0750",
            "/etc/discovery/conf.d", "0750",
            "/etc/discovery/puppet.d", "0750",
            "/etc/discovery/agent.json", "0440",
            "/etc/discovery/puppet.d/service_x.json", "0444",
            "/var/lib/discovery", "0700");
    modes.forEach(
        (path, mode) -> {
          Map<String, Object> parameters = catalog.resource("File", path).parameters();
          assertEquals(mode, parameters.get("mode"), path);
          assertEquals("root", parameters.get("owner"), path);
          assertEquals("discovery", parameters.get("group"), path);
        });
    assertEquals(modes.size() + 1, catalog.titles("File").size(), "these, and status-fact");
  }

  @Test
  void theStatusFactIsTurnedOnByAFile() {
    String file = "/etc/discovery/status-fact";
    assertEquals("absent", agent("").catalog().resource("File", file).parameters().get("ensure"));
    Catalog.Resource on = agent("status_fact => true").catalog().resource("File", file);
    assertEquals("file", on.parameters().get("ensure"));
  }

  @Test
  void definitionsNotifyNoOtherResource() {
    Catalog catalog =
        Puppet.any()
            .compile(
                """
                class { 'discovery':
                  services => { 'a' => { 'port' => 1 } },
                  checks   => { 'b' => { 'script' => 'true', 'interval' => 10 } },
                }
                """)
            .catalog();
    for (String name : List.of("service_a", "check_b")) {
      String file = "/etc/discovery/puppet.d/" + name + ".json";
      assertFalse(catalog.resource("File", file).parameters().containsKey("notify"), file);
    }
  }

  @Test
  void parametersOverrideTheConfigHashWhichOverridesTheDefaults() {
    assertConfigured(
        """
        config_defaults => { 'log_level' => 'warn', 'domain' => 'a', 'ports' => { 'dns' => 1 } },
        config_hash     => { 'domain' => 'b', 'datacenter' => 'x', 'ports' => { 'http' => '2' } },
        datacenter      => 'y',
        ports           => { 'dns' => '53' },
        """,
        """
        {
          "datacenter": "y",
          "domain": "b",
          "log_level": "warn",
          "ports": {
            "dns": 53,
            "http": 2
          }
        }
        """);
  }

  @Test
  void valuesAreWrittenInTheFormThatTheAgentReads() {
    assertConfigured(
        """
        config_hash => {
          'settle_run'       => '20',
          'puppet_state_dir' => '/srv/state',
          'bootstrap_expect' => '1',
          'recursors'        => '192.0.2.53',
          'settle_new'       => 5,
          'settle_removed'   => '1m',
          'node_meta'        => { 'rack' => 7, 'row' => undef },
          'bind_addr'        => undef,
          'acl'              => { 'enabled' => false },
          'telemetry'        => { 'disable_hostname' => true },
        },
        """,
        """
        {
          "bootstrap_expect": 1,
          "data_dir": "/var/lib/discovery",
          "node_meta": {
            "rack": "7"
          },
          "puppet_state_dir": "/srv/state",
          "recursors": [
            "192.0.2.53"
          ],
          "settle_new": "5s",
          "settle_removed": "1m",
          "settle_run": "20s",
          "telemetry": {
            "disable_hostname": true
          }
        }
        """);
  }

  @Test
  void oneParameterConfiguresTlsWithPuppetsCertificates() {
    Catalog catalog =
        agent("tls => 'puppet', retry_join => ['b.example.test:8300'], server => true").catalog();
    String content = catalog.content("/etc/discovery/agent.json");
    for (String part :
        List.of(
            "\"key_file\": \"/etc/discovery/tls/key.pem\"",
            "\"verify_incoming\": true",
            "\"verify_outgoing\": true",
            "\"verify_server_hostname\": true",
            "\"b.example.test\"")) {
      assertTrue(content.contains(part), content);
    }
    Catalog.Resource directory = catalog.resource("File", "/etc/discovery/tls");
    assertEquals("0750", directory.parameters().get("mode"));
    assertEquals("root", directory.parameters().get("owner"));
    String certname = catalog.content("/etc/discovery/tls/certname").strip();
    assertTrue(content.contains("\"" + certname + "\""), content);
  }

  /** The package copies Puppet's key into this directory as long as it exists. */
  @Test
  void puppetsKeyIsNotCopiedForAnAgentThatDoesNotNeedIt() {
    String directory = "/etc/discovery/tls";
    Map<String, Object> gone = agent("").catalog().resource("File", directory).parameters();
    assertEquals("absent", gone.get("ensure"));
    assertFalse(gone.containsKey("backup"), "the backup must keep other files of the directory");
    Catalog named =
        agent("tls => { 'defaults' => { 'ca_file' => '/etc/discovery/tls/ca.pem' } }").catalog();
    assertFalse(named.titles("File").contains(directory));
  }

  /** Without stages, agents with TLS and agents without it could not connect to each other. */
  @Test
  void aRunningClusterEnablesTlsInThreeStages() {
    Map<String, String> asked =
        Map.of(
            "certificates_only", "{'verify_incoming' => false, 'verify_outgoing' => false}",
            "outgoing", "{'verify_incoming' => false, 'verify_server_hostname' => true}",
            "required", "{'verify_server_hostname' => true}");
    asked.forEach(
        (stage, keys) -> {
          String config =
              "discovery::puppet_tls('/t', 'a.x', { 'server_certnames' => 'b.x' }, '%s')"
                  .formatted(stage);
          List<Object> answers =
              Puppet.any()
                  .evaluate(
                      List.of(
                          config + "['tls']['internal_rpc'] == " + keys,
                          config + "['tls']['defaults']['verify_incoming']",
                          config + "['server_certnames'] =~ NotUndef"));
          assertEquals(List.of(true, true, !stage.equals("certificates_only")), answers, stage);
        });
    String first =
        agent("tls => 'puppet', tls_stage => 'certificates_only', server_certnames => 'b.x'")
            .catalog()
            .content("/etc/discovery/agent.json");
    assertFalse(first.contains("server_certnames"), first);
  }

  @Test
  void anAdditionalTlsKeyDoesNotReplacePuppetsCertificates() {
    String content =
        agent(
                """
                tls => 'puppet', retry_join => 'b.example.test',
                config_hash => { 'tls' => { 'defaults' => { 'tls_min_version' => 'TLSv1_3' } } },
                """)
            .catalog()
            .content("/etc/discovery/agent.json");
    assertTrue(content.contains("\"tls_min_version\": \"TLSv1_3\""), content);
    assertTrue(content.contains("\"key_file\": \"/etc/discovery/tls/key.pem\""), content);
  }

  @Test
  void anIgnoredKeyCausesAWarning() {
    Outcome.Compiled compiled =
        agent(
            "recursors => '192.0.2.53', ui => true, ui_dir => undef, config_hash => { 'cache' =>"
                + " {}, 'ui_content_path' => '/consul/' }");
    assertEquals(
        List.of("discovery: the configuration has ui_content_path, which the agent ignores"),
        compiled.warnings());
  }

  @Test
  void aMistakeInHttpConfigCausesAWarning() {
    String hash = "config_hash => { 'http_config' => { '%s' => ['/v1/kv'] } }";
    assertEquals(List.of(), agent(hash.formatted("block_endpoints")).warnings());
    assertTrue(
        agent(hash.formatted("block_endpoint"))
            .warnings()
            .toString()
            .contains("http_config is no"));
  }

  /** Reads the ignored keys from the page that is generated from the table of the agent. */
  @Test
  void theModuleListsTheKeysThatTheAgentIgnores() {
    String page = SpecPaths.read(SpecPaths.MODULE.resolveSibling("docs/configuration.md"));
    int from = page.indexOf("<!-- keys: not_acted_on -->");
    List<String> keys =
        Pattern.compile("`([a-z0-9_]+)`")
            .matcher(page.substring(from, page.indexOf("<!-- end -->", from)))
            .results()
            .map(found -> found.group(1))
            .sorted()
            .toList();
    assertTrue(keys.contains("telemetry"), keys::toString);
    assertEquals(
        true,
        Puppet.any()
            .evaluate(
                List.of("Discovery::Ignored_key == Enum['" + String.join("', '", keys) + "']"))
            .getFirst());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sensitive({ 'node_meta' => { 'key' => 's3cr3t' } })",
        "{ 'encrypt' => Sensitive('s3cr3t') }",
      })
  void aSecretInTheConfigHashIsHidden(String hash) {
    Catalog.Resource file =
        agent("config_hash => " + hash).catalog().resource("File", "/etc/discovery/agent.json");
    assertTrue(file.isHidden());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "state_max_md | state_max_mb | 64",
        "retry-join | retry_join | ['server_a']",
        "data_drir | data_dir | '/srv/discovery'",
        "booststrap_expectt | bootstrap_expect | 1",
        "datacentre | datacenter | 'home'",
      })
  void aMisspelledKeyIsCorrectedWithAWarning(String written, String meant, String value) {
    Outcome.Compiled compiled =
        agent("config_defaults => {}, config_hash => { '" + written + "' => " + value + " }");
    String content = compiled.catalog().content("/etc/discovery/agent.json");
    assertTrue(content.contains("\"" + meant + "\": "), content);
    assertEquals(
        List.of(
            ("discovery: the configuration has the unknown key '%s', which is written as '%s':"
                    + " correct it in the Puppet code")
                .formatted(written, meant)),
        compiled.warnings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "config_hash => { 'quux' => 1 } |"
            + " has the unknown key 'quux', with which the agent would refuse to start: remove it",
        "config_hash => { 'retry_joining' => 1 } | remove it or use the similar key 'retry_join'",
        "config_hash => { 'recusors' => [], 'recursors' => [] } |"
            + " has the key 'recursors' and the unknown key 'recusors', which is similar: keep"
            + " only 'recursors'",
        "config_hash => { 'services' => [] } |"
            + " has the key 'services', but services and checks have their own files: use"
            + " discovery::service and discovery::check, or the parameters services and checks",
        "config_hash => { 'verify_incoming' => 'yes' } | expects a Boolean value, got String",
        "config_hash => { 'auto_encrypt' => { 'tls' => true } } | auto_encrypt, a security feature",
        "access => { 'mode' => 'closed' } | entry 'mode' expects",
        "acl => { 'enable' => true } | unrecognized key 'enable'",
        "config_hash => { 'acl' => { 'enable' => true } } | unrecognized key 'enable'",
        "acl => { 'tokens' => { 'agent' => 'x' } }, config_mode => '0644' | all users could read",
        "config_hash => { 'enable_agent_tls_for_checks' => true } | a security feature",
        "tls => 'puppet', retry_join => ['a.example.test', '10.0.0.2:8300'] |"
            + " retry_join has the address 10.0.0.2, and certificates contain only names: use"
            + " certnames there, or list the certnames of all servers in server_certnames",
        "config_hash => { 'ports' => { 'http' => 'x' } } | entry 'ports' entry 'http' expects",
        "config_hash => { 'server' => 'yes', 'domain' => 1 } |"
            + " entry 'server' expects a Boolean value, got String",
        "node_name => '' | parameter 'node_name' expects",
        "config_dir => 'etc' | parameter 'config_dir' expects",
        "config_dir => '/srv/100%' | parameter 'config_dir' expects",
        "config_name => 'agent.hcl' | parameter 'config_name' expects",
        "services => { 'a' => { 'prot' => 1 } } | no parameter named 'prot'",
        "config_defaults => {}, manage_data_dir => true |"
            + " manage_data_dir is true and data_dir is missing: set data_dir",
      })
  void aConfigurationThatTheAgentWouldRefuseFailsTheCatalog(String parameters, String part) {
    String message = Puppet.any().refuse("class { 'discovery': " + parameters + " }");
    assertTrue(message.contains(part), message);
    assertTrue(message.length() < 500, "the message is too long: " + message);
  }
}
