package io.discovery.config.keys;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.config.address.InterfaceAddress;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigValues;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTemplateTest {
  static final AddressTemplate HOST =
      new AddressTemplate(
          List.of(
              address("lo", "127.0.0.1", 8),
              address("docker0", "172.17.0.1", 16),
              address("eth0", "fe80::1", 64),
              address("eth0", "fd00::5", 64),
              address("eth0", "10.1.0.5", 24),
              address("eth1", "11.0.0.5", 24),
              new InterfaceAddress(
                  "eth2", InetAddress.ofLiteral("192.168.0.5"), 24, false, false, false, false)));

  private static InterfaceAddress address(String name, String ip, int bits) {
    return new InterfaceAddress(
        name, InetAddress.ofLiteral(ip), bits, true, name.equals("eth0"), false, false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          {{ GetPrivateIP }} => 10.1.0.5
          {{GetPublicIP}} => 11.0.0.5
          127.0.0.1 {{ GetInterfaceIP "docker0" }} => 127.0.0.1 172.17.0.1
          {{ GetInterfaceIP `eth0` }} => 10.1.0.5
          {{ GetPrivateIPs }} => 10.1.0.5 fd00:0:0:0:0:0:0:5 172.17.0.1
          {{ GetPrivateInterfaces | include "network" "172.16.0.0/12|192.168.0.0/16" | attr "address" }} => 172.17.0.1
          {{ GetPrivateInterfaces | exclude "type" "IPv6" | join "address" " " }} => 10.1.0.5 172.17.0.1
          {{ GetAllInterfaces | include "name" "^eth" | include "flags" "forwardable|up" | sort "type,-name" | limit 1 | attr "address" }} => 11.0.0.5
          """)
  void aTemplateSelectsAddressesOfTheHost(String template, String expected) {
    assertEquals(expected, HOST.expand(template));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          {{ GetInterfaceIP "wlan0" }} => no address of this machine matches the template
          {{ GetInterfaceIP }} => needs the name of an interface
          {{ }} => has an empty step
          {{ GetAllInterfaces }} => does not end with `attr
          {{ GetAllInterfaces | math "address" "+1" | attr "address" }} => is not supported
          """)
  void anInvalidTemplateIsRefused(String template, String why) {
    String message =
        String.valueOf(
            assertThrows(IllegalArgumentException.class, () -> HOST.expand(template)).getMessage());
    assertContains(message, why);
  }

  @Test
  void theConfigurationUsesTheAddressesOfThisHost() throws ConfigException {
    ConfigValues values = new ConfigValues(CoreKeys.with(List.of()));
    values.set(
        NetworkKeys.BIND,
        "{{ GetAllInterfaces | include \"flags\" \"loopback\" | sort \"type,address\" | attr"
            + " \"address\" }}");
    assertEquals(List.of(), values.check());
    assertEquals("127.0.0.1", values.get(NetworkKeys.BIND));
  }
}
