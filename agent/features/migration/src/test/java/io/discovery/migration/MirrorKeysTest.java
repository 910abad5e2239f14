package io.discovery.migration;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code consul_mirror}. */
class MirrorKeysTest {
  private final Problems problems = new Problems("mirror.json");

  private MirrorSettings read(String keys) throws DocumentException {
    byte[] text = ("{" + keys.replace('\'', '"') + "}").getBytes(StandardCharsets.UTF_8);
    Fields fields = Fields.of(JsonDocument.readObject("mirror.json", text), problems);
    MirrorSettings settings = MirrorKeys.read(fields);
    fields.finish();
    return settings;
  }

  @Test
  void anEmptySectionFollowsTheLocalAgent() throws DocumentException {
    MirrorSettings settings = read("");
    assertEquals(List.of(), problems.all());
    assertTrue(settings.enabled());
    assertEquals("127.0.0.1:8500", settings.addresses().getFirst().authority());
    assertEquals(Duration.ofMinutes(1), settings.handover());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'addresses': ['http://me:s3cr3t@a:8500'] | entry 1 of \"addresses\" is invalid",
        "'addresses': 'unix:///run/consul.sock' | entry 1 of \"addresses\" is invalid",
        "'token': 's3cr3t', 'token_file': '/t' | is set together with \"token\"",
        "'token_file': 's3cr3t' | token_file: is not an absolute path",
        "'ca_file': '/ca.pem' | has an address without TLS",
        "'addresses': 'https://a:8501', 'cert_file': '/c' | only one of cert_file",
        "'interval': '10ms' | is not between a second and a minute",
        "'adresses': [] | addresses"
      })
  void aMistakeIsRefusedWithoutShowingASecret(String keys, String reason) throws DocumentException {
    read(keys);
    String all = problems.all().toString();
    assertContains(all, reason);
    assertLacks(all, "s3cr3t");
  }
}
