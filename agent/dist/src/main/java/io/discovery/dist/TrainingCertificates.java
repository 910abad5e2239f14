package io.discovery.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * An authority for one training run, with its revocation list and the certificates of the trained
 * agents. They have RSA keys, as Puppet's do. A cache records classes and profiles, and no key.
 */
final class TrainingCertificates {
  private static final String PASSWORD = "training";
  private static final String STORE = "keys.p12";
  private static final String AUTHORITY = "ca";
  private static final String NEW_KEY =
      "-genkeypair -keyalg RSA -keysize 2048 -sigalg SHA256withRSA -startdate -1d";

  private final Path directory;

  /** Creates the directory and the authority. */
  TrainingCertificates(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory.toAbsolutePath());
    issue(AUTHORITY, "-ext bc:c -ext ku:c=keyCertSign,cRLSign");
    keytool("-gencrl -rfc -id 1:1 -sigalg SHA256withRSA -file crl.pem -alias " + AUTHORITY);
  }

  /** Issues a certificate; returns the JSON keys of {@code tls => 'puppet'}, and a comma. */
  String configuration(String node) throws IOException {
    issue(
        node,
        "-signer %s -ext san=dns:%s -ext ku:c=digitalSignature -ext eku:c=serverAuth,clientAuth"
            .formatted(AUTHORITY, node));
    return """
    "server_certnames": ["training", "second"],
    "tls": {
      "defaults": {
        "ca_file": "%1$s/ca.pem", "crl_file": "%1$s/crl.pem",
        "cert_file": "%1$s/%2$s.pem", "key_file": "%1$s/%2$s.key",
        "verify_incoming": true, "verify_outgoing": true},
      "internal_rpc": {"verify_server_hostname": true}},
    """
        .formatted(directory, node);
  }

  private void issue(String name, String options) throws IOException {
    keytool("%s -alias %2$s -dname CN=%2$s %3$s".formatted(NEW_KEY, name, options));
    char[] password = PASSWORD.toCharArray();
    try {
      KeyStore store = KeyStore.getInstance(directory.resolve(STORE).toFile(), password);
      writePem(name + ".pem", "CERTIFICATE", store.getCertificate(name).getEncoded());
      writePem(name + ".key", "PRIVATE KEY", store.getKey(name, password).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read the keys of the training in " + directory, e);
    }
  }

  private void writePem(String file, String label, byte[] der) throws IOException {
    Files.writeString(
        directory.resolve(file),
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(der)));
  }

  private void keytool(String arguments) throws IOException {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    line.addAll(List.of(arguments.split(" ", -1)));
    line.addAll(List.of("-keystore", STORE, "-storepass", PASSWORD, "-J-XX:TieredStopAtLevel=1"));
    Path log = directory.resolve("keytool.log");
    Process process =
        new ProcessBuilder(line)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (!TrainedAgent.ended(process) || process.exitValue() != 0) {
      process.destroyForcibly();
      throw new IOException("keytool " + arguments + " failed:\n" + Files.readString(log));
    }
  }
}
