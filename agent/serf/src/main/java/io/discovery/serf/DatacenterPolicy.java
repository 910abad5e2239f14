package io.discovery.serf;

import io.discovery.gossip.Member;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.message.Endpoint;
import java.net.InetAddress;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Accepts members of this datacenter, and members that publish no datacenter, as plain Serf agents
 * do, if their addresses are in the allowed networks.
 */
record DatacenterPolicy(GossipSettings self, Predicate<InetAddress> networks)
    implements MembershipPolicy {
  private static final String DATACENTER = "dc";

  @Override
  public @Nullable String refusal(String node, Endpoint endpoint, Map<String, String> tags) {
    if (!node.equals(self.node()) && !networks.test(endpoint.address())) {
      return "the address %s is not in serf_lan_allowed_cidrs of %s; add the address or its network to that setting"
          .formatted(endpoint.address().getHostAddress(), self.node());
    }
    String theirs = tags.get(DATACENTER);
    String ours = self.tags().get(DATACENTER);
    return theirs == null || ours == null || theirs.equals(ours)
        ? null
        : ("%s is in datacenter \"%s\", but %s is in \"%s\"; set \"datacenter\" to the same"
                + " value on both, or do not join them")
            .formatted(node, theirs, self.node(), ours);
  }

  @Override
  public long reconnectNanos(Member gone) {
    return self.reconnectTimeout().toNanos();
  }
}
