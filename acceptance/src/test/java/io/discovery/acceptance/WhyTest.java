package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Explains why services are in DNS or not, for every possible cause, in one small cluster. Each
 * explanation must name the cause and agree with dig. All agents have their API on the loopback
 * alone, so they reach each other only through the servers. The last tests break the cluster.
 */
class WhyTest extends Scenario {
  /** Nothing listens at this port; only the search for free ports opens it for a moment. */
  private static final int CLOSED = Ports.free();

  private static final int SERVER = Ports.free();
  private static final int GOSSIP = Ports.free();

  /** The definitions of the first server by file name. */
  private static final Map<String, String> FILES =
      Map.ofEntries(
          Map.entry("well.json", service("\"name\": \"well\", \"port\": 80, \"tags\": [\"blue\"]")),
          Map.entry("bad.json", service("\"name\": \"bad\",\n  \"port\": \"eighty\"")),
          Map.entry(
              "deaf.json",
              service(
                  "\"name\": \"deaf\", \"port\": 80, \"check\":\n    {\"tcp\": \"127.0.0.1:"
                      + CLOSED
                      + "\", \"interval\": \"1s\"}")),
          Map.entry("ill.json", service(script("ill", "echo out of paper; exit 2"))),
          Map.entry("warm.json", service(script("warm", "echo load 7; exit 1"))),
          Map.entry(
              "silent.json",
              service(
                  "\"name\": \"silent\", \"port\": 1, \"check\":"
                      + " {\"ttl\": \"1s\", \"status\": \"passing\"}")),
          Map.entry("new.json", service("\"name\": \"new\", \"announce\": \"after_run\"")),
          Map.entry("one.json", service("\"name\": \"twice\", \"port\": 1")),
          Map.entry("other.json", service("\"name\": \"twice\", \"port\": 2")),
          Map.entry("gone.json", service("\"name\": \"gone\", \"port\": 1")),
          Map.entry("out.json", service("\"name\": \"out\", \"port\": 1")),
          Map.entry("drained.json", service("\"name\": \"drained\", \"port\": 1")),
          Map.entry("tugged.json", service("\"name\": \"tugged\", \"port\": 1")),
          Map.entry("pool.json", pool()));

  private Agent first;
  private Agent second;
  private Agent client;

  private static String service(String members) {
    return "{\"service\": {" + members + "}}";
  }

  private static String script(String name, String program) {
    return "\"name\": \"%s\", \"port\": 1, \"check\": {\"args\": [\"/bin/sh\", \"-c\", \"%s\"], "
            .formatted(name, program)
        + "\"interval\": \"1s\"}";
  }

  private static String pool() {
    String unhealthy =
        "{\"id\": \"pool%1$d\", \"name\": \"pool\", \"port\": %1$d, \"protect_threshold\": 60, "
            + "\"check\": {\"ttl\": \"1h\"}}";
    return "{\"services\": [{\"name\": \"pool\", \"port\": 3}, "
        + unhealthy.formatted(1)
        + ", "
        + unhealthy.formatted(2)
        + "]}";
  }

  @BeforeAll
  void start() throws IOException {
    Path directory = Distribution.directory("why");
    first = closeAtEnd(agent(directory, "server1", 1, true));
    second = closeAtEnd(agent(directory, "server2", 2, true));
    client = closeAtEnd(agent(directory, "client", 3, false));
    Eventually.awaitText("a leader", () -> first.http().get("/v1/status/leader").body(), ":");
    FILES.forEach(first::drop);
    client.drop("far.json", service("\"name\": \"far\", \"prot\": 80"));
    client.drop("near.json", service("\"name\": \"near\", \"port\": 80"));
    client.drop("sick.json", service(script("sick", "echo fever; exit 2")));
    Eventually.await("the client's service", () -> dig("near"), found -> !found.isEmpty());
  }

  /** Starts an agent with its own address for other agents, as on separate machines. */
  private static Agent agent(Path directory, String name, int slot, boolean server) {
    String keys =
        """
        "server": %b, %s "retry_join": ["127.0.0.1", "127.0.0.2"], "bind_addr": "127.0.0.%d",
        "node_name": "%s", "datacenter": "home", "settle_run": "5m"
        """
            .formatted(server, server ? "\"bootstrap_expect\": 2," : "", slot, name);
    return Agent.withKeys(directory.resolve(name), SERVER, GOSSIP, keys);
  }

  /** Returns the ports in the first server's DNS answer. */
  private List<String> dig(String name) {
    String whole = name.contains(".") ? name : name + ".service.consul";
    return first.dig().brief(whole, "SRV").stream().map(line -> line.split(" ", 4)[2]).toList();
  }

