package io.discovery.acl;

import static io.discovery.acl.SampleState.MOVED;
import static io.discovery.acl.SampleState.NODE;
import static io.discovery.acl.SampleState.PUT;
import static io.discovery.acl.SampleState.STATE;
import static io.discovery.acl.SampleState.WEB;
import static io.discovery.acl.SampleState.check;
import static io.discovery.acl.SampleState.query;
import static io.discovery.acl.SampleState.register;
import static io.discovery.acl.SampleState.session;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.GossipKeys;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Subject;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.NodeCoordinate;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No command changes or reads an object without the permission for it. */
class CommandRequirementsTest {
  private static final Requirement WRITE_NODE = Requirement.write(Resource.NODE, "n");
  private static final Requirement WRITE_KEY = Requirement.write(Resource.KEY, "k");
  private static final Requirement WRITE_SESSION = Requirement.write(Resource.SESSION, "n");
  private static final Requirement OPERATOR = Requirement.write(Resource.OPERATOR, "");
  private static final Requirement ACL = Requirement.write(Resource.ACL, "");
  private static final Requirement WRITE_WEB = new Requirement.Instance("n", "web", false);
  private static final Requirement WRITE_DB = new Requirement.Instance("n", "db", false);
  private static final Requirement WEB_OR_NODE = new Requirement.Instance("n", "web", true);

  private static Arguments needs(Command command, Requirement... required) {
    return arguments(command, Set.of(required));
  }

  private static Requirement writeBelow(Resource resource, String prefix) {
    return new Requirement.Prefix(resource, prefix, Level.WRITE);
  }

  private static Command reading(Subject subject) {
    return new Command.Transaction(
        List.of(new Operation(subject, new Operation.Expected.Presence(), null)));
  }

  private static Command writingKey() {
    return new Command.Transaction(
        List.of(new Operation(new Subject.Key("k"), new Operation.Expected.Anything(), PUT)));
  }

  static Stream<Arguments> registry() {
    Service db = Service.of("db1", "db", 1);
    return Stream.of(
        needs(new Command.Register(NODE, false, List.of(), List.of()), WRITE_NODE),
        needs(new Command.Register(MOVED, false, List.of(WEB), List.of()), WRITE_NODE, WRITE_WEB),
        needs(new Command.Register(MOVED, true, List.of(WEB), List.of()), WRITE_WEB),
        needs(
            new Command.Register(NODE, false, List.of(db), List.of(check("new", "db1"))), WRITE_DB),
        needs(register(db), WRITE_DB),
        needs(register(check("new", "web1")), WRITE_WEB),
        needs(register(check("new", "")), WRITE_NODE),
        needs(new Command.DeregisterNode("n"), WRITE_NODE),
        needs(new Command.DeregisterService("n", "web1"), WEB_OR_NODE),
        needs(new Command.DeregisterService("n", "unknown"), WRITE_NODE),
        needs(new Command.DeregisterCheck("n", "http"), WEB_OR_NODE),
        needs(new Command.DeregisterCheck("n", "disk"), WRITE_NODE),
        needs(new Command.DeregisterCheck("n", "unknown"), WRITE_NODE),
        needs(
            new Command.UpdateCoordinate("n", new NodeCoordinate(List.of(), 0, 0, 0)), WRITE_NODE));
  }

  static Stream<Arguments> keysAndSessions() {
    return Stream.of(
        needs(PUT, WRITE_KEY),
        needs(new Command.KvDelete("k", OptionalLong.empty()), WRITE_KEY),
        needs(new Command.KvAcquire("k", new byte[0], 0, "s"), WRITE_KEY),
        needs(new Command.KvRelease("k", new byte[0], 0, "s"), WRITE_KEY),
        needs(new Command.KvDeleteTree("k"), writeBelow(Resource.KEY, "k")),
        needs(new Command.SessionCreate(session("new")), WRITE_SESSION),
        needs(new Command.SessionDestroy("s"), WRITE_SESSION),
        needs(new Command.SessionDestroy("unknown"), writeBelow(Resource.SESSION, "")));
  }

  static Stream<Arguments> administration() {
    return Stream.of(
        needs(new ExpectedCommands.Declare("n", List.of(), false), WRITE_NODE),
        needs(new ExpectedCommands.Leave("n"), WRITE_NODE),
        needs(new ExpectedCommands.Retire("n", ""), OPERATOR),
        needs(new ExpectedCommands.EndMaintenance(1), OPERATOR),
        needs(new ExpectedCommands.Expire(), OPERATOR),
        needs(new Command.AutopilotSet(AutopilotSettings.DEFAULT, OptionalLong.empty()), OPERATOR),
        needs(new Command.RestoreBegin("r"), ACL),
        needs(new Command.RestorePart("r", 0, new byte[0]), ACL),
        needs(new Command.RestoreEnd("r", 1, ""), ACL),
        needs(new Command.TokenDelete("t"), ACL));
  }

