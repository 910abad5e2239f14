package io.discovery.catalog.leader;

import io.discovery.catalog.GossipKeys;
import java.time.Duration;

/**
 * Decides when the gossip keys change. Phases end by time and not by acknowledgements, so that a
 * revoked member cannot delay its exclusion. A member that misses a phase fetches the current keys
 * from a server. Belongs to one thread.
 */
public final class KeyRotation {
  /** Time for members to get a new key, ns: enough to change to another server first. */
  static final long INSTALL_NANOS = Duration.ofSeconds(7).toNanos();

  /**
   * Time for which the old key is still accepted, ns. It is shorter than a suspicion, so that a
   * member without the new key cannot declare others dead.
   */
  static final long SWITCH_NANOS = Duration.ofSeconds(3).toNanos();

  /**
   * The input of one step.
   *
   * @param leads whether this server is the leader
   * @param enforcing whether the access mode is enforcing; otherwise only an operator creates the
   *     first key
   * @param allSupport whether all live members fetch keys
   * @param revoked whether this server has learned of a revocation since it last began a rotation
   */
  public record Input(
      GossipKeys keys, boolean leads, boolean enforcing, boolean allSupport, boolean revoked) {}

  /** What the server does next. */
  public enum Action {
    NONE,
    /** Begins a rotation to a new key. */
    ROTATE,
    /** Begins a rotation to unencrypted gossip. */
    REMOVE,
    /** Begins the next phase. */
    ADVANCE,
    /** Reports the members that encryption would cut off. */
    BLOCKED
  }

  private final boolean wanted;
  private long version = -1;
  private long since;

  /**
   * @param wanted whether this server requires certificates; otherwise it removes the key, so that
   *     TLS can be disabled
   */
  public KeyRotation(boolean wanted) {
    this.wanted = wanted;
  }

  /**
   * Returns the next action.
   *
   * @param now by a monotonic clock, ns
   */
  public Action step(long now, Input input) {
    GossipKeys keys = input.keys();
    // A new leader begins the phase again: members may have had no server during the election.
    if (keys.version() != version || !input.leads()) {
      version = keys.version();
      since = now;
    }
    return switch (keys.phase()) {
      case COMPLETE -> begin(input);
      case INSTALLING -> {
        if (now - since < INSTALL_NANOS) {
          yield Action.NONE;
        }
        yield keys.primary().isEmpty() && !input.allSupport() ? Action.BLOCKED : Action.ADVANCE;
      }
      case SWITCHING -> now - since < SWITCH_NANOS ? Action.NONE : Action.ADVANCE;
    };
  }

  private Action begin(Input input) {
    if (input.keys().primary().isEmpty()) {
      return wanted && input.leads() && input.enforcing() ? Action.ROTATE : Action.NONE;
    }
    if (!wanted && input.leads()) {
      return Action.REMOVE;
    }
    // Also on a follower: until now it may have given the newest key to the revoked member.
    return input.revoked() ? Action.ROTATE : Action.NONE;
  }
}
