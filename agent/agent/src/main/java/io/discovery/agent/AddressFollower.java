package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.address.OwnAddress;
import io.discovery.config.keys.AdvertiseKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.gossip.Member;
import io.discovery.runtime.Loop;
import io.discovery.serf.Gossip;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Restarts the agent when its address changes. Gossip, Raft and the catalog then treat it like a
 * machine that has booted with another address.
 */
record AddressFollower(String current, OwnAddress.Watch watch, Gossip members, AgentControl control)
    implements Loop.Step {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** Time between two looks at the host's addresses; about as long as gossip takes to notice. */
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  static void start(AgentConfig config, Gossip members, AgentControl control, ShutdownStack parts)
      throws IOException {
    OwnAddress address = config.get(AdvertiseKeys.ADDRESS);
    boolean singleServer = config.server() && config.get(ServerKeys.EXPECT) == 1;
    Optional<OwnAddress.Watch> watch = address.watch(singleServer, System.nanoTime());
    if (watch.isPresent()) {
      parts.run("address", new AddressFollower(address.text(), watch.get(), members, control));
    }
  }

  @Override
  public Duration run() {
    boolean joined =
        members.members().stream()
                .filter(each -> each.status() == Member.Status.ALIVE && !each.suspected())
                .count()
            > 1;
    try {
      Optional<String> next = watch.look(System.nanoTime(), joined);
      if (next.isPresent()) {
        LOG.log(
            System.Logger.Level.WARNING,
            "address changed from=%s to=%s: the agent restarts to advertise the new one"
                .formatted(current, next.get()));
        control.restartInPlace();
        return Loop.UNTIL_WOKEN;
      }
    } catch (IOException e) {
      // A lack of descriptors is the usual cause, and is reported as a risk.
      LOG.log(System.Logger.Level.DEBUG, "the machine's addresses cannot be listed", e);
    }
    return INTERVAL;
  }
}
