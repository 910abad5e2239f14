package io.discovery.os;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests go through the proxy. */
class OutgoingProxyTest {
  @ParameterizedTest
  @CsvSource({
    "http_proxy, false, true", "HTTP_PROXY, false, false", "http_proxy, true, false",
    "https_proxy, true, true", "HTTPS_PROXY, true, true", "https_proxy, false, false"
  })
  void theVariablesAreThoseOfCurl(String name, boolean tls, boolean used) throws IOException {
    assertEquals(used, new OutgoingProxy(Map.of(name, "p:3128")).to(tls, "a.test") != null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''               | LOCALHOST 127.0.0.3 ::1 [::1]   | a.test a.test. 192.0.2.1
          *                | a.test 192.0.2.1                |
          a.test, .B.test, | a.test x.a.test. b.test x.b.test | xa.test test
          192.0.2.0/25 fd00::/8 2.200 | 192.0.2.1 fd00::1    | 192.0.2.200 a.test
          """)
  void loopbackAndTheHostsOfNoProxyAreDirect(String list, String direct, String proxied)
      throws IOException {
    OutgoingProxy proxy = new OutgoingProxy(Map.of("http_proxy", "p:3128", "NO_PROXY", list));
    for (String host : (direct + (proxied == null ? "" : " " + proxied)).split(" ", -1)) {
      assertEquals(
          (" " + direct + " ").contains(" " + host + " "), proxy.to(false, host) == null, host);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"socks5://u:sesame@p", "https://p", "u:sesame", "u:1/sesame@p", "http://"})
  void aWrongValueFailsOnlyItsRequestsAndIsNotQuoted(String value) throws IOException {
    OutgoingProxy proxy = new OutgoingProxy(Map.of("https_proxy", value));
    String why = assertThrows(IOException.class, () -> proxy.to(true, "a.test")).toString();
    assertContains(why, "https_proxy");
    assertLacks(why, "sesame");
    assertNull(proxy.to(true, "localhost"));
    assertNull(proxy.to(false, "a.test"));
  }
}
