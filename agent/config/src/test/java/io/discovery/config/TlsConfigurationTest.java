package io.discovery.config;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.keys.CoreKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigSchema;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the keys of TLS in both forms of Consul's configuration. */
class TlsConfigurationTest {
  private static final ConfigSchema SCHEMA = CoreKeys.with(List.of());
  private static final String CERTIFICATES =
      ", \"ca_file\": \"/ca\", \"cert_file\": \"/cert\", \"key_file\": \"/key\"";
  private static final TlsFiles FILES = new TlsFiles("/ca", "/cert", "/key", "");

  @TempDir private Path directory;

  private AgentConfig read(String keys) throws IOException, ConfigException {
    Path file = directory.resolve("agent.json");
    Files.writeString(
        file, "{\"server\": true, \"data_dir\": \"d\", \"bind_addr\": \"127.0.0.1\"" + keys + "}");
    AgentOptions options = new AgentOptions();
    options.set(ServerKeys.BOOTSTRAP_EXPECT, 1);
    options.configFiles.add(file);
    return ConfigReader.read(SCHEMA, options);
  }

  private static TlsSettings present(@Nullable TlsSettings settings) {
    assertNotNull(settings);
    return settings;
  }

  private static List<Optional<TlsSettings>> protection(AgentConfig config) {
    return List.of(config.get(TlsKeys.SERVERS), config.get(TlsKeys.HTTPS));
  }

  @Test
  void withoutCertificatesThereIsNoTls() throws IOException, ConfigException {
    assertEquals(List.of(Optional.empty(), Optional.empty()), protection(read("")));
    assertEquals(List.of(), read("").get(ListenerKeys.HTTPS_ADDRESSES));
  }

  @Test
  void certificatesAloneEnableTlsButDoNotRequireIt() throws IOException, ConfigException {
    TlsSettings servers = present(read(CERTIFICATES).get(TlsKeys.SERVERS).orElse(null));
    assertEquals(FILES, servers.files());
    assertFalse(servers.required() || servers.verifyIncoming() || servers.outgoing());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"\" | []",
        "\"https://a/crl\" | [https://a/crl]",
        "[\"https://b/crl\", \"https://a/crl\"] | [https://b/crl, https://a/crl]",
      })
  void revocationListsHaveNoneOneOrSeveralAddresses(String value, String urls) throws Exception {
    AgentConfig config = read(CERTIFICATES + ", \"crl_url\": " + value);
    assertEquals(
        urls, present(config.get(TlsKeys.SERVERS).orElse(null)).revocationsUrls().toString());
  }

  @Test
  void theOldAndTheNewFormHaveTheSameEffect() throws IOException, ConfigException {
    AgentConfig old =
        read(
            CERTIFICATES
                + ", \"verify_incoming_rpc\": true, \"verify_outgoing\": true,"
                + " \"verify_server_hostname\": true, \"tls_min_version\": \"tls13\","
                + " \"ports\": {\"https\": 8501}");
    AgentConfig now =
        read(
            ", \"tls\": {\"defaults\": {\"ca_file\": \"/ca\", \"cert_file\": \"/cert\","
                + " \"key_file\": \"/key\", \"verify_incoming\": true, \"verify_outgoing\": true,"
                + " \"tls_min_version\": \"TLSv1_3\"},"
                + " \"internal_rpc\": {\"verify_server_hostname\": true},"
                + " \"https\": {\"verify_incoming\": false}}, \"ports\": {\"https\": 8501}");
    assertEquals(protection(old), protection(now));
    assertEquals(List.of("127.0.0.1:8501"), now.get(ListenerKeys.HTTPS_ADDRESSES));
    TlsSettings servers = present(now.get(TlsKeys.SERVERS).orElse(null));
    assertTrue(servers.required() && servers.verifyIncoming() && servers.outgoing());
    assertEquals(Set.of("server.dc1.discovery", "server.dc1.consul"), servers.names());
    assertEquals(List.of("TLSv1.3"), servers.protocols());
    TlsSettings https = present(now.get(TlsKeys.HTTPS).orElse(null));
    assertTrue(https.required());
    assertFalse(https.verifyIncoming());
  }

  @Test
  void serverCertnamesAreAcceptedAsNamesOfServers() throws IOException, ConfigException {
    TlsSettings servers =
        present(
            read(CERTIFICATES
                    + ", \"verify_server_hostname\": true,"
                    + " \"server_certnames\": [\"Puppet.Example.test\"]")
                .get(TlsKeys.SERVERS)
                .orElse(null));
    assertTrue(servers.names().contains("puppet.example.test"));
    assertTrue(servers.outgoing(), "verifying a name requires TLS");
  }

  @Test
  void httpsNeedsNoCertificateWhileItIsOff() throws IOException, ConfigException {
    assertNull(read(CERTIFICATES).get(TlsKeys.HTTPS).orElse(null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"verify_incoming\": true | verify_incoming is true, but no certificate authority is"
            + " configured; set",
        "\"verify_outgoing\": true, \"ca_file\": \"/ca\" | set cert_file and key_file",
        "\"cert_file\": \"/cert\" | key_file is not set; set both",
        "\"key_file\": \"/key\" | cert_file is not set; set both",
        "\"crl_file\": \"/crl\" | ca_file is not set; set ca_file to the certificate file of"
            + " the authority",
        "\"crl_url\": \"https://ca/crl\" | ca_file is not set; set ca_file to the certificate"
            + " file of the authority",
        "\"crl_url\": [\"https://a/crl\", \"http://b/crl\"] | is not a valid HTTPS URL",
        "\"tls_min_version\": \"ssl3\" | write TLSv1_2 or TLSv1_3",
        "\"tls\": {\"defualts\": {}} | tls.defualts: unknown key; did you mean defaults?",
      })
  void anInvalidSettingIsRefusedWithItsRemedy(String keys, String expected) {
    String message =
        String.valueOf(assertThrows(ConfigException.class, () -> read(", " + keys)).getMessage());
    assertContains(message, expected);
  }

  @Test
  void aKeyInPlaceOfItsPathIsRefusedAndNotPrinted() {
    String keys = ", \"cert_file\": \"/cert\", \"key_file\": \"-----BEGIN PRIVATE KEY-----s3cr3t\"";
    String why = String.valueOf(assertThrows(ConfigException.class, () -> read(keys)).getMessage());
    assertContains(why, "key_file", "is not a path");
    assertLacks(why, "s3cr3t");
  }

  @Test
  void httpsWithoutACertificateStaysClosed() throws Exception {
    AgentConfig config = read(", \"ports\": {\"https\": 8501}");
    assertEquals(List.of(), config.get(ListenerKeys.HTTPS_ADDRESSES));
    assertNull(config.get(TlsKeys.HTTPS).orElse(null));
    assertTrue(config.notices().toString().contains("ports.https: the port stays closed"));
  }

  @Test
  void settingsWithWhichServersWouldRefuseEachOtherAreRefused() {
    String keys = CERTIFICATES + ", \"verify_incoming\": true, \"retry_join\": [\"10.0.0.2\"]";
    String message =
        String.valueOf(assertThrows(ConfigException.class, () -> read(keys)).getMessage());
    assertContains(message, "write \"verify_outgoing\": true");
  }

  @Test
  void serverCertnamesWithoutVerificationAreRefused() {
    String keys = CERTIFICATES + ", \"server_certnames\": [\"a\"]";
    String message =
        String.valueOf(assertThrows(ConfigException.class, () -> read(keys)).getMessage());
    assertContains(message, "\"verify_server_hostname\": true");
  }
}
