package io.discovery.os;

import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of the agent to the service manager that started it: systemd, or any other that
 * implements sd_notify(3). No failure of the service manager affects the agent. All methods may be
 * called from any thread and return soon. No native code is loaded before {@link #ready}.
 */
public final class ServiceManager {
  private static final System.Logger LOG = System.getLogger("io.discovery.host");
  private static final String VARIABLE = "NOTIFY_SOCKET";

  /** Time for which changes of the status are collected, ms: operators read them. */
  private static final long INTERVAL_MILLIS = 3_000;

  /** Time after which a message to a full queue is sent again, ms. */
  private static final long RETRY_MILLIS = 100;

  /** Maximum number of attempts, which take half a minute. */
  private static final int MAX_ATTEMPTS = 300;

  /** Maximum time for which the shutdown waits to send its message, ms. */
  private static final long STOPPING_TIMEOUT_MILLIS = 200;

  private final String address;
  private final Supplier<String> status;
  private final ReentrantLock sending = new ReentrantLock();

  private final Loop loop = Scheduler.SYSTEM.loop("sd-notify", this::step);
  private volatile boolean ready;

  /**
   * The last status that was sent; null before the first. Used by the loop, like the next field.
   */
  private @Nullable String sent;

  private int attempts;

  private volatile boolean stopped;

  /** Guarded by {@link #sending}. */
  private @Nullable NotifySocket socket;

  ServiceManager(String address, Supplier<String> status) {
    this.address = address;
    this.status = status;
  }

  /** Returns whether the environment names a notification socket. */
  public static boolean isAvailable() {
    String address = System.getenv(VARIABLE);
    return address != null && !address.isEmpty();
  }

  /**
   * Returns the service manager that the environment names, or null.
   *
   * @param status returns one line about the agent for operators; called on a separate thread
   */
  public static @Nullable ServiceManager ofEnvironment(Supplier<String> status) {
    return isAvailable() ? new ServiceManager(System.getenv(VARIABLE), status) : null;
  }

  /** Reports once that the agent is ready, with its first status. Must be called only once. */
  public void ready() {
    ready = true;
    loop.wake();
  }

  /**
   * Returns the time without {@link #alive} after which this process is ended; see
   * sd_watchdog_enabled(3).
   */
  public static Optional<Duration> watchdogTimeout(Map<String, String> environment) {
    String own = Long.toString(ProcessHandle.current().pid());
    String micros = environment.getOrDefault("WATCHDOG_USEC", "");
    return micros.matches("[1-9][0-9]{0,14}")
            && environment.getOrDefault("WATCHDOG_PID", own).equals(own)
        ? Optional.of(Duration.of(Long.parseLong(micros), ChronoUnit.MICROS))
        : Optional.empty();
  }

  /** Resets the watchdog. A message that is not taken is not repeated. */
  public void alive() {
    try {
      boolean _ = send("WATCHDOG=1");
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.DEBUG,
          "cannot reset the service manager's watchdog: " + e.getMessage());
    }
  }

  /** Signals that the status may have changed. */
  public void changed() {
    if (ready) {
      loop.wakeWithin(Duration.ofMillis(INTERVAL_MILLIS));
    }
  }

  private Duration step() {
    try {
      String next = status.get();
      if (next.equals(sent) || send((sent == null ? "READY=1\nSTATUS=" : "STATUS=") + next)) {
        sent = next;
        attempts = 0;
      } else if (++attempts < MAX_ATTEMPTS) {
        return Duration.ofMillis(RETRY_MILLIS);
      }
    } catch (IOException | RuntimeException e) {
      loop.close();
      LOG.log(
          System.Logger.Level.WARNING,
          "service manager not notified socket="
              + address
              + ": the agent cannot send its status to this socket ("
              + e.getMessage()
              + "); under systemd, set Type=notify in the unit; otherwise unset the environment"
              + " variable NOTIFY_SOCKET");
    }
    return Loop.UNTIL_WOKEN;
  }

  private boolean send(String text) throws IOException {
    sending.lock();
    try {
      if (stopped) {
        return false;
      }
      if (socket == null) {
        socket = new NotifySocket(address);
      }
      return socket.send(text);
    } finally {
      sending.unlock();
    }
  }

  /**
   * Reports that the agent stops; nothing is sent after that. Sends nothing if {@link #ready} was
   * never called.
   */
  public void stopping() {
    stopped = true;
    loop.close();
    try {
      if (sending.tryLock(STOPPING_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        try {
          if (socket != null) {
            boolean _ = socket.send("STOPPING=1\nSTATUS=stopping");
          }
        } finally {
          sending.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      LOG.log(
          System.Logger.Level.DEBUG,
          "cannot tell the service manager that the agent is stopping: " + e.getMessage());
    }
  }
}
