package io.discovery.catalog.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.History;
import io.discovery.catalog.acl.NodeOwners;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnerChangeTest {
  private static final Command SERVER = new Command.OwnerSet("a", "", "a.lan", true);
  private static final Command CLIENT = new Command.OwnerSet("web", "", "i-1", false);

  private final History history = new History();

  @Test
  void ofTwoClaimsTheFirstWins() {
    history.apply(CLIENT);
    assertEquals(
        Command.Result.CONFLICT,
        history.apply(new Command.OwnerSet("WEB", "", "i-2", false)).result());
    assertEquals("i-1", history.now().owners().certnameOf("web"));
  }

  @Test
  void commandsAndOwnersAreStored() {
    for (Command each : List.of(SERVER, CLIENT, new Command.OwnerSet("web", "i-1", "i-2", false))) {
      assertEquals(each, History.readBack(each));
      history.apply(each);
      assertEquals(history.now(), History.readBack(history.now()));
    }
  }

  @Test
  void aRestoreKeepsThePresentOwners() {
    history.apply(CLIENT);
    var restore = RestoreSource.commands(history.now(), 50);
    history.apply(SERVER);
    NodeOwners present = history.now().owners();
    restore.forEach(history::apply);
    assertEquals(present, history.now().owners());
  }

  @Test
  void leavingFreesTheNameOfAClientAgentButAServerMayReturn() {
    List.of(SERVER, CLIENT, new ExpectedCommands.Leave("a"), new ExpectedCommands.Leave("web"))
        .forEach(history::apply);
    assertNull(history.now().owners().certnameOf("web"));
    assertTrue(history.now().owners().isServer("a.lan"));
    history.apply(new ExpectedCommands.Retire("a", "root"));
    assertEquals(NodeOwners.EMPTY, history.now().owners());
  }
}
