package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.declarations.PolicySync;
import io.discovery.config.keys.AccessKeys;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.schema.FollowedValues;
import io.discovery.document.Diagnosis;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/** The warnings about a valid configuration, for the log of a start and for {@code validate}. */
public final class StartChecks {
  static final String SERVER_KEYS_ON_CLIENT =
      "\"consul_mirror\", \"datacenters\", \"git_sync\", \"notify\" and \"queries\""
          + " have no effect on a client agent; put them on the servers";

  private StartChecks() {}

  /** Keys that do not have the effect that an operator would expect. */
  public static List<Diagnosis> warnings(AgentConfig config) {
    List<Diagnosis> warnings = new ArrayList<>();
    if (!config.server() && config.get(MemberKeys.SERVERS).isEmpty()) {
      warnings.add(
          new Diagnosis(
              "this client agent knows no server",
              "join it to any member (discovery join ADDRESS),"
                  + " list servers in retry_join, or set \"server\": true to run a server"));
    }
    if (ServerKeys.onlyJoins(config.values()) && config.get(MemberKeys.SERVERS).isEmpty()) {
      warnings.add(
          new Diagnosis(
              "this server knows no cluster and is not configured to form a new one",
              "join"
                  + " it to a cluster (discovery join ADDRESS), list servers in retry_join, or"
                  + " set bootstrap_expect"));
    }
    if (config.get(DnsKeys.TRANSFERS).isPresent() && config.get(DnsKeys.PORT) >= 0) {
      if (!config.server()) {
        warnings.add(
            new Diagnosis(
                "zone_transfer has no effect on a client agent", "configure it on the servers"));
      } else if (config.get(DnsKeys.ADDRESSES).stream()
          .allMatch(each -> InetAddress.ofLiteral(each).isLoopbackAddress())) {
        warnings.add(
            new Diagnosis(
                "zone_transfer serves only this machine, because DNS listens on loopback",
                "add" + " an address that other machines can reach to addresses.dns"));
      }
    }
    return warnings;
  }

  /** The same for the followed keys. An agent logs these when it has read its files. */
  public static List<String> warnings(AgentConfig config, FollowedValues followed) {
    List<String> warnings = new ArrayList<>();
    if (!config.server() && followed.hasEntries()) {
      warnings.add(SERVER_KEYS_ON_CLIENT);
    }
    if (!config.server() && !followed.get(AccessKeys.POLICIES).policies().isEmpty()) {
      warnings.add(PolicySync.ignoredOnClient(followed.get(AccessKeys.POLICIES)));
    }
    return warnings;
  }
}