  private static Json step(Json of, String link) {
    return of.get("Steps").where("Link", link);
  }

  /**
   * Polls until the explanation is as expected and agrees with dig.
   *
   * @param link of the step that explains the cause
   */
  private Json explained(String name, String link, String text, String remedy) {
    return Eventually.await(
        name + ": " + text + "; " + remedy,
        () -> {
          Json explanation = first.http().json("/v1/agent/why/" + name + "?secrets");
          if (dig(name).isEmpty() == isAnswered(explanation)) {
            // One of the two answers is from before the change.
            throw new IllegalStateException("dig has another result: " + explanation);
          }
          return explanation;
        },
        explanation ->
            explanation.get("Instances").elements().stream()
                .map(instance -> step(instance, link))
                .anyMatch(step ->
                    step.get("Text").text().contains(text)
                        && step.get("Mend").text().contains(remedy)));
  }

  private static boolean isAnswered(Json explanation) {
    return Boolean.TRUE.equals(explanation.get("Answered").value());
  }

  @ParameterizedTest
  @Order(1)
  @CsvSource(
      delimiter = '|',
      value = {
        "well | registration | it is in the catalog | '' | true",
        "bad | definition | bad.json:2:11: service.port: | write a whole number | false",
        "deaf | check | connect: connection refused | deaf.json:2; the service itself is declared"
            + " with port 80 | false",
        "ill | check | is critical for | run the check's command yourself, on server1:"
            + " /bin/sh -c | false",
        "warm | check | is warning for | /bin/sh | true",
        "silent | check | TTL expired | PUT /v1/agent/check/pass/service:silent | false",
        "new | announcement | waiting for the end of a Puppet run | at_once | false",
        "twice | definition | the service id is already used by | give it another id | true",
        "pool | threshold | 1 of 3 instances are healthy, and the threshold is 60% |"
            + " protect_threshold | true",
        "blue.well.service.consul | tag | it has the tag \"blue\" | '' | true",
        "red.well.service.consul | tag | it does not have the tag \"red\"; its tags: blue | ask |"
            + " false"
      })
  void theCauseIsReportedWithItsRemedy(
      String name, String link, String text, String remedy, boolean answered) {
    assertEquals(answered, isAnswered(explained(name, link, text, remedy)));
  }

  @Test
  @Order(2)
  void dnsReturnsAllInstancesWhenTooFewAreHealthy() throws IOException {
    assertEquals(List.of("1", "2", "3"), dig("pool").stream().sorted().toList());
    String marked = first.http().text("/v1/health/service/pool?passing");
    assertEquals(2, marked.split("\"Protected\":true", -1).length - 1, marked);
    first.http().put("/v1/agent/check/pass/service:pool1", "").requireSuccess();
    Eventually.awaitTrue("enough instances are healthy", () -> dig("pool").size() == 2);
  }

  @ParameterizedTest
  @Order(2)
  @CsvSource(
      delimiter = '|',
      value = {
        "wlel | no node has registered a service \"wlel\" | did you mean well?",
        "well.service.work.consul | not for \"work\" | ask an agent of that datacenter"
      })
  void aWrongNameIsReportedWithASuggestion(String name, String text, String remedy)
      throws IOException {
    Json explanation = first.http().json("/v1/agent/why/" + name);
    Json step = step(explanation, "question");
    assertTrue(step.get("Text").text().contains(text), explanation::toString);
    assertTrue(step.get("Mend").text().contains(remedy), explanation::toString);
    assertEquals(List.of(), dig(name));
  }

  @Test
  @Order(2)
  void maintenanceAndDrainAreExplainedUntilTheyEnd() throws IOException {
    first
        .command("maint", "-enable", "-service=out", "-reason=new disk", "-author=al", "-for=30m")
        .check();
    explained("out", "intervention", "it is under maintenance by al until 2", "-service out");
    awaitOutput(first, "serves   out: maintenance, NOT in DNS", "why", "server1");
    awaitOutput(first, "it is under maintenance by al", "why", "-node=server1");
    awaitOutput(first, "  Puppet   unknown", "timeline", "server1");
    first.command("drain", "drained", "-for=30m", "-author=al").check();
    explained("drained", "intervention", "it is drained by al until 2", "discovery drain -disable");
    first.http().put("/v1/agent/service/maintenance/out?enable=false", "").requireSuccess();
    Eventually.awaitTrue("the service is in DNS again", () -> dig("out").equals(List.of("1")));
  }

