package io.discovery.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedirectsTest {
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 192.0.2.2, 192.0.2.1, true",
    "127.0.0.1, 192.0.2.1, 192.0.2.1, false",
    "127.0.0.1, 127.0.1.1, 127.0.0.1, false",
    "192.0.2.2, 192.0.2.2, 192.0.2.1, false"
  })
  void neitherThisMachineNorTheCheckedHostIsAnotherHost(
      String first, String last, String local, boolean other) {
    assertEquals(other, Redirects.leadsElsewhere(first, last, local));
  }

  @Test
  void theNoteIsFoundOnlyBeforeTheAnswer() {
    String note = Redirects.note("192.0.2.2");
    assertEquals("192.0.2.2", Redirects.hostIn("The certificate expires\n" + note + "HTTP GET"));
    assertEquals("", Redirects.hostIn("HTTP GET /: 200 OK Output: \n" + note));
  }
}
