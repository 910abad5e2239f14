package io.discovery.document.url;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URISyntaxException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs as users write them, and the resulting requests. */
class HttpUrlTest {
  /**
   * Host and port, then the Host header and the request target, which are the same as those of curl
   * 7.88.
   */
  @ParameterizedTest
  @CsvSource(
      delimiterString = " > ",
      value = {
        "http://my_service:8080/ > my_service 8080 my_service:8080 /",
        "http://my_service > my_service 80 my_service /",
        "https://my_service > my_service 443 my_service /",
        "https://my_service:80/ > my_service 80 my_service:80 /",
        "HTTP://My_Service:080/Path > My_Service 80 My_Service /Path",
        "http://h:/ > h 80 h /",
        "http://h?q=a|b > h 80 h /?q=a|b",
        "http://h/?q={\"a\":1} > h 80 h /?q={\"a\":1}",
        "http://h/?q=100% > h 80 h /?q=100%",
        "http://h/%41%zz%2f > h 80 h /%41%zz%2f",
        "http://h/a b?c d > h 80 h /a%20b?c%20d",
        "http://h/ü?ö > h 80 h /%C3%BC?%C3%B6",
        "http://h/x?y#top?z > h 80 h /x?y",
        "http://h#top > h 80 h /",
        "http://h/a/../b/./c/.. > h 80 h /b/",
        "http://h/../.. > h 80 h /",
        "http://h//a/b/.?../x > h 80 h //a/b/?../x",
        "http://[::1]:8080/ > ::1 8080 [::1]:8080 /",
        "http://[::1] > ::1 80 [::1] /",
        "http://[fe80::1%25eth0]:8080/ > fe80::1%eth0 8080 [fe80::1]:8080 /",
        "http://[fe80::1%eth0]/ > fe80::1%eth0 80 [fe80::1] /",
        "http://127.1/ > 127.0.0.1 80 127.0.0.1 /",
        "http://0x7f.1/ > 127.0.0.1 80 127.0.0.1 /",
        "http://2130706433/ > 127.0.0.1 80 127.0.0.1 /",
        "http://0177.0.0.1/ > 127.0.0.1 80 127.0.0.1 /",
        "http://256.1.1.1/ > 256.1.1.1 80 256.1.1.1 /",
        "http://1.2.3.4.5/ > 1.2.3.4.5 80 1.2.3.4.5 /",
        "http://%6dy_service/ > my_service 80 my_service /",
        "http://bücher.example/ > xn--bcher-kva.example 80 xn--bcher-kva.example /",
      })
  void urlsAreReadAsCurlReadsThem(String url, String expected) throws URISyntaxException {
    HttpUrl read = HttpUrl.of(url);
    assertEquals(
        expected,
        read.host() + " " + read.port() + " " + read.authority() + " " + read.target().reveal());
  }

  @ParameterizedTest
  @CsvSource({
    "http://user:p%40ss@h/, user:p@ss",
    "http://user@h/, user:",
    "http://u@x:p@y@h/, u@x:p@y",
    "http://h/@x, ''",
  })
  void theUserEndsAtTheLastAtSign(String url, String user) throws URISyntaxException {
    assertEquals(user, HttpUrl.of(url).user().reveal());
    assertEquals("h", HttpUrl.of(url).host());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "my_service:8080/health",
        "ftp://h/",
        "http:h",
        "http://",
        "http:///x",
        "http://:80/",
        "http://h:0/",
        "http://h:65536/",
        "http://h:8080x/",
        "http://h: 80/",
        "http://a b/",
        "http://a%20b/",
        "http://a%0d%0ab/",
        "http://a|b/",
        "http://a\\b/",
        "http://[::1/",
        "http://[::1]x/",
        "http://[x]/",
        "http://u%0ax@h/",
        "http://straße.example/",
        "http://h/a\r\nHost: x",
        "http://h/a\tb",
        "http://h/\u007f",
      })
  void invalidUrlsAreRefused(String url) {
    URISyntaxException refused = assertThrows(URISyntaxException.class, () -> HttpUrl.of(url));
    assertFalse(refused.getReason().isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " > ",
      value = {
        "/x > http://a_b:8080/x",
        "x y?z > http://a_b:8080/d/x%20y?z",
        "../up?q=1 > http://a_b:8080/up?q=1",
        "?q=2 > http://a_b:8080/d/e?q=2",
        "#top > http://a_b:8080/d/e?q=1",
        "//c_d/x > http://c_d/x",
        "HTTPS://c_d > https://c_d/",
        "./a:b > http://a_b:8080/d/a:b",
      })
  void allFormsOfRedirectsAreResolved(String location, String target) throws URISyntaxException {
    HttpUrl from = HttpUrl.of("http://a_b:8080/d/e?q=1#x");
    HttpUrl to = from.resolve(location);
    assertEquals(target, to.origin() + to.target().reveal());
  }

  @Test
  void aPasswordIsKeptOnlyForTheSameOrigin() throws URISyntaxException {
    HttpUrl from = HttpUrl.of("http://u:p@a_b:8080/");
    assertEquals("u:p", from.resolve("/x").user().reveal());
    assertEquals("u:p", from.resolve("http://A_B:8080/x").user().reveal());
    assertEquals("", from.resolve("http://a_b:8081/x").user().reveal());
    assertEquals("", from.resolve("https://a_b:8080/x").user().reveal());
    assertEquals("v:", from.resolve("http://v@c_d/x").user().reveal());
    assertTrue(from.toString().indexOf('p', "http".length()) < 0);
  }
}
