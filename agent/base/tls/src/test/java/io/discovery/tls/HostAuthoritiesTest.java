package io.discovery.tls;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostAuthoritiesTest {
  @TempDir private Path directory;

  private void check(String certifiedName, String host) throws Exception {
    TlsFiles files = new TestAuthority(directory).issue(certifiedName);
    SSLEngine engine = SSLContext.getDefault().createSSLEngine(host, 443);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    try (InputStream in = Files.newInputStream(Path.of(files.certificate()))) {
      X509Certificate[] chain = {
        (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in)
      };
      HostAuthorities.of(Map.of("SSL_CERT_FILE", files.authorities()))
          .checkServerTrusted(chain, "UNKNOWN", engine);
    }
  }

  @Test
  void aHostNameMayContainAnUnderscore() {
    assertDoesNotThrow(() -> check("my_service", "my_service"));
    assertDoesNotThrow(() -> check("*.example.lan", "My_Service.example.lan"));
  }

  @Test
  void aCertificateOfAnotherHostIsRefused() {
    assertThrows(CertificateException.class, () -> check("my_service", "other_service"));
    assertThrows(CertificateException.class, () -> check("*.lan", "my_service.lan"));
    assertThrows(CertificateException.class, () -> check("*.lan", "my_service.example.lan"));
  }
}
