package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual's stub of {@code discovery::endpoints} and of Hiera, run by rspec-puppet. */
class EndpointsStubTest {
  @Test
  void theDocumentedStubAnswersAllLookupsOfAProfile() throws IOException {
    Path home = Distribution.directory("endpoints-stub");
    Path project = Path.of("..").toAbsolutePath().normalize();
    Matcher block =
        Pattern.compile("(?s)```ruby\n(# spec/spec_helper.rb.*?)```")
            .matcher(Files.readString(project.resolve("docs/operate/puppet.md")));
    assertTrue(block.find());
    Files.writeString(
        Files.createDirectories(home.resolve("spec/classes")).resolve("balancer_spec.rb"),
        """
        require '%1$s/spec/facter/test_configuration'
        %3$s
        require 'rspec-puppet'
        RSpec.configure do |settings|
          settings.module_path = '%2$s/modules'
          settings.hiera_config = '%2$s/hiera.yaml'
        end
        describe 'profile::balancer' do
          it { is_expected.to compile }
          it { is_expected.to contain_file('/backends').with_content('192.0.2.1:80 192.0.2.2:5432') }
          it { is_expected.to contain_file('/late').with_content('1') }
        end
        """
            .formatted(project, home, block.group(1)));
    // No agent listens on that port, so the real functions would fail the catalog.
    int port = Ports.free();
    Files.writeString(
        home.resolve("hiera.yaml"),
        """
        version: 5
        hierarchy:
          - { name: agent, lookup_key: discovery_hiera, uris: ['kv:common'], options: { port: %d, timeout: 1 } }
        """
            .formatted(port));
    Files.writeString(
        Files.createDirectories(home.resolve("modules/profile/manifests")).resolve("balancer.pp"),
        """
        class profile::balancer (Array $databases = lookup('discovery::host_ports::db')) {
          $options = { port => %d, timeout => 1 }
          $all = discovery::endpoints('web', $options) + discovery::endpoints('other', $options)
          file { '/backends': content => ($all.map |$e| { "${e['address']}:${e['port']}" } + $databases).join(' ') }
          $late = Deferred('discovery::endpoints', ['web', $options])
          file { '/late': content => Deferred('inline_epp', ['<%%= $all.size %%>', { 'all' => $late }]) }
        }
        """
            .formatted(port));
    Files.createSymbolicLink(home.resolve("modules/discovery"), project.resolve("puppet-module"));
    Files.createSymbolicLink(
        home.resolve("modules/discovery_hiera"), project.resolve("hiera-backend"));
    String output = Command.of("rspec").in(home).with("HOME", home.toString()).text();
    assertContains(output, "3 examples, 0 failures");
  }
}
