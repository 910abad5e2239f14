package io.discovery.gossip.simulation;

import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.Changed;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.wire.MessageSize;
import io.discovery.gossip.wire.Overhead;
import io.discovery.gossip.wire.StreamMessageWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Measures pools on virtual time: how soon the first member and all members detect a failure, and
 * the traffic of an idle pool. The output also contains the values that the protocol's formulas
 * predict. {@code -Dgossip.members=100,1000 -Dgossip.loss=0,0.01,0.05 -Dgossip.failures=30}.
 */
final class GossipNumbers implements World.Observer {
  private static final long WARM_NANOS = 30 * World.SECOND;
  private static final long QUIET_NANOS = 200 * World.SECOND;

  /** Time that is simulated after each failure. */
  private static final long WATCHED_NANOS = 40 * World.SECOND;

  /** Length of the headers of UDP and IP, bytes. */
  private static final int HEADERS = 28;

  private final int members;
  private final Pool pool;
  private final List<Double> detected = new ArrayList<>();
  private long failedAt;
  private String failed = "";
  private int falseFailures;
  private boolean measuring;
  private long packetBytes;
  private long packets;
  private long streamBytes;

  private GossipNumbers(int members, double loss) {
    this.members = members;
    this.pool = new Pool(1, members, loss, true, this).formed();
  }

  public static void main(String[] args) {
    System.out.println(
        "members  loss  path    first detects (median/most, formula)  all know after (median/most)"
            + "  false alarms   packets/s  bytes/s  of them on streams");
    for (String members : System.getProperty("gossip.members", "10,100,1000").split(",", -1)) {
      for (String loss : System.getProperty("gossip.loss", "0.01").split(",", -1)) {
        new GossipNumbers(Integer.parseInt(members), Double.parseDouble(loss))
            .measure(Integer.getInteger("gossip.failures", 20));
      }
    }
  }

  private void measure(int failures) {
    pool.world.runUntil(WARM_NANOS);
    measuring = true;
    pool.world.runUntil(WARM_NANOS + QUIET_NANOS);
    measuring = false;
    double seconds = QUIET_NANOS / 1e9 * members;
    String cost =
        "%9.2f %8.0f %8.0f"
            .formatted(
                packets / seconds, (packetBytes + streamBytes) / seconds, streamBytes / seconds);
    // Formula: a member probes the dead one within a second, the probe takes a second, and then the
    // shortest suspicion follows.
    double expected = 2 + 4 * Math.max(1, Math.log10(members));
    report("probes", "%4.1f".formatted(expected), failures, false, cost);
    report("closed", " 1.5", failures, true, "");
  }

  private void report(
      String path, String formula, int failures, boolean connectionLost, String cost) {
    List<Double> first = new ArrayList<>();
    List<Double> last = new ArrayList<>();
    int incomplete = 0;
    for (int i = 0; i < failures; i++) {
      Machine victim = pool.machines.get(1 + i % (members - 1));
      detected.clear();
      failed = victim.name();
      failedAt = pool.world.now();
      pool.world.kill(victim);
      if (connectionLost) {
        pool.world.deliver(pool.machines.getFirst(), new Input.ConnectionLost(victim.name()));
      }
      pool.world.runUntil(failedAt + WATCHED_NANOS);
      Collections.sort(detected);
      first.add(detected.isEmpty() ? Double.NaN : detected.getFirst());
      last.add(detected.isEmpty() ? Double.NaN : detected.getLast());
      incomplete += detected.size() < members - 1 ? 1 : 0;
      pool.world.start(victim);
      pool.world.runUntil(pool.world.now() + 10 * World.SECOND);
    }
    Collections.sort(first);
    List<Double> spread = new ArrayList<>();
    for (int i = 0; i < first.size(); i++) {
      spread.add(last.get(i));
    }
    Collections.sort(spread);
    System.out.printf(
        Locale.ROOT,
        "%7d %5.2f  %-7s %6.2f /%6.2f s  (%s s)  %23.2f /%6.2f s %s %8d  %s%n",
        members,
        pool.world.network.loss,
        path,
        first.get(first.size() / 2),
        first.getLast(),
        formula,
        spread.get(spread.size() / 2),
        spread.getLast(),
        incomplete == 0 ? "" : "(" + incomplete + " not by all)",
        falseFailures,
        cost);
  }

  @Override
  public void reported(Machine at, Output.Event event) {
    if (event instanceof Changed changed && changed.change() == Change.FAILED) {
      if (changed.member().name().equals(failed)) {
        detected.add((pool.world.now() - failedAt) / 1e9);
      } else {
        falseFailures++;
      }
    }
  }

  @Override
  public void sent(Machine from, Output.Packet packet) {
    if (measuring) {
      packets++;
      packetBytes +=
          HEADERS + Overhead.of(packet.messages().size(), packet.checksum(), Keyring.NONE);
      for (Message message : packet.messages()) {
        packetBytes += MessageSize.of(message);
      }
    }
  }

  @Override
  public void sentOnStream(StreamMessage message) {
    if (measuring) {
      streamBytes += StreamMessageWriter.encode(message, Keyring.NONE, new byte[0]).length;
    }
  }
}