  static Stream<Arguments> transactions() {
    Requirement node = Requirement.read(Resource.NODE, "n");
    Requirement web = Requirement.read(Resource.SERVICE, "web");
    return Stream.of(
        needs(writingKey(), WRITE_KEY),
        needs(reading(new Subject.Key("k")), Requirement.read(Resource.KEY, "k")),
        needs(reading(new Subject.Tree("k")), new Requirement.Any(Resource.KEY, Level.READ)),
        needs(reading(new Subject.OfNode("n")), node),
        needs(reading(new Subject.OfService("n", "web1")), web),
        needs(reading(new Subject.OfCheck("n", "http")), web),
        needs(reading(new Subject.OfCheck("n", "disk")), node),
        needs(reading(new Subject.OfCheck("n", "unknown")), node));
  }

  @ParameterizedTest
  @MethodSource({"registry", "keysAndSessions", "administration", "transactions"})
  void aClientNeedsThePermissionsForWhatItsCommandTouches(
      Command command, Set<Requirement> required) {
    assertEquals(required, ofClient(command));
    assertFalse(CommandRequirements.isReservedForServers(command));
  }

  static Stream<Arguments> ofServers() {
    Requirement oldName = Requirement.write(Resource.QUERY, "old");
    Requirement newName = Requirement.write(Resource.QUERY, "new");
    return Stream.of(
        needs(new QueryCommands.Create(query("p", "new")), newName),
        needs(new QueryCommands.Create(query("p", "")), WRITE_SESSION),
        needs(new QueryCommands.Update(query("q", "new")), oldName, newName),
        needs(new QueryCommands.Delete("q"), oldName),
        needs(new QueryCommands.Delete("unknown"), writeBelow(Resource.QUERY, "")),
        needs(new Command.SessionExpire("s", 2, 0), WRITE_SESSION),
        needs(new Command.DeclarePolicies("s1", List.of(), List.of()), ACL),
        needs(
            new Command.GossipKeysSet(0, GossipKeys.NONE),
            Requirement.write(Resource.KEYRING, "")));
  }

  @ParameterizedTest
  @MethodSource("ofServers")
  void aCommandThatOnlyServersCreateStillNeedsPermissions(
      Command command, Set<Requirement> required) {
    assertTrue(CommandRequirements.isReservedForServers(command));
    assertEquals(required, ofClient(command));
  }

  @Test
  void reusingAnIdNeedsThePermissionForTheReplacedEntry() {
    assertEquals(Set.of(WRITE_DB, WRITE_WEB), ofClient(register(Service.of("web1", "db", 1))));
    assertEquals(Set.of(WRITE_NODE, WRITE_WEB), ofClient(register(check("disk", "web1"))));
    assertEquals(Set.of(WRITE_NODE, WRITE_WEB), ofClient(register(check("http", ""))));
  }

  @Test
  void thePermissionForAServiceCreatesNeitherANodeNorACheckOfTheNode() {
    Command keeping = new Command.Register(NODE, true, List.of(WEB), List.of());
    assertTrue(CommandRequirements.ofClient(keeping, Snapshot.EMPTY).contains(WRITE_NODE));
    Command withoutId =
        new Command.Register(
            NODE, true, List.of(Service.of("", "db", 1)), List.of(check("new", "")));
    assertEquals(Set.of(WRITE_DB, WRITE_NODE), ofClient(withoutId));
  }

  @ParameterizedTest
  @CsvSource({
    "NODE,n,true,false",
    "SERVICE,web,true,true",
    "NODE,other,false,false",
    "SERVICE,db,false,false"
  })
  void onlyAnAgentRegistersServicesWithThePermissionForItsNode(
      Resource resource, String name, boolean agent, boolean client) {
    RuleSet rules = new RuleSet(List.of(new AclRule(resource, name, false, Level.WRITE)), false);
    for (Command each : List.of(register(WEB), register(check("http", "web1")))) {
      assertEquals(agent, rules.allowsAll(CommandRequirements.ofAgent(each, STATE)));
      assertEquals(client, rules.allowsAll(CommandRequirements.ofClient(each, STATE)));
    }
  }

  @Test
  void theUnfilteredTransactionOfAnAgentNeedsToReadEverything() {
    assertEquals(
        Set.of(
            WRITE_KEY,
            Requirement.readAll(Resource.KEY),
            Requirement.readAll(Resource.NODE),
            Requirement.readAll(Resource.SERVICE)),
        Set.copyOf(CommandRequirements.ofAgent(writingKey(), STATE)));
  }

  private static Set<Requirement> ofClient(Command command) {
    return Set.copyOf(CommandRequirements.ofClient(command, STATE));
  }
}
