package io.discovery.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerSelectionTest {
  private static final List<String> THREE = List.of("a:1", "b:1", "c:1");
  private static final long NOW = -5;

  private static ServerSelection select(List<String> members, long seed) {
    ServerSelection selection = new ServerSelection(seed, NOW);
    selection.setServers(members, List.of());
    return selection;
  }

  @Test
  void agentsAreSpreadOverTheServers() {
    Map<String, Integer> asked = new HashMap<>();
    for (int agent = 0; agent < 3_000; agent++) {
      asked.merge(select(THREE, agent).order().getFirst(), 1, Integer::sum);
    }
    assertTrue(asked.values().stream().allMatch(each -> each > 900), asked::toString);
  }

  @Test
  void aServerThatAnswersIsKept() {
    ServerSelection selection = select(THREE, 1);
    selection.timePassed(NOW);
    String first = selection.order().getFirst();
    selection.setServers(THREE, List.of("named:1"));
    selection.setServers(List.of("d:1", "c:1", "b:1", "a:1"), List.of("named:1"));
    selection.timePassed(NOW + ServerSelection.MIN_USE_NANOS - 1);
    assertEquals(first, selection.order().getFirst());
  }

  @Test
  void aFailedServerIsTriedLast() {
    ServerSelection selection = select(THREE, 1);
    String first = selection.order().getFirst();
    selection.failed(first);
    assertEquals(first, selection.order().getLast());
    assertNotEquals(first, selection.order().getFirst());
  }

  @Test
  void serversKnownByNameAreTriedAfterAllMembers() {
    ServerSelection selection = new ServerSelection(1, NOW);
    selection.setServers(List.of(), List.of("server.lan:1"));
    assertEquals(List.of("server.lan:1"), selection.order());
    selection.setServers(THREE, List.of("server.lan:1", "a:1"));
    assertEquals(4, selection.order().size());
    assertEquals("server.lan:1", selection.order().getLast());
  }

  @Test
  void aReturnedServerRegainsItsShareOfAgents() {
    int back = 0;
    for (int agent = 0; agent < 300; agent++) {
      ServerSelection selection = select(THREE, agent);
      selection.timePassed(NOW);
      selection.failed("a:1");
      selection.timePassed(NOW + 2 * ServerSelection.MIN_USE_NANOS);
      back += selection.order().getFirst().equals("a:1") ? 1 : 0;
    }
    assertTrue(back > 70 && back < 130, back + " of 300");
  }

  @Test
  void aRemovedServerIsNotTried() {
    ServerSelection selection = select(THREE, 1);
    selection.setServers(List.of("b:1", "c:1"), List.of());
    assertEquals(Set.of("b:1", "c:1"), Set.copyOf(selection.order()));
    selection.failed("a:1");
    assertEquals(2, selection.order().size());
  }
}
