package io.discovery.os;

import java.net.InetAddress;

/** The access mode of an agent, for the listeners that admit other machines. Any thread. */
public interface Enforcement {
  /** Whether clients without proof of identity are refused. It may change while the agent runs. */
  boolean isEnforcing();

  /** Whether {@code access.trusted_addresses} contains the address. */
  boolean isTrusted(InetAddress address);

  /**
   * Records that a client lacks a permission, for log, metrics and {@code why}. Repetitions are
   * cheap.
   *
   * @param client such as "host 192.0.2.7"
   * @param permission such as "gossip"
   * @param remedy how an operator grants it
   * @return true if the client may proceed nevertheless, because the mode is permissive
   */
  boolean tolerates(String client, String permission, String remedy);
}
