package io.discovery.agent;

import io.discovery.config.AgentConfig;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * The local address of traffic within the datacenter. An IPv6 address that the agent has chosen
 * replaces a wildcard: the kernel would send from a temporary or the newest address, which other
 * members do not admit.
 */
final class BindAddress {
  private BindAddress() {}

  static String ofGossip(AgentConfig config) {
    return effective(config, config.get(MemberKeys.BIND));
  }

  static String ofRpc(AgentConfig config) {
    return effective(config, config.bindAddress());
  }

  private static String effective(AgentConfig config, String bind) {
    String advertised = config.advertiseAddress();
    if (!advertised.contains(":") || !InetAddress.ofLiteral(bind).isAnyLocalAddress()) {
      return bind;
    }
    // A UDP socket on 0.0.0.0 would get no IPv6 packet.
    boolean chosen = config.get(NetworkKeys.GIVEN_ADVERTISE).isEmpty();
    return chosen && canBind(advertised) ? advertised : "::";
  }

  /** A stored address may be absent at a boot. */
  private static boolean canBind(String address) {
    try (Socket probe = new Socket()) {
      probe.bind(new InetSocketAddress(InetAddress.ofLiteral(address), 0));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
