package io.discovery.serf;

import io.discovery.os.Enforcement;
import java.net.InetAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How this member admits others, and is admitted by them.
 *
 * @param introduction proves this agent's identity to the server at an address, before it joins
 *     there
 * @param foreign whether this agent is a server, and the one at an address belongs to another
 *     cluster
 * @param networks whether a member may have an address
 * @param keys who manages the keys if the operator has set none
 */
public record GossipAccess(
    Enforcement enforcement,
    Function<InetAddress, CompletionStage<?>> introduction,
    Function<InetAddress, CompletionStage<Boolean>> foreign,
    Predicate<InetAddress> networks,
    KeyManagement keys) {
  /** Whether the servers manage the keys. */
  public enum KeyManagement {
    /** They do not. */
    OFF,
    /** This agent uses their key if there is one. TLS is being enabled or disabled. */
    OPTIONAL,
    /** They create a key. */
    ON
  }
}
