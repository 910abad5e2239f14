package io.discovery.gossip;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.gossip.swim.Timing;
import java.util.Map;

/**
 * Identity and configuration of a member.
 *
 * @param name unique in the pool, at most 128 characters
 * @param endpoint address for packets and streams that is published to other members
 * @param tags that this member publishes; encoded at most {@link Limits#TAGS_BYTES}. {@link
 *     Member#ID} distinguishes machines of the same name
 * @param seed of all random choices; must differ between members and between starts
 * @param keyring must be the one that packets are encrypted with
 * @param coordinates whether this member maintains a network coordinate
 * @param rules always {@link SwimRules#OF_SWIM}, except in tests that plant a bug
 */
public record Settings(
    String name,
    Endpoint endpoint,
    Map<String, String> tags,
    long seed,
    Keyring keyring,
    Timing timing,
    MembershipPolicy policy,
    boolean coordinates,
    SwimRules rules) {
  public Settings {
    tags = Map.copyOf(tags);
  }

  /** Returns the settings of a member of a pool in one datacenter. */
  public static Settings lan(
      String name,
      Endpoint endpoint,
      Map<String, String> tags,
      long seed,
      Keyring keyring,
      MembershipPolicy policy) {
    return new Settings(
        name, endpoint, tags, seed, keyring, Timing.LAN, policy, true, SwimRules.OF_SWIM);
  }
}
