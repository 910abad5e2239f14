package io.discovery.datacenters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Caller;
import io.discovery.federation.Announcement;
import io.discovery.federation.DatacenterSettings;
import io.discovery.federation.Directory;
import io.discovery.rpc.DatacenterHandler;
import io.discovery.rpc.PeerIdentity;
import io.discovery.tls.TestAuthority;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is admitted as a server of Paris, by "Trust" of docs/operate/datacenters.md. */
class DatacenterPolicyTest {
  private static final String NAMED = "192.0.2.1";
  private static final String OTHER = "192.0.2.2";
  private static final String TRUSTED = "192.0.2.3";

  private final Path data;
  private Directory directory = Directory.of("home", List.of());
  @AutoClose private DatacenterPolicy policy;

  DatacenterPolicyTest(@TempDir Path data) {
    this.data = data;
    policy = policy(null, data);
  }

  private static DatacenterPolicy policy(@Nullable Tls tls, Path data) {
    return new DatacenterPolicy(
        new ServerDatacenters.Settings(
            "home", "", "", List.of(), tls, List.of("consul"), "consul", Duration.ZERO, data),
        address -> address.getHostAddress().equals(TRUSTED));
  }

  /** Gives this server a certificate, and these names for the servers of its own datacenter. */
  private Tls useTls(String... serverNames) throws IOException {
    TlsFiles files = new TestAuthority(data).issue("home1");
    Tls tls =
        Tls.read(
            "server",
            new TlsSettings(
                files, true, true, true, Set.of(serverNames), TlsSettings.PROTOCOLS, List.of()));
    policy = policy(tls, data);
    return tls;
  }

  private void use(Directory next) {
    directory = next;
    policy.update(next);
  }

  private void declare(boolean tls, String caFile, String... certnames) {
    use(
        directory.declare(
            List.of(
                new DatacenterSettings(
                    "paris",
                    List.of(NAMED + ":8300"),
                    true,
                    false,
                    tls,
                    caFile,
                    "",
                    Set.of(certnames)))));
  }

  private static DatacenterHandler.Peer peer(
      String datacenter,
      String address,
      Caller caller,
      String dialed,
      @Nullable Set<String> names) {
    return new DatacenterHandler.Peer(
        new PeerIdentity(new UUID(1, 1), null, datacenter, "p1", false, caller),
        InetAddress.ofLiteral(address),
        dialed,
        names);
  }

  private boolean admits(DatacenterHandler.Peer peer) {
    return policy.refusal(directory, peer) == null;
  }

  private boolean admits(String datacenter, String address) {
    return admits(peer(datacenter, address, new Caller.Host(address, false), "", null));
  }

  private boolean admitsCertificate(String certname, String address) {
    return admits(peer("paris", address, new Caller.Host(address, false), "", Set.of(certname)));
  }

  @Test
  void withoutCertificatesAnAddressMustBeNamedAnnouncedOrTrusted() {
    declare(true, "");
    assertTrue(admits("paris", NAMED));
    assertTrue(admits("paris", TRUSTED));
    assertFalse(admits("paris", OTHER));
    List<Announcement.Server> servers =
        List.of(new Announcement.Server("p2", OTHER + ":8300", true));
    use(directory.learn("paris", new Announcement("", servers, Map.of())));
    assertTrue(admits("paris", OTHER));
  }

  @Test
  void aServerOfOneDatacenterCannotSpeakForAnother() {
    declare(true, "");
    assertFalse(admits("rome", NAMED));
    assertFalse(admits(peer("rome", NAMED, new Caller.Host(NAMED, false), NAMED + ":8300", null)));
    assertTrue(admits(peer("paris", NAMED, new Caller.Host(NAMED, false), NAMED + ":8300", null)));
  }

  @Test
  void removingAnEntryEndsTheTrust() {
    declare(true, "");
    use(directory.declare(List.of()));
    assertFalse(admits("paris", NAMED));
  }

  @Test
  void anOrdinaryUserOfThisMachineIsNoServer_althoughItsAddressIsNamed() {
    use(directory.join(NAMED + ":8300"));
    assertFalse(admits(peer("paris", NAMED, new Caller.LocalUser("alice", false), "", null)));
    assertTrue(admits(peer("paris", NAMED, new Caller.LocalUser("root", true), "", null)));
  }

  @Test
  void aCertificateNeedsTheNameOfAListedHostOrConsulsNameForServers() throws IOException {
    var _ = useTls("home1");
    declare(true, "");
    assertTrue(admitsCertificate(NAMED, OTHER));
    assertTrue(admitsCertificate("server.paris.consul", OTHER));
    assertFalse(admitsCertificate("server.rome.consul", NAMED));
    assertFalse(admitsCertificate("web1", TRUSTED));
  }

  @Test
  void serverCertnamesReplaceTheDefaults() throws IOException {
    var _ = useTls();
    declare(true, "", "p1");
    assertTrue(admitsCertificate("p1", OTHER));
    assertFalse(admitsCertificate("server.paris.consul", NAMED));
  }

  @Test
  void whereAnyCertificateIsAServer_anyIsAdmittedFromANamedAddress() throws IOException {
    Tls own = useTls();
    declare(true, "");
    assertTrue(admitsCertificate("web1", NAMED));
    assertFalse(admitsCertificate("web1", OTHER));
    declare(true, own.settings().files().authorities());
    assertFalse(admitsCertificate("web1", NAMED), "that does not extend to a ca_file");
  }

  @Test
  void connectionsUseTlsUnlessTheEntrySaysOtherwise() throws IOException {
    Tls own = useTls();
    assertSame(own, policy.tls(directory, "paris"));
    declare(false, "");
    assertNull(policy.tls(directory, "paris"));
    assertSame(own, policy.tls(directory, "rome"));
  }

  @Test
  void anUnreadableAuthorityAllowsNoConnection_untilItCanBeRead() throws IOException {
    Path missing = data.resolve("paris.pem");
    declare(true, missing.toString());
    assertTrue(whyNoConnection().contains("this server has no certificate"));
    Tls own = useTls();
    use(directory);
    assertTrue(whyNoConnection().contains(missing.toString()));
    Files.copy(Path.of(own.settings().files().authorities()), missing);
    use(directory);
    Tls used = Objects.requireNonNull(policy.tls(directory, "paris"));
    assertEquals(missing.toString(), used.settings().files().authorities());
  }

  private String whyNoConnection() {
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> policy.tls(directory, "paris"))
            .getMessage());
  }

  @Test
  void theSixtyFifthDatacenterIsRefused() {
    for (int i = 0; i < 64; i++) {
      assertTrue(admits("dc" + i, TRUSTED));
      use(directory.learn("dc" + i, new Announcement("", List.of(), Map.of())));
    }
    assertFalse(admits("paris", TRUSTED));
    assertTrue(admits("dc0", TRUSTED));
  }
}
