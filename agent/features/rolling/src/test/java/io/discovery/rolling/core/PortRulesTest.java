package io.discovery.rolling.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.rolling.core.LocalTurn.Phase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a turn needs another machine to connect to its instance. */
class PortRulesTest {
  private final Pool pool = new Pool();
  private final Pool.Machine a = pool.a;

  private Phase afterProof(Connections attempt) {
    a.connections = attempt;
    a.report("1");
    pool.pass(Pool.FIRST_PROOF + 10);
    return a.phase();
  }

  @Test
  void aTurnWaitsForAConnectionWhileThePeersAreGone() {
    a.change();
    assertEquals(Phase.CHECKING, afterProof(Connections.NONE));
    a.connections = pool.b.connections;
    pool.pass(1);
    assertEquals(Phase.DONE, a.phase());
  }

  @ParameterizedTest
  @CsvSource({"peer, FAILED", "stranger, DONE"})
  void onlyARefusalOutlastsTheRemovalOfThePeers(String refused, Phase expected) {
    a.change();
    afterProof(new Connections(true, List.of(), Map.of(refused, "is refused")));
    a.connections = Connections.NONE;
    pool.skip(Pool.TIMEOUT);
    assertEquals(Phase.FAILED, a.phase());
    List.of(pool.b, pool.c).forEach(Pool.Machine::retire);
    pool.pass(2);
    assertEquals(expected, a.phase());
  }

  @Test
  void anInstanceThatNoLongerHasAPortNeedsNoConnection() {
    a.change();
    a.port = 0;
    assertEquals(Phase.DONE, afterProof(Connections.NONE));
  }

  @Test
  void anInstanceThatStartsDuringItsDrainIsTested() {
    a.connections = Connections.UNKNOWN;
    a.ask(0);
    a.drain();
    a.listensSince = pool.now();
    a.connections = pool.b.connections;
    pool.pass(Pool.GRACE);
    a.start();
    Connections refused = new Connections(true, List.of(), Map.of("peer", "is refused"));
    assertEquals(Phase.CHECKING, afterProof(refused));
    pool.skip(Pool.TIMEOUT);
    assertEquals(Phase.FAILED, a.phase());
  }
}
