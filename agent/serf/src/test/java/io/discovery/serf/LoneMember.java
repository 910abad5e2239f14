package io.discovery.serf;

import io.discovery.freeports.Ports;
import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.swim.Timing;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A member without any others, for tests of other modules. */
public final class LoneMember {
  private LoneMember() {}

  /**
   * Returns a member that is not started.
   *
   * @param key in base64, or empty
   */
  public static Gossip named(String name, Path data, String key) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    int port = Ports.free();
    return new Gossip(
        new GossipSettings(
            name,
            new InetSocketAddress(loopback, port),
            new Endpoint(loopback, port),
            Map.of("dc", "home"),
            data,
            Duration.ofDays(3),
            Timing.LAN,
            new GossipSettings.Joins(List.of(), List.of(), Duration.ofSeconds(30), 0, false),
            new GossipSettings.Encryption(key, true, true, true)),
        FixedEnforcement.access(GossipAccess.KeyManagement.OFF),
        new Gossip.Listener() {
          @Override
          public void changed(List<Member> members) {}

          @Override
          public boolean appliesTo(UserEvent event) {
            return event.appliesTo(name, List.of());
          }

          @Override
          public void fatal(String why) {
            throw new AssertionError(why);
          }
        });
  }
}
