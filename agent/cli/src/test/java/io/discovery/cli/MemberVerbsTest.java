package io.discovery.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.FakeAgent;
import io.discovery.fixtures.Exchanges;
import io.discovery.gossip.keys.Key;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Commands for members and gossip keys, with recorded responses. */
class MemberVerbsTest extends FakeAgent {
  private static final String KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";

  private final Map<String, String> answers = new HashMap<>();
  private final List<String> asked = new ArrayList<>();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  MemberVerbsTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    byte[] sent = exchange.getRequestBody().readAllBytes();
    asked.add((request + " " + new String(sent, StandardCharsets.UTF_8)).strip());
    String answer = answers.get(request);
    Exchanges.respond(exchange, answer == null ? 500 : 200, (answer == null ? "no" : answer));
  }

  private int run(String verb, String... more) {
    List<String> args = new ArrayList<>(List.of(verb));
    args.add("-http-addr=" + address());
    args.addAll(List.of(more));
    return Verbs.run(
        new PrintWriter(out, true), new PrintWriter(err, true), args.toArray(String[]::new));
  }

  @Test
  void joinReportsTheAddressesThatFailed() {
    answers.put("PUT /v1/agent/join/10.0.0.1", "");
    answers.put("PUT /v1/agent/join/b%3A8301", "");
    assertEquals(0, run("join", "10.0.0.1", "b:8301", "c"));
    assertEquals("Successfully joined cluster by contacting 2 nodes.\n", out.toString());
    assertEquals("Error joining address 'c': Unexpected response code: 500 (no)\n", err.toString());
  }

  @Test
  void joinFailsIfNoAddressCouldBeJoined() {
    assertEquals(1, run("join", "c"));
    assertTrue(err.toString().endsWith("Failed to join any nodes.\n"), err.toString());
    assertEquals(2, run("join"));
  }

  @Test
  void aFailedMemberIsMarkedAsLeftOrPruned() {
    answers.put("PUT /v1/agent/force-leave/web1", "");
    answers.put("PUT /v1/agent/force-leave/web1?prune=1", "");
    assertEquals(0, run("force-leave", "web1"));
    assertEquals(0, run("force-leave", "-prune", "web1"));
    assertEquals(2, run("force-leave"));
  }

  @Test
  void keygenPrintsADifferentValidKeyEachTime() {
    PrintWriter errors = new PrintWriter(err, true);
    assertEquals(0, Verbs.run(new PrintWriter(out, true), errors, "keygen"));
    StringWriter again = new StringWriter();
    assertEquals(0, Verbs.run(new PrintWriter(again, true), errors, "keygen"));
    assertEquals(32, new Key(out.toString().strip()).bytes().length);
    assertNotEquals(out.toString(), again.toString());
  }

  @Test
  void keysAreListedInTheFormatOfConsul() {
    answers.put(
        "GET /v1/operator/keyring?relay-factor=0",
        "[{\"WAN\": false, \"Datacenter\": \"home\", \"Keys\": {\"%s\": 2}, \"NumNodes\": 3}]"
            .formatted(KEY));
    assertEquals(0, run("keyring", "-list"));
    assertEquals(
        "==> Gathering installed encryption keys...\n\nhome (LAN):\n  " + KEY + " [2/3]\n",
        out.toString());
  }

  @Test
  void keysAreInstalledUsedAndRemoved() {
    answers.put("POST /v1/operator/keyring?relay-factor=0", "");
    answers.put("PUT /v1/operator/keyring?relay-factor=2&force=1", "");
    answers.put("DELETE /v1/operator/keyring?relay-factor=0", "");
    assertEquals(0, run("keyring", "-install=" + KEY));
    assertEquals(0, run("keyring", "-use=" + KEY, "-force", "-relay-factor=2"));
    assertEquals(0, run("keyring", "-remove=" + KEY));
    assertTrue(asked.stream().allMatch(each -> each.endsWith("{\"Key\": \"" + KEY + "\"}")));
    assertEquals(1, run("keyring", "-install=short"));
    assertEquals(3, asked.size(), "an invalid key is not sent to the agent");
    assertEquals(2, run("keyring", "-list", "-remove=" + KEY));
  }

  @Test
  void anEventIsSentWithItsFilters() {
    answers.put("PUT /v1/event/fire/deploy?node=%5Eweb&service=&tag=", "{\"ID\": \"x-y\"}");
    assertEquals(0, run("event", "-name=deploy", "-node=^web", "v42"));
    assertEquals("Event ID: x-y\n", out.toString());
    assertTrue(asked.getFirst().endsWith(" v42"), asked.toString());
  }

  @Test
  void roundTripTimesAreEstimatedFromCoordinates() {
    String place =
        "{\"Node\": \"%s\", \"Coord\": {\"Vec\": [%s,0,0,0,0,0,0,0], \"Error\": 1,"
            + " \"Adjustment\": 0, \"Height\": 0.0005}}";
    answers.put(
        "GET /v1/coordinate/nodes",
        "[" + place.formatted("a", "0.003") + "," + place.formatted("b", "-0.001") + "]");
    answers.put("GET /v1/agent/self", "{\"Config\": {\"NodeName\": \"b\"}}");
    assertEquals(0, run("rtt", "a"));
    assertEquals("Estimated a <-> b rtt: 5.000 ms (using LAN coordinates)\n", out.toString());
    assertEquals(1, run("rtt", "a", "c"));
    assertEquals("Could not find a coordinate for node \"c\"\n", err.toString());
  }

  @Test
  void monitorFollowsTheLogUntilTheAgentEndsIt() {
    answers.put("GET /v1/agent/monitor?loglevel=debug", "one\ntwo\n");
    assertEquals(1, run("monitor", "-log-level=debug"));
    assertEquals("one\ntwo\n", out.toString());
  }
}
