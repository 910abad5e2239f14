package io.discovery.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclToken;
import java.util.List;
import org.junit.jupiter.api.Test;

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
}
