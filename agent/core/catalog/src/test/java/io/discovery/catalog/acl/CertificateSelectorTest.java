package io.discovery.catalog.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateSelectorTest {
  @ParameterizedTest
  @CsvSource({
    "web.lan,WEB.lan,true",
    "web.lan,web.lan.x,false",
    "web*.lan,web.lan,true",
    "*web*,web1,true",
    "*.dmz.*,a.dmz.lan,true",
    "*.dmz.*,a.office.lan,false",
    "*a*b*,ba,false"
  })
  void aStarStandsForAnyTextAndTheRestMustMatchInOrder(
      String pattern, String certname, boolean selected) {
    assertEquals(
        selected,
        new CertificateSelector(List.of(pattern), List.of(), List.of()).matches(certname, "", ""));
  }
}
