package io.discovery.dist;

import static io.discovery.fixtures.Texts.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that copies Puppet's certificate and key for the agent. */
class PuppetCertificatesTest {
  private static final Path SCRIPT = Path.of("src/main/deb/puppet-certificates").toAbsolutePath();
  private static final List<String> COPIES = List.of("ca.pem", "cert.pem", "crl.pem", "key.pem");

  @TempDir private Path dir;
  private Path ssl;
  private Path out;
  private Map<String, String> environment;

  @BeforeEach
  void directories() throws IOException, InterruptedException {
    ssl = dir.resolve("ssl");
    Files.createDirectories(ssl.resolve("private_keys"));
    Files.createDirectories(ssl.resolve("certs"));
    Files.writeString(ssl.resolve("certs/ca.pem"), "authority");
    Files.writeString(ssl.resolve("crl.pem"), "lists");
    out = dir.resolve("tls");
    environment =
        Map.of(
            "DISCOVERY_PUPPET_SSL", dir.resolve("missing") + " " + ssl,
            "DISCOVERY_TLS", out.toString(),
            "STATE_DIRECTORY", dir.resolve("state") + ":" + dir.resolve("snapshots"),
            "DISCOVERY_AGENT_DATA", dir.resolve("data").toString(),
            "DISCOVERY_GROUP", Command.run("id", "-gn").text().strip());
  }

  private void pair(String certname) throws IOException {
    Files.writeString(ssl.resolve("private_keys/" + certname + ".pem"), "key of " + certname);
    Files.writeString(ssl.resolve("certs/" + certname + ".pem"), "certificate of " + certname);
  }

