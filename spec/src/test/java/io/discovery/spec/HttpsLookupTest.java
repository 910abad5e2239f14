package io.discovery.spec;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Hiera level and {@code discovery::endpoints} over HTTPS; they have the same options. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class HttpsLookupTest extends HieraSpec {
  private static final String LOOKUP = "lookup('discovery::endpoints::app')";

  private final String certname = puppet.setting("certname");
  private final Authority authority = Authority.create(SpecPaths.home("authority"), certname);

  HttpsLookupTest() throws IOException, InterruptedException {}

  private FakeAgent agent() throws Exception {
    return FakeAgent.answering(authority.agent()).with(APP_IN_DNS, ONE);
  }

  /** Returns valid options with one change; an empty value removes the option. */
  private Map<String, String> options(String option, String value) {
    Map<String, String> all = new LinkedHashMap<>();
    all.putAll(Map.of("tls", "true", "tls_server_name", certname, "ca_file", "ca.pem"));
    all.putAll(Map.of("cert_file", "client.pem", "key_file", "client.key"));
    all.put(option, value);
    all.values().removeIf(String::isEmpty);
    all.replaceAll((name, text) -> name.endsWith("_file") ? "" + authority.file(text) : text);
    return all;
  }

  /** Configures Hiera, and returns a lookup and a call of the function with these options. */
  private List<String> calls(PuppetVersion version, FakeAgent agent, Map<String, String> options) {
    String text =
        options.entrySet().stream()
            .map(each -> each.getKey() + ": '" + each.getValue() + "'")
            .collect(Collectors.joining(", ", "{ timeout: 20, port: " + agent.port() + ", ", " }"))
            .replace("'true'", "true");
    levelWith(version, agent.port(), "options: " + text);
    return List.of(LOOKUP, "discovery::endpoints('app', " + text.replace(": ", " => ") + ")");
  }

  private void assertAnswered(List<String> calls) {
    for (String call : calls) {
      String manifest = "notify { 'n': message => %s[0]['node'] }".formatted(call);
      assertEquals("web1", value(puppet.compile(manifest)));
    }
  }

  private void assertRefused(List<String> calls, String part) {
    for (String call : calls) {
      String message = puppet.refuse("notice(" + call + ")");
      assertContains(message, part);
      assertLacks(message, "-----");
    }
  }

  @OnEachPuppet
  void requestsUseTheGivenCertificates(PuppetVersion version) throws Exception {
    try (FakeAgent agent = agent()) {
      assertAnswered(calls(version, agent, options("crl_file", "crl.pem")));
    }
  }

  @OnEachPuppet
  void requestsUsePuppetsCertificatesAndRevocationLists(PuppetVersion version) throws Exception {
    try (FakeAgent agent = agent()) {
      List<String> calls = calls(version, agent, Map.of("tls", "puppet"));
      set("localcacert", "ca.pem");
      set("hostcrl", "crl.pem");
      set("hostcert", "client.pem");
      set("hostprivkey", "client.key");
      assertAnswered(calls);
      set("hostcrl", "revoked.pem");
      assertRefused(calls, "failed the TLS handshake");
    }
  }

  /** Points a setting of the running Puppet at a file; no other test reads these settings. */
  private void set(String setting, String file) {
    String path = authority.file(file).toString();
    puppet.compile(
        "notice(inline_template('<%% Puppet[:%s] = \"%s\" %%>'))".formatted(setting, path));
    assertEquals(path, puppet.setting(setting));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ca_file | other.pem | failed the TLS handshake",
        "ca_file | '' | failed the TLS handshake",
        "crl_file | revoked.pem | failed the TLS handshake",
        "tls_server_name | other.example.lan | failed the TLS handshake",
        "tls_server_name | '' | failed the TLS handshake",
        "tls | '' | has no effect without HTTPS",
        "tls | always | which is invalid: use true, false or 'puppet'",
        "key_file | '' | only one of cert_file and key_file is set: set both",
        "key_file | agent.key | agent.key does not belong to",
        "key_file | client.pem | client.pem has no valid PRIVATE KEY: use a PEM file",
        "cert_file | client.key | client.key has no valid CERTIFICATE",
        "ca_file | none.pem | none.pem cannot be read (No such file or directory)",
      })
  void noRequestIsSentWithoutAVerifiedAgentAndUsableFiles(String option, String value, String part)
      throws Exception {
    try (FakeAgent agent = agent()) {
      assertRefused(calls(PuppetVersion.PUPPET_8, agent, options(option, value)), part);
      assertEquals(List.of(), agent.requests());
    }
  }

  @Test
  void aRequestIsRepeatedAfterABrokenConnection() throws Exception {
    try (FakeAgent agent = agent()) {
      for (String call : calls(PuppetVersion.PUPPET_8, agent, options("tls", "true"))) {
        agent.first(FakeAgent.NO_RESPONSE, "");
        assertAnswered(List.of(call));
      }
      assertEquals(4, agent.requests().size());
    }
  }
}
