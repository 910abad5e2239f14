package io.discovery.acceptance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A certificate authority in the layout of Puppet's, made with OpenSSL: a root, an intermediate
 * that signs, revocation lists of both, keys in PKCS #1, and certificates that name a certname.
 */
public final class PuppetAuthority {
  private static final String BITS = "rsa:2048";

  private final Path directory;
  private int serial = 1;

  /** Writes {@code ca.pem} and {@code crl.pem} into the directory. */
  public PuppetAuthority(Path directory) {
    this.directory = directory;
    openssl(
        "req -x509 -nodes -days 99 -newkey " + BITS + " -keyout root.key -out root.pem",
        "-subj",
        "/CN=Puppet Root CA");
    openssl(
        "req -nodes -newkey " + BITS + " -keyout signing.key -out signing.csr",
        "-subj",
        "/CN=Puppet CA: puppet.example.test");
    sign("root", "signing", "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign,cRLSign\n");
    write("ca.pem", read("signing.pem") + read("root.pem"));
    for (String each : List.of("root", "signing")) {
      write(each + ".index", "");
      write(each + ".number", "01\n");
      write(
          each + ".cnf",
          """
          [ca]
          default_ca = this
          [this]
          database = %1$s.index
          crlnumber = %1$s.number
          default_md = sha256
          default_crl_days = 99
          """
              .formatted(each));
    }
    lists();
  }

  private void openssl(String words, String... more) {
    List<String> line = new ArrayList<>(List.of("openssl"));
    line.addAll(List.of(words.split(" ")));
    line.addAll(List.of(more));
    Command.of(line.toArray(String[]::new)).in(directory).check();
  }

  private void sign(String by, String subject, String extensions) {
    write(subject + ".ext", extensions);
    openssl(
        "x509 -req -days 99 -in %2$s.csr -CA %1$s.pem -CAkey %1$s.key -set_serial %3$d -extfile %2$s.ext -out %2$s.pem.new"
            .formatted(by, subject, ++serial));
    move(subject + ".pem");
  }

  /** Issues or renews a node's key and certificate, one file after the other as Puppet does. */
  public void issue(String certname) {
    issue(certname, "");
  }

  /** The same with the extension {@code pp_role}, unless that is empty, and with further names. */
  public void issue(String certname, String role, String... altNames) {
    String extension =
        role.isEmpty() ? "" : "1.3.6.1.4.1.34380.1.1.13=ASN1:UTF8String:" + role + "\n";
    openssl("genrsa -traditional -out " + certname + ".key.new 2048");
    openssl(
        "req -new -key %1$s.key.new -out %1$s.csr".formatted(certname), "-subj", "/CN=" + certname);
    move(certname + ".key");
    sign(
        "signing",
        certname,
        extension
            + "extendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=DNS:"
            + certname
            + Stream.of(altNames).map(",DNS:"::concat).collect(Collectors.joining())
            + "\n");
  }

  /**
   * Issues a certificate by another intermediate of the root, {@code other.pem}, which follows it
   * in {@code FILE.pem}.
   */
  public void issueByAnotherIntermediate(String file, String certname) {
    String request = "req -nodes -newkey " + BITS + " -keyout %1$s.key -out %1$s.csr";
    openssl(request.formatted("other"), "-subj", "/CN=Mail CA");
    sign("root", "other", "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign,cRLSign\n");
    openssl(request.formatted(file), "-subj", "/CN=" + certname);
    sign("other", file, "subjectAltName=DNS:" + certname + "\n");
    write(file + ".pem", read(file + ".pem") + read("other.pem"));
  }

  /** Issues {@code FILE.pem}, a certificate that was valid for one day of 2020. */
  public void issueExpired(String file, String certname) {
    openssl(
        "req -nodes -newkey %2$s -keyout %1$s.key -out %1$s.csr".formatted(file, BITS),
        "-subj",
        "/CN=" + certname);
    write(file + ".ext", "subjectAltName=DNS:" + certname + "\n");
    write(
        file + ".cnf",
        read("signing.cnf") + "policy = any\nserial = serial\n[any]\ncommonName = supplied\n");
    openssl(
        "ca -batch -notext -rand_serial -outdir . -config %1$s.cnf -cert signing.pem -keyfile signing.key -startdate 20200101000000Z -enddate 20200102000000Z -extfile %1$s.ext -in %1$s.csr -out %1$s.pem"
            .formatted(file));
  }

  /** Revokes a node's certificate. */
  public void revoke(String certname) {
    openssl(
        "ca -config signing.cnf -cert signing.pem -keyfile signing.key -revoke "
            + certname
            + ".pem");
    lists();
  }

  private void lists() {
    for (String each : List.of("root", "signing")) {
      openssl(
          "ca -gencrl -config %1$s.cnf -cert %1$s.pem -keyfile %1$s.key -out %1$s.crl"
              .formatted(each));
    }
    write("crl.pem.new", read("signing.crl") + read("root.crl"));
    move("crl.pem");
  }

  /** Returns the path of a file, such as {@code ca.pem} or {@code CERTNAME.key}. */
  public String file(String name) {
    return directory.resolve(name).toString();
  }

  /** Returns the configuration keys for a node's certificate. */
  public String configuration(String certname) {
    return "\"ca_file\": \"%s\", \"crl_file\": \"%s\", \"cert_file\": \"%s\", \"key_file\": \"%s\""
        .formatted(
            file("ca.pem"), file("crl.pem"), file(certname + ".pem"), file(certname + ".key"));
  }

  private String read(String name) {
    return TextFiles.read(directory.resolve(name));
  }

  private void write(String name, String text) {
    TextFiles.write(directory.resolve(name), text);
  }

  private void move(String name) {
    Unchecked.run(() ->
        Files.move(
            directory.resolve(name + ".new"),
            directory.resolve(name),
            StandardCopyOption.REPLACE_EXISTING));
  }
}
