package io.discovery.backend.access;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.os.UserDatabase.User;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which local users act for the machine. */
class LocalUsersTest {
  private static final User ROOT = new User(0, "root", Set.of(0));
  private static final User AGENT = new User(900, "discovery", Set.of(900));
  private static final User OF_ITS_GROUP = new User(1000, "ann", Set.of(1000, 900));
  private static final User NOBODY = new User(65534, "nobody", Set.of(65534));

  private static LocalUsers.Trusted trusted(boolean ownUserCounts, String... named) {
    return new LocalUsers.Trusted(Set.of(named), 900, 900, ownUserCounts);
  }

  @Test
  void rootAndTheAgentsUserAndGroupAreTrusted() {
    LocalUsers.Trusted usual = trusted(true);
    assertTrue(usual.includes(ROOT) && usual.includes(AGENT) && usual.includes(OF_ITS_GROUP));
    assertFalse(usual.includes(NOBODY));
  }

  @Test
  void onAServerWithAProtectedKeyTheAgentsUserIsTrustedOnlyIfItIsNamed() {
    LocalUsers.Trusted confined = trusted(false);
    assertFalse(confined.includes(AGENT) || confined.includes(AGENT.id()));
    assertTrue(confined.includes(ROOT) && confined.includes(OF_ITS_GROUP));
    assertTrue(trusted(false, "discovery").includes(AGENT));
    assertTrue(trusted(false, "900").includes(AGENT));
  }
}
