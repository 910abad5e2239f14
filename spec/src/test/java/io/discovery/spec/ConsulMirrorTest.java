package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** The key {@code consul_mirror} of {@code config_hash}. */
class ConsulMirrorTest {
  private static final String MIRROR =
      "class { 'discovery': server => true, bootstrap_expect => 1,"
          + " config_hash => { consul_mirror => { token => 's3cr3t' } }, %s }";

  @Test
  void theTokenIsHiddenFromDiffs() {
    Catalog catalog = Puppet.any().compile(MIRROR.formatted("")).catalog();
    assertTrue(catalog.resource("File", "/etc/discovery/agent.json").isHidden());
  }

  @Test
  void theTokenIsNotWrittenToAFileThatAllUsersCanRead() {
    String message = Puppet.any().refuse(MIRROR.formatted("config_mode => '0644'"));
    assertTrue(message.contains("consul_mirror has a token"), message);
  }
}