  @Test
  @Order(2)
  void aServiceDeregisteredOverTheApiIsMissingUntilAReload() throws IOException {
    first.http().put("/v1/agent/service/deregister/gone", "").requireSuccess();
    explained("gone", "definition", "it was deregistered over the API", "discovery reload");
    // Other files of this agent are refused.
    assertEquals(500, first.http().put("/v1/agent/reload", "").status());
    Eventually.awaitTrue("the service is in DNS again", () -> dig("gone").equals(List.of("1")));
  }

  @Test
  @Order(2)
  void repeatedRemovalByAnotherWriterIsReported() {
    Eventually.awaitTrue(
        "the repeated removal is reported",
        () -> {
          first
              .http()
              .put("/v1/catalog/deregister", "{\"Node\": \"server1\", \"ServiceID\": \"tugged\"}")
              .requireSuccess();
          Json explanation = first.http().json("/v1/agent/why/tugged");
          return step(explanation.get("Instances").get(0), "registration")
              .get("Text")
              .text()
              .contains("another writer keeps removing or changing it");
        });
  }

  /** Polls until the output contains the text: the queried agent may still be starting. */
  private static void awaitOutput(Agent at, String text, String... words) {
    Eventually.await(
        String.join(" ", words) + " prints " + text,
        () -> at.command(words).run(),
        answer -> answer.out().contains(text));
  }

  /** The client agent is connected to one of the servers, and both servers reach it. */
  @Test
  @Order(2)
  void everyAgentExplainsServicesOfOtherNodes() {
    for (Agent server : List.of(first, second)) {
      awaitOutput(server, "far.json:1:", "why", "far", "--node", "client");
      awaitOutput(server, "run /bin/sh yourself (the check is declared in ", "why", "sick");
      awaitOutput(server, "sick.json:1 declares it", "why", "sick");
      awaitOutput(server, "critical  fever", "history", "service:sick", "-node=client");
    }
    awaitOutput(client, "bad.json:2:11:", "why", "bad", "-node=server1");
    awaitOutput(second, "bad.json:2:11:", "why", "bad", "-node=server1");
    awaitOutput(client, "critical  out of paper", "history", "service:ill", "-node=server1");
  }

  /** The agent of the instance adds its details by the rules of the query. */
  @Test
  @Order(2)
  void aPreparedQueryIsExplainedOnEveryAgent() throws IOException {
    for (String query :
        List.of(
            "{'Name': 'strict', 'Service': {'Service': 'warm', 'OnlyPassing': true}}",
            "{'Name': 'lax', 'Service': {'Service': 'sick', 'IgnoreCheckIDs':"
                + " ['service:sick']}}")) {
      first.http().send("POST", "/v1/query", query.replace('\'', '"')).requireSuccess();
    }
    explained("strict.query.consul", "check", "is warning for", "only_passing of the query");
    explained("lax.query.consul", "check", "the query ignores it", "");
    awaitOutput(client, "warm.json:1 declares it", "why", "strict.query.consul");
    awaitOutput(
        client,
        "query lax is answered: 1 of 1 instances.\n"
            + "  query    the query \"lax\" selects the service \"sick\"",
        "why",
        "lax.query.consul");
    awaitOutput(client, "no prepared query has the name or ID \"lux\"", "why", "lux.query.consul");
  }

  @Test
  @Order(3)
  void aSuspendedAgentIsReportedAfterATimeout() {
    client.signal("STOP");
    try {
      awaitOutput(
          first,
          "the agent of client did not answer (timeout after 1s)",
          "why",
          "far",
          "-node=client");
    } finally {
      client.signal("CONT");
    }
    awaitOutput(first, "far.json:1:", "why", "far", "-node=client");
  }

  @Test
  @Order(4)
  void servicesOfAFailedNodeAreExplainedByTheFailure() {
    client.kill();
    explained(
        "near", "node", "client is down: its agent cannot be reached", "force-leave -prune client");
    awaitOutput(
        first,
        "the agent of client did not answer (no server has a connection to that agent",
        "why",
        "far",
        "-node=client");
  }

  @Test
  @Order(5)
  void withoutALeaderChangesAreRefusedAndKnownServicesAreAnswered() {
    second.kill();
    first.drop("late.json", service("\"name\": \"late\", \"port\": 1"));
    explained("late", "registration", "the catalog accepts no changes now", "discovery members");
    Json requireSuccess = explained("well", "registration", "it is in the catalog", "");
    assertTrue(isAnswered(requireSuccess));
    assertTrue(
        step(requireSuccess, "cluster").get("Text").text().contains("no leader"),
        requireSuccess::toString);
  }
}
