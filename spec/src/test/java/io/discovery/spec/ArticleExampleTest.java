package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The Puppet code of the article with which this project began. Only the name of the product is
 * replaced; the misspelled key is original.
 */
class ArticleExampleTest {
  private static final String SERVER =
      """
      node default {
        class { '::discovery':
          config_hash => {
            datacenter       => "home",
            client_addr      => "0.0.0.0", # ensures the server is listening on a public interface
            node_name        => $::fqdn,
            bootstrap_expect => 3, # the number of servers that should be found
            server           => true,
            data_dir         => "/opt/discovery",
            ui_dir           => "/opt/discovery/ui",
            recusors         => ['8.8.8.8', '192.168.0.1'], # Your upstream DNS servers
          }
        }
      }
      """;

  private static final String CLIENT =
      """
      node 'default' {
        class { '::discovery':
          datacenter    => "home",
          client_addr   => "0.0.0.0",
          node_name     => $::fqdn,
          data_dir      => "/opt/discovery",
          retry_join    => ["server_a", "server_b", "server_c"],
        }
      }
      """;

  private static final String PUPPETMASTER =
      """
      node default {
        ::discovery::service { 'puppetmaster':
          port => '8140',
          tags => ['puppet'],
        }

        ::discovery::check { 'puppetmaster_tcp':
            interval   => '60',
            tcp        => 'localhost:8140',
            notes      => 'Puppetmasters listen on port 8140',
            service_id => 'puppetmaster',
        }
      }
      """;

  private static Outcome.Compiled compile(PuppetVersion version, String code) {
    return Puppet.of(version).compile(code.replace("$::fqdn", version.fqdnVariable()));
  }

  @OnEachPuppet
  void eachPuppetReportsItsVersionAndHasItsDefaultStrictness(PuppetVersion version) {
    Puppet puppet = Puppet.of(version);
    assertTrue(puppet.version().startsWith(version.versionPrefix), puppet.version());
    assertEquals(version.strict, puppet.setting("strict"));
    assertEquals(version.strictVariables, puppet.setting("strict_variables"));
  }

  @OnEachPuppet
  void theServersGetTheirConfigurationWithTheMisspelledKeyCorrected(PuppetVersion version) {
    Outcome.Compiled compiled = compile(version, SERVER);
    compiled
        .catalog()
        .assertContent(
            "/etc/discovery/agent.json",
            """
            {
              "bootstrap_expect": 3,
              "client_addr": "0.0.0.0",
              "data_dir": "/opt/discovery",
              "datacenter": "home",
              "node_name": "puppetmaster.example.lan",
              "recursors": [
                "8.8.8.8",
                "192.168.0.1"
              ],
              "server": true,
              "ui_dir": "/opt/discovery/ui"
            }
            """);
    assertEquals(
        List.of(
            "discovery: the configuration has the unknown key 'recusors', which Puppet writes as"
                + " 'recursors': correct it in the Puppet code"),
        compiled.warnings());
  }

  @OnEachPuppet
  void theAgentsGetTheirConfigurationFromParameters(PuppetVersion version) {
    Outcome.Compiled compiled = compile(version, CLIENT);
    compiled
        .catalog()
        .assertContent(
            "/etc/discovery/agent.json",
            """
            {
              "client_addr": "0.0.0.0",
              "data_dir": "/opt/discovery",
              "datacenter": "home",
              "node_name": "puppetmaster.example.lan",
              "retry_join": [
                "server_a",
                "server_b",
                "server_c"
              ]
            }
            """);
    assertEquals(List.of(), compiled.warnings());
  }

  @OnEachPuppet
  void thePuppetmasterDeclaresItsServiceAndItsCheck(PuppetVersion version) {
    Outcome.Compiled compiled = compile(version, PUPPETMASTER);
    compiled
        .catalog()
        .assertContent(
            "/etc/discovery/puppet.d/service_puppetmaster.json",
            """
            {
              "checks": [
                {
                  "id": "puppetmaster_tcp",
                  "interval": "60s",
                  "name": "puppetmaster_tcp",
                  "notes": "Puppetmasters listen on port 8140",
                  "service_id": "puppetmaster",
                  "tcp": "localhost:8140"
                }
              ],
              "service": {
                "announce": "after_run",
                "id": "puppetmaster",
                "name": "puppetmaster",
                "port": 8140,
                "tags": [
                  "puppet"
                ]
              }
            }
            """);
    assertEquals(1, compiled.warnings().size());
    assertContains(compiled.warnings().getFirst(), "is given no server", "discovery::servers");
  }

  @Test
  void legacyFactsAreUnknownToPuppet8() {
    assertContains(Puppet.of(PuppetVersion.PUPPET_8).refuse(CLIENT), "Unknown variable: '::fqdn'");
  }
}
