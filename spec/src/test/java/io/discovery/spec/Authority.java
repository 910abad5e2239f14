package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Certificates like Puppet's, made with OpenSSL: {@code ca.pem} has an intermediate and its root,
 * and keys are in PKCS #1. {@code agent} and {@code client} have a {@code .pem} and a {@code .key}.
 * {@code crl.pem} revokes nothing, {@code revoked.pem} revokes the agent, and {@code other.pem} is
 * another root.
 */
record Authority(Path directory) {
  private static final char[] PASSWORD = "password".toCharArray();

  private static final String SCRIPT =
      """
      for root in root other; do
        openssl req -x509 -nodes -newkey rsa:2048 -keyout $root.key -out $root.pem -subj /CN=$root
      done
      issue() {
        openssl genrsa -traditional -out $1.key 2048
        openssl req -new -key $1.key -subj /CN=$1 |
          openssl x509 -req -CA $2.pem -CAkey $2.key -CAcreateserial -extfile <(echo $3) -out $1.pem
      }
      issue signing root basicConstraints=critical,CA:TRUE
      issue agent signing subjectAltName=DNS:$1
      issue client signing extendedKeyUsage=clientAuth
      cat signing.pem root.pem >ca.pem
      openssl pkcs12 -export -in agent.pem -inkey agent.key -passout pass:password -out agent.p12
      printf '[ca]\\ndefault_ca=a\\n[a]\\ndatabase=index\\ndefault_md=sha256\\ndefault_crl_days=9\\n' >cnf
      : >index
      ca() { openssl ca -config cnf -cert $1.pem -keyfile $1.key "${@:2}"; }
      { ca signing -gencrl; ca root -gencrl; } >crl.pem
      ca signing -revoke agent.pem
      ca signing -gencrl >revoked.pem
      """;

  /** Writes all files; the certificate of the agent has this name. */
  static Authority create(Path directory, String name) throws IOException, InterruptedException {
    Path log = directory.resolve("log");
    Process openssl =
        new ProcessBuilder("bash", "-euo", "pipefail", "-c", SCRIPT, "authority", name)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    assertEquals(0, openssl.waitFor(), () -> SpecPaths.read(log));
    return new Authority(directory);
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** Returns the agent's side of TLS. */
  SSLContext agent() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(file("agent.p12").toFile(), PASSWORD);
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, PASSWORD);
    try (InputStream in = Files.newInputStream(file("signing.pem"))) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