  private void createOutput() throws IOException {
    Files.createDirectory(
        out, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
  }

  private String runScript() throws IOException, InterruptedException {
    return Command.run(environment, List.of(SCRIPT.toString())).out();
  }

  @Test
  void nothingIsCopiedWithoutTheOutputDirectory() throws Exception {
    pair("a.test");
    assertEquals("", runScript());
    assertFalse(Files.exists(out));
  }

  @Test
  void copiesAreReadableByTheGroupAndFollowChanges() throws Exception {
    createOutput();
    pair("a.test");
    assertEquals("", runScript());
    for (String each : COPIES) {
      assertEquals(
          "rw-r-----",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve(each))));
    }
    Files.writeString(ssl.resolve("certs/a.test.pem"), "renewed");
    Files.delete(ssl.resolve("crl.pem"));
    assertEquals("", runScript());
    assertEquals("renewed", Files.readString(out.resolve("cert.pem")));
    assertEquals("lists", Files.readString(out.resolve("crl.pem")));
  }

  @Test
  void theFilesOfAnOperatorAreNotReplaced() throws Exception {
    createOutput();
    pair("a.test");
    for (String each : COPIES) {
      Path own = Files.writeString(out.resolve(each), "own");
      assertTrue(runScript().contains(own + " is no copy"));
      assertEquals("own", Files.readString(own));
      Files.delete(own);
    }
    Files.createFile(out.resolve("no-copies"));
    assertEquals("", runScript());
    assertFalse(Files.exists(out.resolve("key.pem")));
  }

  @Test
  void theCopiesOfAnEarlierVersionAreRenewed() throws Exception {
    createOutput();
    pair("a.test");
    Files.writeString(out.resolve("key.pem"), "key of a.test");
    Files.writeString(out.resolve("crl.pem"), "older lists");
    assertEquals("", runScript());
    assertEquals("lists", Files.readString(out.resolve("crl.pem")));
  }

  @Test
  void aNewKeyIsCopiedOnlyWithItsCertificate() throws Exception {
    createOutput();
    pair("a.test");
    runScript();
    Files.writeString(ssl.resolve("private_keys/a.test.pem"), "new key");
    Files.delete(ssl.resolve("certs/a.test.pem"));
    runScript();
    assertEquals("key of a.test", Files.readString(out.resolve("key.pem")));
  }

  @Test
  void theConfiguredCertificateIsCopiedIfThereAreSeveral() throws Exception {
    createOutput();
    pair("before.test");
    pair("now.test");
    Files.writeString(out.resolve("certname"), "now.test\n");
    assertEquals("", runScript());
    assertEquals("key of now.test", Files.readString(out.resolve("key.pem")));
  }

  @Test
  void ofTwoDirectoriesTheOneThatPuppetWroteLastIsUsed() throws Exception {
    createOutput();
    pair("a.test");
    Path stale = dir.resolve("missing");
    for (String file : List.of("private_keys/a.test.pem", "certs/a.test.pem", "crl.pem")) {
      Files.createDirectories(stale.resolve(file).getParent());
      Files.setLastModifiedTime(
          Files.writeString(stale.resolve(file), "stale"), FileTime.fromMillis(0));
    }
    assertEquals("", runScript());
    assertEquals("key of a.test", Files.readString(out.resolve("key.pem")));
    assertEquals("lists", Files.readString(out.resolve("crl.pem")));
  }

  private String keyMode() throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve("key.pem")));
  }

  @Test
  void aProtectedKeyIsRenewedOnlyForWhoOpenedItSince() throws Exception {
    createOutput();
    pair("a.test");
    runScript();
    try (InputStream before = Files.newInputStream(out.resolve("key.pem"))) {
      Files.createFile(out.resolve("protect-key"));
      assertEquals("", runScript());
      try (InputStream since = Files.newInputStream(out.resolve("key.pem"))) {
        Files.writeString(ssl.resolve("private_keys/a.test.pem"), "new key");
        assertEquals("", runScript());
        assertEquals("rw-------", keyMode());
        assertEquals("new key", new String(since.readAllBytes(), UTF_8));
        assertEquals("key of a.test", new String(before.readAllBytes(), UTF_8));
      }
    }
    Files.delete(out.resolve("protect-key"));
    assertEquals("", runScript());
    assertEquals("rw-r-----", keyMode());
  }

  /** The agent's unit cannot start without the file. */
  @Test
  void aProtectedKeyHasAFileBeforeThereIsACertificate() throws Exception {
    createOutput();
    Files.createFile(out.resolve("protect-key"));
    Files.writeString(out.resolve("certname"), "a.test\n");
    assertTrue(runScript().contains("no certificate of this machine"));
    assertEquals("rw-------", keyMode());
  }

  private String start() throws IOException, InterruptedException {
    return Command.run(environment, List.of(SCRIPT.toString(), "--start")).out();
  }

  /** A machine that has run with the class's defaults, and has stored these files. */
  private void original(String... stored) throws IOException, InterruptedException {
    createOutput();
    pair("a.test");
    Files.createFile(out.resolve("protect-key"));
    Files.writeString(out.resolve("certname"), "a.test\n");
    assertEquals("", start());
    for (String file : stored) {
      Files.createDirectories(dir.resolve(file).getParent());
      Files.createFile(dir.resolve(file));
    }
  }

  private void deletePair() throws IOException {
    Files.delete(ssl.resolve("private_keys/a.test.pem"));
    Files.delete(ssl.resolve("certs/a.test.pem"));
  }

  private void rename() throws IOException {
    pair("clone.test");
    Files.writeString(out.resolve("certname"), "clone.test\n");
  }

  @Test
  void theCopiesOfARemovedCertificateLastUntilTheNextStart() throws Exception {
    original();
    deletePair();
    runScript();
    assertEquals("key of a.test", Files.readString(out.resolve("key.pem")));

    Files.writeString(ssl.resolve("private_keys/a.test.pem"), "key of a new request");
    assertContains(start(), "copies deleted");
    assertEquals("", Files.readString(out.resolve("key.pem")));
    assertFalse(Files.exists(out.resolve("cert.pem")));
  }

  @Test
  void aStartDuringARenewalKeepsTheCopies() throws Exception {
    original();
    Files.delete(ssl.resolve("certs/a.test.pem"));
    start();
    assertEquals("key of a.test", Files.readString(out.resolve("key.pem")));
    assertEquals("certificate of a.test", Files.readString(out.resolve("cert.pem")));
  }

  @Test
  void aStartKeepsTheFilesOfAnOperator() throws Exception {
    createOutput();
    Path own = Files.writeString(out.resolve("key.pem"), "own");
    start();
    assertEquals("own", Files.readString(own));
  }

  @Test
  void aNewCertificateWithTheSameNameKeepsTheNode() throws Exception {
    original("data/node-id");
    deletePair();
    start();
    pair("a.test");
    assertEquals("", start());
    assertTrue(Files.exists(dir.resolve("data/node-id")));
    assertEquals("key of a.test", Files.readString(out.resolve("key.pem")));
  }

  @Test
  void aClientAgentWithAnotherCertnameStartsAsANewMachine() throws Exception {
    List<String> gone =
        List.of(
            "data/node-id",
            "data/serf/local.keyring",
            "data/rolling.json",
            "data/server-certnames",
            "state/last-good-configuration.jsonl");
    original(gone.toArray(String[]::new));
    Path audit = Files.createFile(dir.resolve("data/audit.log"));
    // As in an image of 0.6.0.
    Files.delete(out.resolve(".identity"));
    deletePair();
    start();
    rename();
    runScript();
    assertTrue(Files.exists(dir.resolve("data/node-id")), "an agent may be running");

    assertContains(start(), "starts as a new machine certname=clone.test former=a.test");
    gone.forEach(file -> assertFalse(Files.exists(dir.resolve(file)), file));
    assertTrue(Files.exists(audit));

    Path id = Files.createFile(dir.resolve("data/node-id"));
    assertEquals("", start());
    assertTrue(Files.exists(id));
  }

  @Test
  void aServerWithAnotherCertnameKeepsItsData() throws Exception {
    original("data/raft/log", "data/serf/local.keyring");
    rename();
    assertEquals("", start());
    assertTrue(Files.exists(dir.resolve("data/raft/log")));
    assertTrue(Files.exists(dir.resolve("data/serf/local.keyring")));
  }

  @Test
  void symbolicLinksAreNotFollowed() throws Exception {
    createOutput();
    pair("a.test");
    Path secret = Files.writeString(dir.resolve("secret"), "secret of another user");
    Files.delete(ssl.resolve("private_keys/a.test.pem"));
    Files.createSymbolicLink(ssl.resolve("private_keys/a.test.pem"), secret);
    runScript();
    assertFalse(Files.exists(out.resolve("key.pem")));
  }

  @Test
  void anOutputDirectoryThatOthersCanWriteIsRefused() throws Exception {
    createOutput();
    pair("a.test");
    Files.setPosixFilePermissions(out, PosixFilePermissions.fromString("rwxrwx---"));
    assertContains(runScript(), "users other than root can write to it");
    assertFalse(Files.exists(out.resolve("key.pem")));
  }
}
