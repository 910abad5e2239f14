package io.discovery.telemetry.log;

import java.util.logging.LogManager;

/**
 * Keeps the log handlers during the shutdown. The JDK's own log manager removes them in a shutdown
 * hook that runs at the same time as the agent's, so the messages of the stopping agent would be
 * lost.
 *
 * <p>Public with a public constructor because the JDK creates it by its name.
 */
public final class ShutdownLogManager extends LogManager {
  private static volatile boolean kept;

  /** Called by the JDK. */
  public ShutdownLogManager() {}

  /** Keeps the handlers from now on. They need not be closed; see {@link Logging#flush}. */
  static void keep() {
    kept = true;
  }

  @Override
  public void reset() {
    if (!kept) {
      super.reset();
    }
  }
}
