package io.discovery.os;

import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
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

  /** Minimum time between two status messages, ms: operators read them. */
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

  /** Has an element if the status may have changed. */
  private final BlockingQueue<Boolean> changes = new ArrayBlockingQueue<>(1);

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
    Thread.ofPlatform().name("notify").daemon().start(this::run);
  }

  /** Signals that the status may have changed. */
  public void changed() {
    boolean _ = changes.offer(true);
  }

  private void run() {
    try {
      String sent = status.get();
      if (!sendWithRetries("READY=1\nSTATUS=" + sent)) {
        return;
      }
      while (!stopped) {
        // Wait before the first update, because the status changes often right after the start.
        TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
        boolean _ = changes.take();
        String next = status.get();
        if (!next.equals(sent) && send("STATUS=" + next)) {
          sent = next;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "service manager not notified socket="
              + address
              + " why="
              + e.getMessage()
              + "; set Type=notify in the systemd unit, or unset NOTIFY_SOCKET");
    }
  }

  /** Sends a message, repeatedly if necessary, and returns whether it was sent. */
  private boolean sendWithRetries(String text) throws IOException, InterruptedException {
    for (int i = 0; i < MAX_ATTEMPTS && !stopped; i++) {
      if (send(text)) {
        return true;
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
    return false;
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
          System.Logger.Level.DEBUG, "service manager not notified of the stop: " + e.getMessage());
    }
  }
}
