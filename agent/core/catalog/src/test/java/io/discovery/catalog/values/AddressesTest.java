package io.discovery.catalog.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressesTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.9, 192.0.2.9",
    "::1, 0:0:0:0:0:0:0:1",
    "2001:DB8::01, 2001:db8::1",
    "::ffff:192.0.2.9, 192.0.2.9"
  })
  void spellingsOfOneAddressAreEqual(String one, String other) {
    assertNotNull(Addresses.literal(one));
    assertEquals(Addresses.fold(one), Addresses.fold(other));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "LocalHost", "1234", "127.1", "1.2.3", "1.2.3.256", "fe80::1%1", "a:b"})
  void namesShortFormsAndZonesAreNoLiterals(String text) {
    assertNull(Addresses.literal(text));
    assertEquals(text, Addresses.fold(text));
  }
}
