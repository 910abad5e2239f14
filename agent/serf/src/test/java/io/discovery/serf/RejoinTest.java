package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent that joins its cluster again. */
class RejoinTest {
  private static Pool.Options server(String id) {
    return new Pool.Options().tags(Tags.server("home", id, "1", 8300, 1, false));
  }

  private static List<String> events(Gossip member) {
    return member.events().recent().stream().map(UserEvent::id).toList();
  }

  /** Fires an event for the nodes that match, and waits until it has arrived. */
  private static String fire(Gossip from, Gossip to, String nodes) throws Exception {
    UserEvent event = UserEvent.of("deploy", new byte[0], nodes, "", "");
    Await.result(from.fire(event));
    Await.until("the event arrives", () -> events(to).contains(event.id()));
    return event.id();
  }

  @Test
  void onlyAfterAShortAbsenceItGetsTheEventsThatItHasMissed(@TempDir Path directory)
      throws Exception {
    try (Pool pool = new Pool(directory)) {
      Pool.Options joining = new Pool.Options().retryJoin(pool.address(1));
      Gossip server = pool.start(1, server("a"));
      Gossip other = pool.start(3);
      Await.result(other.join(pool.address(1)));
      for (String absence : List.of("new", "short", "long", "short")) {
        String missed = fire(server, other, "");
        // Each of these packets has the event, too, until its retransmissions are used up.
        for (int packet = 0; packet < 6; packet++) {
          fire(server, other, "m[13]");
          fire(other, server, "m[13]");
        }
        if (absence.equals("long")) {
          Files.setLastModifiedTime(
              directory.resolve("m2/serf/members.json"), FileTime.fromMillis(0));
        }
        Gossip client = pool.start(2, joining);
        Await.until("it has joined", () -> Pool.seenBy(client).containsKey("m1"));
        String next = fire(server, client, "");
        assertEquals(
            absence.equals("short") ? List.of(missed, next) : List.of(next),
            events(client),
            absence);
        Await.result(client.leave(true));
        client.close();
      }
    }
  }

  @Test
  void itJoinsAgainAlthoughOtherClientAgentsAreAlive(@TempDir Path directory) throws IOException {
    try (Pool pool = new Pool(directory)) {
      Gossip old = pool.start(1, server("old"));
      for (int number : List.of(3, 4)) {
        Gossip client =
            pool.start(number, new Pool.Options().retryJoin(pool.address(1), pool.address(2)));
        Await.until("it has joined", () -> Pool.seenBy(client).containsKey("m1"));
      }
      old.close();
      Gossip rebuilt = pool.start(2, server("new"));
      Await.until(
          "both are members", () -> Pool.seenBy(rebuilt).keySet().containsAll(List.of("m3", "m4")));
    }
  }
}
