package io.discovery.fleet;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.model.LookupsJson;
import io.discovery.backend.RecentLookups;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.catalog.fleet.ServiceLookup;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumersTest extends Site {
  private static final String PATH = "/v1/fleet/consumers/web";
  private static final String WEB = "/v1/health/service/web";

  private FleetJson.ServiceConsumers listed() {
    // A cached answer is noted after it is sent, but before the next request is read.
    agent.get("/v1/status/leader");
    pass(6);
    return get(PATH, FleetJson.ServiceConsumers.class);
  }

  private String consumers() {
    return listed().consumers().stream()
        .map(each -> each.node() + each.via())
        .sorted()
        .collect(Collectors.joining(" "))
        .replace(RunningApi.NODE, "self");
  }

  private void note(String service, String datacenter, String client) {
    agent
        .parts()
        .lookups()
        .note(new ServiceLookup(service, datacenter, ServiceLookup.Via.DNS, client));
  }

  @Test
  void aMachineUsesWhatItHasAskedAnyAgentFor() {
    note("db", "", "");
    note("web", "paris", "lb1");
    pass(6);
    for (String each : List.of(RunningApi.NODE + " db", "LB1 webparis")) {
      LookupsJson found = get(LookupsJson.PATH + each.split(" ", -1)[0], LookupsJson.class);
      assertEquals(
          List.of(each.split(" ", -1)[1]),
          found.services().stream().map(it -> it.service() + it.datacenter()).toList());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/health/service/web, curl/8, self[http]",
    "/v1/catalog/service/W%65b?stale, curl/8, self[http]",
    "/v1/health/service/web, discovery-puppet/lb1, lb1[puppet]",
    "/v1/health/service/web, discovery-puppet/, self[puppet]",
    "/v1/health/service/web?index=1&wait=1ms, discovery-command, self[http]",
    "/v1/health/service/web, discovery-command, ''",
    "/v1/health/service/web?index=1&wait=1ms, Mozilla/5.0, ''",
    "/v1/health/checks/web, curl/8, ''",
    "/v1/agent/why/web, curl/8, ''"
  })
  void programsAreConsumers_andPeopleWhoLookAreNot(String target, String program, String expected) {
    agent.api.send("GET", WEB, "", "User-Agent", "Mozilla/5.0 fills the cache");
    assertStatus(200, agent.api.send("GET", target, "", "User-Agent", program));
    assertEquals(expected, consumers());
  }

  @Test
  void aForwardedRequestDoesNotMakeTheServerAConsumer_butItsOwnWatchDoes() {
    for (String node : List.of("client", RunningApi.NODE)) {
      assertEquals("", consumers());
      var _ =
          agent
              .api
              .api()
              .ask(new ForwardedRequest("GET", WEB, List.of(), new byte[0], node))
              .join();
    }
    assertEquals("self[http]", consumers());
  }

  @Test
  void aDnsNameIsNotTakenForAServiceWithoutConsumers() {
    agent.put(
        "/v1/catalog/register",
        "{'Node': 'a', 'Address': '127.0.0.1', 'Service': {'Service': 'cache'}}");
    assertTrue(run("consumers cache.service.consul").contains("did you mean cache?"));
    assertFalse(run("consumers Cache").contains("is registered now"));
  }

  @Test
  void aNightlyJobIsListedAfterAnOutageAndARestartOfItsAgent() {
    serversAreDown = true;
    String night = FleetJson.time(now);
    note("web", "", "");
    pass(600);
    serversAreDown = false;
    pass(70);
    now += 80_000;
    reporter = new Reporter(agent.parts(), data, data, this::submit);
    assertEquals(night, listed().consumers().getFirst().last());
    register("old");
    assertContains(run("consumers web"), "Recorded since 2", "central resolver", "lookups on old.");
  }

  @ParameterizedTest
  @CsvSource({"false, 5", "true, 131"})
  void anHourOfLookupsCausesFewWrites(boolean invented, int most) {
    for (int i = 0; i < 1800; i++) {
      note("web", "", "");
      note(invented ? "x" + i : "db", "", "");
      pass(2);
    }
    String last = FleetJson.time(now - 2);
    assertTrue(submitted.size() <= most, () -> submitted.size() + " writes");
    pass(LookupReports.REFRESH.toSeconds());
    assertEquals(last, listed().consumers().getFirst().last());
  }

  @Test
  void aFloodOfNamesIsReportedAsALoss_andLaterLookupsAreSeen() {
    IntStream.range(0, 2 * RecentLookups.MAX_LOOKUPS).forEach(i -> note("x" + i, "", ""));
    pass(20);
    note("web", "", "");
    assertEquals("self[dns]", consumers());
    assertTrue(listed().notes().toString().contains("dropped"));
  }

  @Test
  void anAgentThatStopsReportsANewLookupFirst() {
    note("web", "", "");
    CompletableFuture<?> finished = reporter.finish().toCompletableFuture();
    pass(2);
    assertFalse(finished.isDone());
    pass(2);
    assertTrue(finished.isDone());
    assertEquals("self[dns]", consumers());
  }

  @Test
  void aServiceOfAnotherDatacenterHasItsOwnConsumers() {
    register("Proxy");
    note("web", agent.parts().datacenter(), "192.0.2.1");
    note("web", "paris", "traveller");
    assertEquals("Proxy[dns]", consumers());
    assertTrue(agent.get(PATH + "?service-dc=paris").contains("traveller"));
  }

  @Test
  void permissionsApplyToLookupsAndToTheList() throws IOException {
    enableAcls();
    agent.api.send("GET", WEB, "");
    note("web", "", "open");
    note("web", "", "closed");
    assertEquals("closed[dns] open[dns]", consumers());

    assertStatus(403, agent.api.send("GET", PATH, ""));
    String token = agent.token("service 'web' { policy = 'read' } node 'open' { policy = 'read' }");
    String body = agent.api.send("GET", PATH, "", "X-Consul-Token", token).body();
    assertContains(body, "\"open\"", "node:read");
    assertLacks(body, "closed", '"' + RunningApi.NODE + '"');
  }
}
