package io.discovery.config.address;

import io.discovery.config.address.AddressChoice.Choice;
import io.discovery.config.address.AddressChoice.Reason;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides when a running agent stores its address, and when it takes another. One thread. */
final class AddressChange {
  /** A new address must stay that long, because interfaces are configured in several steps. */
  static final Duration SETTLE = Duration.ofSeconds(5);

  /** Time for a VPN or a lease to return, before an address of another interface replaces it. */
  static final Duration AWAIT_RETURN = Duration.ofSeconds(30);

  /** Until such a substitute has worked that long, the agent returns to the stored address. */
  static final Duration ADOPT = Duration.ofHours(1);

  enum Action {
    NONE,
    STORE,
    MOVE
  }

  private final InterfaceAddress current;
  private final boolean singleServer;
  private InterfaceAddress wanted;
  private long wantedSince;
  private long aloneAt;

  /**
   * @param singleServer whether the agent is a cluster without any other member
   * @param now monotonic time, ns
   */
  AddressChange(InterfaceAddress current, boolean singleServer, long now) {
    this.current = current;
    this.singleServer = singleServer;
    wanted = current;
    aloneAt = now;
  }

  /**
   * Takes the choice for the host as it is now.
   *
   * @param last the stored address
   * @param joined whether another member is alive
   */
  Action step(long now, Choice choice, @Nullable InterfaceAddress last, boolean joined) {
    boolean absent = choice.reason() == Reason.ABSENT;
    InterfaceAddress chosen = absent ? current : choice.address();
    if (!chosen.is(wanted)) {
      wanted = chosen;
      wantedSince = now;
    }
    if (!joined) {
      aloneAt = now;
    }
    boolean substitute = last != null && !chosen.is(last) && !chosen.succeeds(last);
    if (!chosen.is(current)) {
      Duration wait = substitute && !chosen.succeeds(current) ? AWAIT_RETURN : SETTLE;
      return now - wantedSince >= wait.toNanos() ? Action.MOVE : Action.NONE;
    }
    if (absent || chosen.temporary()) {
      return Action.NONE;
    }
    // An address that has never worked, as after a wrong retry_join, must not outlast its cause.
    boolean works =
        substitute
            ? now - aloneAt >= ADOPT.toNanos()
            : joined
                || choice.reason() == Reason.LAST
                || (singleServer && !chosen.isHostInternal());
    return works ? Action.STORE : Action.NONE;
  }
}
