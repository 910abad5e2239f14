package io.discovery.os;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Logs which connections were refused or closed, and why. A client that opens connections all day
 * cannot fill the log. Used by one thread.
 */
public final class RefusalLog {
  /** Minimum time between two lines about the same address. */
  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * Maximum number of addresses logged within that time. Refusals of further addresses are not
   * logged.
   */
  private static final int MAX_ADDRESSES = 64;

  private static final class Logged {
    final long at;
    int suppressed;

    Logged(long at) {
      this.at = at;
    }
  }

  private final System.Logger log;
  private final String what;
  private final Map<String, Logged> logged = new HashMap<>();

  /**
   * @param log the listener's logger
   * @param what the event, such as "server connection refused"
   */
  public RefusalLog(System.Logger log, String what) {
    this.log = log;
    this.what = what;
  }

  /** Records a refused connection. */
  public void add(String address, String why) {
    long now = System.nanoTime();
    Logged before = logged.get(address);
    if (before != null && now - before.at < INTERVAL_NANOS) {
      before.suppressed++;
      return;
    }
    if (before == null && logged.size() >= MAX_ADDRESSES) {
      logged.values().removeIf(each -> now - each.at >= INTERVAL_NANOS);
      if (logged.size() >= MAX_ADDRESSES) {
        return;
      }
    }
    logged.put(address, new Logged(now));
    String more =
        before == null || before.suppressed == 0
            ? ""
            : " (" + before.suppressed + " earlier warnings of this kind were not logged)";
    log.log(System.Logger.Level.WARNING, "%s from=%s%s: %s".formatted(what, address, more, why));
  }
}
