package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
  @ParameterizedTest
  @CsvSource({"web:80, web, 80", "10.0.0.1:8300, 10.0.0.1, 8300", "[fd00::1]:1, fd00::1, 1"})
  void hostAndPortAreParsedAndFormatted(String text, String host, int port) {
    assertEquals(new HostPort(host, port), HostPort.of(text));
    assertEquals(text, HostPort.of(text).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "web", "web:", "web:http"})
  void textWithoutAPortIsRejected(String text) {
    assertThrows(IllegalArgumentException.class, () -> HostPort.of(text));
  }
}
