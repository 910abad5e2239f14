package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The stub of {@code discovery::endpoints} in the module's reference, run by rspec-puppet. */
class EndpointsStubTest {
  @Test
  void theDocumentedStubReplacesTheFunctionInAClassOfAnotherModule() throws IOException {
    Path home = Distribution.directory("endpoints-stub");
    Path module = Path.of("../puppet-module").toAbsolutePath().normalize();
    Matcher block =
        Pattern.compile("(?s)```ruby\n(describe 'profile::balancer'.*?)```")
            .matcher(Files.readString(module.resolve("REFERENCE.md")));
    assertTrue(block.find());
    Files.writeString(
        Files.createDirectories(home.resolve("spec/classes")).resolve("balancer_spec.rb"),
        """
        require 'rspec-puppet'
        RSpec.configure { |settings| settings.module_path = '%s/modules' }
        """
                .formatted(home)
            + block.group(1));
    // No agent listens on that port, so the real function would fail the catalog.
    Files.writeString(
        Files.createDirectories(home.resolve("modules/profile/manifests")).resolve("balancer.pp"),
        """
        class profile::balancer {
          $options = { port => %d, timeout => 1 }
          $all = discovery::endpoints('web', $options) + discovery::endpoints('other', $options)
          notify { 'late': message => Deferred('discovery::endpoints', ['web', $options]) }
          file { '/etc/balancer/backends': content => $all.map |$e| { "${e['address']}:${e['port']}\\n" }.join }
        }
        """
            .formatted(Ports.free()));
    Files.createSymbolicLink(home.resolve("modules/discovery"), module);
    String output =
        Command.of("rspec").in(home).with("HOME", home.toString()).run().requireSuccess().out();
    assertTrue(output.contains("1 example, 0 failures"), output);
  }
}
