package io.discovery.catalog.sessions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A client's session on a node. The client holds keys in its name. The session ends when its node
 * is removed, when one of its checks is removed or becomes critical, or when the client does not
 * renew it in time.
 *
 * @param id unique for ever; created by the agent that proposes the session
 * @param name free text for operators, or empty
 * @param node name of its node, as the client wrote it
 * @param nodeChecks ids of checks of the node on which the session depends
 * @param serviceChecks ids of checks of the node's services on which the session depends
 * @param checks ids of checks that older clients name without their kind
 * @param lockDelay for how long after the end of the session no session can lock a key that it
 *     still held; at most {@link #MAX_LOCK_DELAY} applies
 * @param behavior what happens to the keys that it holds when it ends
 * @param ttlText {@code ttl} as the client wrote it; empty: none
 * @param ttl the session may end if it was not renewed for this long; zero: it needs no renewal
 */
public record Session(
    String id,
    String name,
    String node,
    List<String> nodeChecks,
    List<String> serviceChecks,
    List<String> checks,
    Duration lockDelay,
    Behavior behavior,
    String ttlText,
    Duration ttl) {

  /** Longest lock delay that applies, as in Consul. */
  public static final Duration MAX_LOCK_DELAY = Duration.ofSeconds(60);

  /** Longest time between renewals, as in Consul. */
  public static final Duration MAX_TTL = Duration.ofHours(24);

  /** Shortest time between renewals, unless configured otherwise. */
  public static final Duration MIN_TTL = Duration.ofSeconds(10);

  /** Most checks of one session: more than a node with one purpose has. */
  public static final int MAX_CHECKS = 64;

  /** What happens to the keys that a session holds when it ends. */
  public enum Behavior {
    RELEASE,
    DELETE;

    /** The name in the API: {@code release}, {@code delete}. */
    public String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** The behaviour with this API name, or empty if there is none. */
    public static Optional<Behavior> ofWireName(String name) {
      for (Behavior behavior : values()) {
        if (behavior.wireName().equals(name)) {
          return Optional.of(behavior);
        }
      }
      return Optional.empty();
    }
  }

  public Session {
    nodeChecks = List.copyOf(nodeChecks);
    serviceChecks = List.copyOf(serviceChecks);
    checks = List.copyOf(checks);
  }

  /** All checks on which the session depends, of any kind. */
  public List<String> boundTo() {
    List<String> all = new ArrayList<>(checks);
    all.addAll(nodeChecks);
    all.addAll(serviceChecks);
    return all;
  }

  /** For how long the keys that it held cannot be locked, ms, rounded up. */
  public long lockDelayMillis() {
    Duration counted = lockDelay.compareTo(MAX_LOCK_DELAY) > 0 ? MAX_LOCK_DELAY : lockDelay;
    return counted.plusNanos(999_999).toMillis();
  }
}
