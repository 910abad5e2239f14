package io.discovery.config;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.keys.CoreKeys;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.dns.wire.SoaTimers;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneTransferSectionTest {
  private static final ConfigSchema SCHEMA = CoreKeys.with(List.of());
  private static final String SECRET = "c2l4dGVlbiBieXRlcyBvciBtb3Jl";

  @TempDir private Path directory;

  private AgentConfig read(String section) throws IOException, ConfigException {
    AgentOptions options = new AgentOptions();
    options.dev = true;
    String text = "{'zone_transfer': {" + section.replace("SECRET", SECRET) + "}}";
    options.configFiles.add(
        Files.writeString(directory.resolve("a.json"), text.replace('\'', '"')));
    return ConfigReader.read(SCHEMA, options);
  }

  @Test
  void withoutSecondariesTransfersAreOff() throws Exception {
    assertNull(read("'secondaries': []").get(DnsKeys.TRANSFERS).orElse(null));
  }

  @Test
  void aSecondaryIsAnAddressANetworkOrAKey() throws Exception {
    AgentConfig config =
        read(
            """
            'expire': '1h', 'secondaries': [{'address': '192.0.2.1', 'port': 54},
              {'address': '192.0.2.0/24'}, {'key_name': 'k', 'key_secret': 'SECRET'}]
            """);
    TransferSettings settings = Objects.requireNonNull(config.get(DnsKeys.TRANSFERS).orElse(null));
    List<TransferSettings.Secondary> all = settings.secondaries();
    InetAddress neighbour = InetAddress.ofLiteral("192.0.2.2");
    assertEquals(new SoaTimers(60, 10, 3600), settings.timers());
    assertEquals(InetAddress.ofLiteral("192.0.2.1"), all.get(0).notifyAt());
    assertEquals(54, all.get(0).notifyPort());
    assertFalse(all.get(0).addresses().test(neighbour));
    assertTrue(all.get(1).addresses().test(neighbour));
    assertNull(all.get(1).notifyAt());
    assertEquals("k.", String.valueOf(all.get(2).key()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'secondaries': [{}] | has neither \"address\" nor \"key_name\"",
        "'secondaries': [{'address': 'ns.lan'}] | address: is not an IP address or a network",
        "'secondaries': [{'address': '10.0.0.0/8', 'notify': true}] | only for a single host",
        "'secondaries': [{'address': '10.0.0.1', 'key': 'k'}] | secondaries[0].key",
        "'secondaries': [{'address': '10.0.0.1', 'key_name': 'k'}] | key_secret: is missing",
        "'secondaries': [{'key_secret': 'SECRET'}] | key_name: is missing",
        "'secondaries': [{'key_name': 'k', 'key_secret': 'SECRET!'}] | not base64",
        "'secondaries': [{'key_name': 'k', 'key_secret': 'SECRET', 'key_algorithm': 'hmac-md5'}]"
            + " | write hmac-sha256 or",
        "'secondaries': [{'key_name': 'k', 'key_secret': 'SECRET'}, {'key_name': 'K.',"
            + " 'key_secret': 'SECRETAAAA'}] | another TSIG key with a different secret or"
            + " algorithm has the same name",
        "'refresh': 0 | refresh: is shorter than a second",
        "'expire': '1m' | expire: is too short (\"1m\"); write at least the sum of \"refresh\" and"
            + " \"retry\"",
      })
  void anInvalidSectionIsRefusedWithoutShowingTheSecret(String section, String part) {
    String message =
        String.valueOf(assertThrows(ConfigException.class, () -> read(section)).getMessage());
    assertContains(message, part);
    assertLacks(message, SECRET);
  }
}
