package io.discovery.acceptance.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Puppet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Puppet declares a service on a machine whose agent never starts. */
class MissingServiceTest {
  private final Path home = Distribution.directory("notify-missing");

  @Test
  void theReportOfTheRunLeadsToAMail() throws IOException {
    try (FaultyMailServer smtp = new FaultyMailServer();
        Agent server = Agent.server("notify-missing")) {
      assertTrue(
          new Puppet(home)
              .apply(
                  """
                  class { 'discovery':
                    install_method => none, config_dir => '%s/server', command => '%s',
                    notifications => { contacts => ['ops@example.lan'], hold => 1, missing_after => '2s', smtp => { port => %d } },
                  }
                  file { '%s/notify.json': ensure => link, target => '%1$s/server/puppet.d/notify_settings.json' }
                  """
                      .formatted(
                          home, Distribution.BUILT.launcher(), smtp.port(), server.definitions())));
      Command.of(
              "puppet",
              "apply",
              "--certname=web1.example.lan",
              "--reports=discovery_expected",
              "--confdir=" + home.resolve("conf"),
              "--vardir=" + home.resolve("var"),
              "--publicdir=" + home.resolve("var/public"),
              "--modulepath=" + home.resolve("modules"),
              "--execute",
              """
              class { 'discovery': install_method => none, config_dir => '%s/web1', command => '%s' }
              discovery::service { 'web': id => 'web:1', contact => ['web@example.lan'] }
              discovery::service { 'old': ensure => absent }
              """
                  .formatted(home, Distribution.BUILT.launcher()))
          .with("DISCOVERY_HTTP_ADDR", "127.0.0.1:" + server.httpPort())
          .with("LC_ALL", "C.UTF-8")
          .check();
      assertEquals(
          "web:1\n", server.http().get("/v1/kv/discovery/expected/web1.example.lan?raw").body());
      Eventually.awaitTrue("a mail", () -> !smtp.mails.isEmpty());
      assertEquals(
          "[WARNING] web:1: declared by Puppet on web1.example.lan, but not registered",
          smtp.mails.getFirst().subject());
    }
  }
}
