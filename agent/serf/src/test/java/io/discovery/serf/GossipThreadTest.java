package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.freeports.Ports;
import io.discovery.gossip.GossipCore;
import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.Input;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.Output;
import io.discovery.gossip.Settings;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GossipThreadTest {
  private final List<String> reported = new ArrayList<>();
  private int cores;

  /** The first core has already been stepped with a later time, so its next step fails. */
  private GossipCore core(Keyring keyring) {
    Endpoint here = new Endpoint(InetAddress.getLoopbackAddress(), 1);
    Settings settings = Settings.lan("m", here, Map.of(), 42, keyring, MembershipPolicy.OPEN);
    GossipCore core = new GossipCore(settings, GossipSnapshot.NOTHING);
    if (cores++ == 0) {
      Output _ = core.step(Long.MAX_VALUE / 2, new Input.TimePassed());
    }
    return core;
  }

  @Test
  void theThreadRestartsTheCoreAfterABug() throws IOException {
    GossipThread.Events events =
        new GossipThread.Events() {
          @Override
          public void onEvent(Output.Event event) {
            reported.add(event.getClass().getSimpleName());
          }

          @Override
          public void iterationEnded(GossipCore core) {}

          @Override
          public void restarted() {
            reported.add("restarted");
          }
        };
    InetSocketAddress at = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
    Codec codec = new Codec(Keyring.NONE, true, true);
    GossipThread thread =
        new GossipThread(
            at,
            this::core,
            codec,
            SenderPolicyTest.policy(new FixedEnforcement(true), new KnownAddresses(() -> 1)),
            new ClusterMove(SenderPolicyTest.settings(), StoredMembers.NOTHING, () -> 1),
            events);
    thread.start();
    thread.close();
    assertEquals(2, cores);
    assertEquals(List.of("restarted", "Changed"), reported);
  }
}
