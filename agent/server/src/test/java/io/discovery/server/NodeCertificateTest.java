package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Requirement;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.Operation;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeCoordinate;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.sessions.Session;
import io.discovery.client.RemoteCatalog;
import io.discovery.fixtures.Await;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.tls.TestAuthority;
import io.discovery.tls.Tls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the holder of a node's certificate achieves on the server port, over real TLS. */
@Timeout(180)
class NodeCertificateTest {
  private static final String OWN = "web.example.test";
  private static final String OTHER = "db.example.test";

  @TempDir Path root;

  private static Command register(String node) {
    return new Command.Register(
        Node.ofAgent(node, "", "192.0.2.1"), false, List.of(Service.of("s", "s", 80)), List.of());
  }

  private static Session session(String id) {
    return Samples.session(id, OTHER);
  }

  private static List<Command> forbidden() {
    Node other = Node.ofAgent(OTHER, "", "192.0.2.1");
    Check healthy = new Check("c", "c", CheckStatus.PASSING, "", "", "s", "s", List.of(), "", 0);
    byte[] value = {1};
    return List.of(
        register(OTHER),
        register("new.example.test"),
        new Command.Register(other, true, List.of(), List.of(healthy)),
        new Command.DeregisterNode(OTHER),
        new Command.DeregisterService(OTHER, "s"),
        new Command.DeregisterCheck(OTHER, "c"),
        new Command.UpdateCoordinate(
            OTHER, new NodeCoordinate(Collections.nCopies(8, 0.0), 0, 0, 0)),
        new Command.KvPut("a", value, 0, OptionalLong.empty()),
        new Command.KvDelete("a", OptionalLong.empty()),
        new Command.KvDeleteTree(""),
        new Command.KvAcquire("a", value, 0, "held"),
        new Command.KvRelease("a", value, 0, "held"),
        new Command.SessionCreate(session("new")),
        new Command.SessionDestroy("held"),
        new Command.SessionExpire("held", 0, 0),
        new Command.RestoreBegin("r"),
        new Command.RestorePart("r", 0, value),
        new Command.RestoreEnd("r", 0, ""),
        new QueryCommands.Delete("query"),
        new ExpectedCommands.Declare(OTHER, List.of(), false),
        new ExpectedCommands.Leave(OTHER),
        new ExpectedCommands.Retire(OTHER, ""),
        new ExpectedCommands.EndMaintenance(1),
        new ExpectedCommands.Expire(),
        new Command.Note(Command.Note.ELECTED, OWN, 0),
        new Command.GossipKeysSet(0, GossipKeys.NONE),
        new Command.OwnerSet(OWN, "", "web.example.test", true),
        new Command.AutopilotSet(AutopilotSettings.DEFAULT, OptionalLong.empty()),
        transaction(new Operation.Subject.OfNode(OWN), new Command.DeregisterNode(OTHER)),
        transaction(new Operation.Subject.Tree(""), register(OWN)),
        Command.initialManagement(UUID.randomUUID().toString(), "secret", 0),
        policies(List.of()));
  }

  private static Command transaction(Operation.Subject subject, Command change) {
    return new Command.Transaction(
        List.of(new Operation(subject, new Operation.Expected.Anything(), change)));
  }

  private static Command policies(List<AclPolicy> all) {
    return new Command.DeclarePolicies("server", all, List.of());
  }

  @Test
  void everyKindOfCommandIsTried() {
    for (Class<?> kind : Command.class.getPermittedSubclasses()) {
      // FeatureCommandsTest has those of the parts.
      assertTrue(
          kind == Command.OfPart.class || forbidden().stream().anyMatch(kind::isInstance),
          kind::toString);
    }
  }

  @Test
  void itWritesOnlyItsOwnNodeAndWhatAPolicyGrants() throws Exception {
    TestAuthority authority = new TestAuthority(Files.createDirectory(root.resolve("ca")));
    Tls ofServer = tls(authority, "a.example.test");
    try (Fleet fleet = new Fleet(root, 1, 1)) {
      fleet.certificates = _ -> ofServer;
      fleet.access =
          new AccessConfig(
              true,
              Set.of("a.example.test"),
              true,
              List.of(),
              Set.of(),
              Set.of(),
              Set.of(),
              AccessConfig.MAX_STALE,
              Fleet.ACCESS.acl(),
              null);
      ReplicatedCatalog catalog = fleet.start(0).catalog;
      fleet.await("the feature level", () -> catalog.published().snapshot().featureLevel() > 0);
      Object _ = Fleet.retry(() -> catalog.submit(register(OTHER)));
      Object _ = Fleet.retry(() -> catalog.submit(new Command.SessionCreate(session("held"))));
      // It claims the name of the other node.
      try (Client agent = new Client(fleet, OTHER, OWN, Duration.ofHours(1), tls(authority, OWN))) {
        RemoteCatalog client = agent.catalog;
        Object _ = Fleet.retry(() -> client.submit(register(OWN)));
        Snapshot before = catalog.published().snapshot();
        forbidden().forEach(each -> assertDenied(client, each));
        assertSame(before.registry(), catalog.published().snapshot().registry());

        grantAndRevoke(fleet, catalog, client);
      }
    }
  }

  private static void grantAndRevoke(Fleet fleet, ReplicatedCatalog server, RemoteCatalog client) {
    String key = "nodes/" + OWN + "/a";
    Command put = new Command.KvPut(key, new byte[0], 0, OptionalLong.empty());
    BooleanSupplier knows =
        () -> client.identities().self().withoutAcls().allows(Requirement.write(Resource.KEY, key));
    AclPolicy policy =
        AclPolicy.ofFile(
            "own",
            "",
            "",
            List.of(new AclRule(Resource.KEY, "nodes/${certname}/", true, Level.WRITE)),
            new CertificateSelector(List.of("web.*"), List.of(), List.of()),
            "own.json");
    Object _ = Await.result(server.submit(policies(List.of(policy))));
    Object _ = Fleet.retry(() -> client.submit(put));
    fleet.await("the agent knows its new permission", knows);
    Object _ = Await.result(server.submit(policies(List.of())));
    assertDenied(client, put);
    fleet.await("the agent knows that it has lost it", () -> !knows.getAsBoolean());
  }

  private static void assertDenied(RemoteCatalog client, Command command) {
    AssertionError failure =
        assertThrows(
            AssertionError.class,
            () -> Fleet.retry(() -> client.submit(command)),
            command::toString);
    assertTrue(failure.toString().contains(AccessControl.DENIED), command + ": " + failure);
  }

  private static Tls tls(TestAuthority authority, String name) {
    return ServerClusterTest.certified(authority.issue(name), Set.of("a.example.test"));
  }
}
