package io.discovery.agent.risks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.parts.Fault;
import io.discovery.api.parts.ServerView;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.federation.Reachability;
import io.discovery.localstate.LocalView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a fault becomes a risk, and when it stops being one. */
class LastingFaultsTest {
  private static final Reachability LOST = new Reachability("paris", false, "", "refused");
  private static final Reachability BACK = new Reachability("paris", true, "192.0.2.1:8300", "");
  private static final Reachability LEADERLESS = new Reachability("rome", true, "", "");

  private LastingFaults faults = new LastingFaults(Map.of());

  private String at(int second, Reachability... all) {
    String text =
        faults
            .step(
                Duration.ofSeconds(second).toNanos(),
                List.of(AgentFaults.datacenters(List.of(all))))
            .getOrDefault(Risk.DATACENTER, "");
    return text.isEmpty() ? "" : faults.names().getOrDefault(Risk.DATACENTER, "");
  }

  @Test
  void eachDatacenterIsNamedOnceItHasBeenUnavailableWithoutInterruption() {
    assertEquals("", at(0, LOST));
    assertEquals("", at(20, BACK));
    assertEquals("", at(40, LOST));
    assertEquals("paris", at(70, LOST, LEADERLESS));
    assertEquals("paris, rome", at(100, LOST, LEADERLESS));
    assertEquals("", at(105, BACK));
  }

  @Test
  void aRestartOfTheAgentIsNoRecovery() {
    faults = new LastingFaults(Map.of(Risk.DATACENTER, "paris: before"));
    assertEquals(Map.of(Risk.DATACENTER, "paris: before"), faults.step(0, List.of()));
    assertEquals("paris", at(5, LOST));
    assertEquals("paris", at(10, LOST, LEADERLESS));
  }

  @Test
  void theRiskOfAFeatureThatWasTurnedOffEnds() {
    faults = new LastingFaults(Map.of(Risk.SNAPSHOTS, "before"));
    assertEquals(Map.of(Risk.SNAPSHOTS, "before"), faults.step(0, List.of()));
    assertEquals(
        Map.of(Risk.SNAPSHOTS, ""), faults.step(LastingFaults.MAX_UNKNOWN.toNanos(), List.of()));
  }

  @Test
  void aCheckWithoutItsServiceIsAFaultOnlyBesideAServiceWithoutACheck() {
    assertEquals(List.of("definitions"), AgentFaults.definitions(false, stray("web")).names());
    assertEquals(List.of(), AgentFaults.definitions(false, stray()).names());
  }

  private static LocalView stray(String... unchecked) {
    SortedMap<String, Service> services = new TreeMap<>();
    List.of(unchecked).forEach(id -> services.put(id, Service.of(id, id, 80)));
    return new LocalView(
        services,
        new TreeMap<>(),
        new TreeMap<>(Map.of("port", "nginx")),
        List.of(),
        Set.of(),
        Map.of(),
        Set.of(),
        false,
        "");
  }

  @Test
  void onlyAVoterWithoutANodeIsALostPeer() {
    List<ServerView.Server> servers =
        List.of(
            new ServerView.Server("1", "1", "192.0.2.1:8300", false, true, false),
            new ServerView.Server("2", "2", "192.0.2.2:8300", false, false, true));
    assertEquals(List.of("192.0.2.1:8300"), AgentFaults.peers(servers, Registry.EMPTY, 1).names());
  }

  @ParameterizedTest
  @CsvSource({
    "3,3,false",
    "2,3,true",
    "1,3,true",
    "4,5,true",
    "3,4,false",
    "1,1,false",
    "2,0,false"
  })
  void aClusterThatToleratesFewerFailuresThanExpectedIsAtRisk(
      int voters, int expect, boolean risk) {
    var voter = new ServerView.Server("1", "1", "192.0.2.1:8300", false, true, true);
    Fault found = AgentFaults.peers(Collections.nCopies(voters, voter), Registry.EMPTY, expect);
    assertEquals(risk, found.names().contains("fewer than " + expect + " voters"));
    assertEquals(voters + (risk ? 1 : 0), found.names().size());
  }
}
