package io.discovery.acl;

import static io.discovery.acl.SampleState.MOVED;
import static io.discovery.acl.SampleState.PUT;
import static io.discovery.acl.SampleState.STATE;
import static io.discovery.acl.SampleState.WEB;
import static io.discovery.acl.SampleState.check;
import static io.discovery.acl.SampleState.query;
import static io.discovery.acl.SampleState.register;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.discovery.catalog.Command;
import io.discovery.catalog.QueryCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AuditedChangeTest {
  @Test
  void anAclChangeNamesItsEntryAndThatEntrysLastIndex() {
    assertAudited(
        "token " + AclToken.ANONYMOUS_ID, 1, new Command.TokenDelete(AclToken.ANONYMOUS_ID));
    assertAudited(
        "policy " + AclPolicy.MANAGEMENT_ID, 1, new Command.PolicyDelete(AclPolicy.MANAGEMENT_ID));
    assertAudited("token new", 0, Command.initialManagement("new", "secret", 0));
    assertAudited("role unknown", 0, new Command.RoleDelete("unknown"));
    assertAudited("policy files of s1", 0, new Command.DeclarePolicies("s1", List.of(), List.of()));
  }

  private static void assertAudited(String object, long oldIndex, Command command) {
    assertEquals(
        List.of(new AuditedChange("acl.write", object, oldIndex)),
        AuditedChange.of(command, Snapshot.EMPTY));
  }

  static Stream<Arguments> changes() {
    return Stream.of(
        arguments(new Command.Register(MOVED, false, List.of(), List.of()), "node.write", "n", 2),
        arguments(register(Service.of("web1", "web", 81)), "service.write", "n/web1", 2),
        arguments(register(Service.of("db1", "db", 1)), "service.write", "n/db1", 0),
        arguments(register(check("new", "")), "check.write", "n/new", 0),
        arguments(register(check("disk", "web1")), "check.write", "n/disk", 2),
        arguments(
            register(check("disk", "").withResult(CheckStatus.CRITICAL, "")),
            "check.write",
            "n/disk",
            2),
        arguments(PUT, "key.write", "k", 4),
        arguments(new QueryCommands.Update(query("q", "new")), "query.write", "new", 5),
        arguments(new QueryCommands.Delete("q"), "query.delete", "old", 5),
        arguments(new QueryCommands.Create(query("secret", "")), "query.write", "", 0));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aChangeNamesItsObjectAndTheOldIndex(
      Command command, String action, String object, long oldIndex) {
    assertEquals(
        List.of(new AuditedChange(action, object, oldIndex)), AuditedChange.of(command, STATE));
  }

  static Stream<Command> routine() {
    return Stream.of(
        register(WEB),
        new Command.Register(MOVED, true, List.of(), List.of()),
        register(check("http", "web1").withResult(CheckStatus.PASSING, "new output")),
        new Command.RestoreBegin("r"),
        new Command.RestorePart("r", 0, new byte[0]),
        new Command.SessionExpire("s", 2, 0));
  }

  @ParameterizedTest
  @MethodSource("routine")
  void repetitionsAndTheServersOwnWritesAreLeftOut(Command command) {
    assertEquals(List.of(), AuditedChange.of(command, STATE));
  }
}
