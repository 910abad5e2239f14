package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** An unmodified Serf agent as a member of the cluster. */
class SerfTest {
  private static final String SERF = "127.0.0.9";
  private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);
  private static final String OTHER_KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @Test
  void aSerfAgentIsAMember() throws Exception {
    try (Servers servers = new Servers("serf", 2, 2)) {
      Agent one = servers.start();
      Agent two = servers.start();
      servers.all().forEach(Agent::ready);
      String slot = "127.0.0.1:" + servers.gossipPort();
      try (Serf serf = Serf.start("stranger", SERF, slot)) {
        bothSeeEachOther(serf, one, two);
        eventsAndQueriesAreExchanged(serf, two);
        assertTrue(one.dig().brief("stranger.node.home.consul", "A").isEmpty());
        assertFalse(one.http().text("/v1/catalog/nodes").contains("stranger"));
        serf.kill();
        awaitStatus(one, "stranger", "failed");
        awaitStatus(two, "stranger", "failed");
      }
      try (Serf serf = Serf.start("stranger", SERF, slot)) {
        bothSeeEachOther(serf, one, two);
        two.kill();
        Eventually.awaitEqual("failed", () -> serf.sees("server2"));
        two.start();
        Eventually.await("server2 is alive again", () -> serf.sees("server2"), "alive"::equals);
        serf.ask("leave").requireSuccess();
        awaitStatus(one, "stranger", "left");
      }
    }
  }

  private static void bothSeeEachOther(Serf serf, Agent one, Agent two) {
    for (Agent each : new Agent[] {one, two}) {
      awaitStatus(each, serf.name(), "alive");
    }
    Eventually.await("serf sees one", () -> serf.sees("server1"), "alive"::equals);
    Eventually.await("serf sees two", () -> serf.sees("server2"), "alive"::equals);
  }

  private static void eventsAndQueriesAreExchanged(Serf serf, Agent agent) throws IOException {
    serf.ask("event", "deploy", "v42").requireSuccess();
    Eventually.awaitTrue(
        "the event of serf",
        () -> agent.http().get("/v1/event/list?name=deploy").body().contains("\"djQy\""));
    agent.command("event", "-name=hello", "there").check();
    Eventually.awaitTrue(
        "the event of the agent", () -> serf.logged().contains("user-event: consul:event:hello"));
    // A member whose packet is late or lost has not answered this query, so it is repeated.
    Eventually.awaitText(
        "all answer",
        () -> serf.ask("query", "-timeout=3s", "anybody").requireSuccess().out(),
        "Total Acks: 3");
  }

  private static void awaitStatus(Agent at, String member, String status) {
    Eventually.awaitText(
        member + " is " + status,
        () -> at.command("members", "-status=" + status).run().out(),
        member + " ");
  }

  @Test
  void onlyMembersWithTheEncryptionKeyAreAccepted() {
    String encrypted = "\"encrypt\": \"" + KEY + "\"";
    try (Servers servers = new Servers("serf-encrypted", 2, 2, _ -> encrypted)) {
      Agent one = servers.start();
      Agent two = servers.start();
      servers.all().forEach(Agent::ready);
      String slot = "127.0.0.1:" + servers.gossipPort();
      try (Serf peer = Serf.start("friend", SERF, slot, "-encrypt=" + KEY);
          Serf stranger = Serf.start("stranger", SERF, slot, "-encrypt=" + OTHER_KEY);
          Serf _ = Serf.start("plain", SERF, slot)) {
        bothSeeEachOther(peer, one, two);
        Eventually.awaitTrue(
            "members with other keys are refused",
            () -> one.logged().contains("on both agents, or look in the sender"));
        assertLacks(one.command("members").text(), "stranger", "plain");
        // It repeats its join, which would succeed once its key is installed.
        stranger.kill();
        keysAreReplaced(one, peer);
      }
    }
  }

  private static void keysAreReplaced(Agent agent, Serf peer) {
    assertEquals(1, agent.command("keyring", "-use=" + OTHER_KEY).run().status(), "too early");
    String _ = keyring(agent, "-install=" + OTHER_KEY);
    String _ = keyring(agent, "-use=" + OTHER_KEY);
    String _ = keyring(agent, "-remove=" + KEY);
    String left = keyring(agent, "-list");
    assertTrue(left.contains(OTHER_KEY + " [3/3]") && !left.contains(KEY), left);
    assertContains(peer.ask("keys", "-list").requireSuccess().out(), OTHER_KEY);
  }

  /** Repeats the command until all members answer in time. */
  private static String keyring(Agent agent, String option) {
    return Eventually.await(
        "all do " + option, () -> agent.command("keyring", option).text(), _ -> true);
  }
}
