package io.discovery.serf;

import io.discovery.gossip.Member;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.message.Endpoint;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Accepts members of this datacenter, and members that publish no datacenter, as plain Serf agents
 * do.
 */
record DatacenterPolicy(Map<String, String> self, Duration reconnectTimeout)
    implements MembershipPolicy {
  private static final String DATACENTER = "dc";

  @Override
  public @Nullable String refusal(String node, Endpoint endpoint, Map<String, String> tags) {
    String theirs = tags.get(DATACENTER);
    String ours = self.get(DATACENTER);
    return theirs == null || ours == null || theirs.equals(ours)
        ? null
        : ("it is in datacenter \"%s\", but this agent is in \"%s\"; correct datacenter on one of"
                + " them, or do not join them")
            .formatted(theirs, ours);
  }

  @Override
  public long reconnectNanos(Member gone) {
    return reconnectTimeout.toNanos();
  }
}
