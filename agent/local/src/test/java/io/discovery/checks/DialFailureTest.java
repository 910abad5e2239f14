package io.discovery.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.ConnectException;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DialFailureTest {
  @ParameterizedTest
  @ValueSource(strings = {"", ": /127.0.0.1:80", " (connect failed): /127.0.0.1:80"})
  void theOutputIsTheSameWithEachJdk(String suffix) {
    assertEquals(
        "dial tcp 127.0.0.1:80: connect: connection refused",
        DialFailure.connecting(
            InetAddress.ofLiteral("127.0.0.1"),
            80,
            new ConnectException("Connection refused" + suffix)));
  }
}
