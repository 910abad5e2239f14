package io.discovery.runtime;

import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Logs a lasting problem when it begins or changes, and not at each attempt. An instance follows
 * one problem. Any thread.
 */
public final class WarnOnChange {
  private static final Object ANY_CAUSE = new Object();

  private final System.Logger log;
  private final AtomicReference<@Nullable Object> last = new AtomicReference<>();

  public WarnOnChange(System.Logger log) {
    this.log = log;
  }

  /** Logs a warning, unless it repeats the last line. */
  public void warn(String line) {
    log(Level.WARNING, line);
  }

  /** The same at another level. */
  public void log(Level level, String line) {
    if (changesTo(line)) {
      log.log(level, line);
    }
  }

  /**
   * For a problem whose text may differ at each attempt: the first line is a warning, and further
   * ones have the level DEBUG.
   */
  public void warnFirst(String line) {
    log.log(changesTo(ANY_CAUSE) ? Level.WARNING : Level.DEBUG, line);
  }

  /** Records a cause, and returns whether it is a new one; for a caller that logs by itself. */
  public boolean changesTo(Object cause) {
    return !cause.equals(last.getAndSet(cause));
  }

  /** Whether a problem was recorded since the last {@link #clear}. */
  public boolean isActive() {
    return last.get() != null;
  }

  /** Ends the problem, so that it is logged again if it returns. */
  public void clear() {
    last.set(null);
  }
}
