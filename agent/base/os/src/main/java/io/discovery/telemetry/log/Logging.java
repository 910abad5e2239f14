package io.discovery.telemetry.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Sets up the log of this process. */
public final class Logging {
  /** System property by which the JDK chooses its log manager. */
  private static final String MANAGER = "java.util.logging.manager";

  /** How long the end of the process waits for the reader of the log. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

  /** Handlers besides standard error. There are few, and they change rarely. */
  private static final List<Listener> LISTENERS = new CopyOnWriteArrayList<>();

  private static volatile Level configured = Level.INFO;
  private static volatile @Nullable QueuedHandler standardError;

  /** A strong reference, because the JDK holds loggers only weakly. Created with the first use. */
  private static final class ProjectLogger {
    static final Logger LOGGER = Logger.getLogger("io.discovery");
  }

  /**
   * Vert.x reports here that a connection has failed, without its address, and for a failing check
   * at every run. The result of the check has the cause, so these lines are for debugging only.
   */
  private static final class ConnectionLoggers {
    static final List<Logger> LOGGERS =
        List.of(
            Logger.getLogger("io.vertx.core.net.impl.ConnectionBase"),
            Logger.getLogger("io.vertx.core.http.impl.HttpClientConnection"),
            Logger.getLogger("io.vertx.core.http.impl.HttpClientRequestImpl"));

    static void lowerToDebug() {
      for (Logger each : LOGGERS) {
        each.setFilter(event -> {
          event.setLevel(Level.FINE);
          return true;
        });
      }
    }
  }

  private Logging() {}

  /**
   * Keeps the log working after the JDK's shutdown hook has run. It has no effect once the process
   * has a logger, so it must be called first.
   */
  public static void outliveShutdown() {
    if (System.getProperty(MANAGER) == null) {
      System.setProperty(MANAGER, "io.discovery.telemetry.log.ShutdownLogManager");
    }
  }

  /**
   * Sends the log to standard error.
   *
   * @param level one of trace, debug, info, warn, error
   * @param json whether each line is a JSON object
   */
  public static void toStandardError(String level, boolean json) {
    LogManager.getLogManager().reset();
    QueuedHandler handler =
        new QueuedHandler(new FileOutputStream(FileDescriptor.err), format(json));
    standardError = handler;
    Logger root = Logger.getLogger("");
    root.addHandler(handler);
    root.setLevel(Level.WARNING);
    ConnectionLoggers.lowerToDebug();
    change(level);
    ShutdownLogManager.keep();
  }

  /** Waits a moment for lines that are not written yet. For the end of the process. */
  public static void flush() {
    QueuedHandler handler = standardError;
    if (handler != null) {
      boolean _ = handler.awaitWritten(FLUSH_TIMEOUT);
    }
  }

  /** Returns the number of lines that standard error has not taken. */
  public static long dropped() {
    QueuedHandler handler = standardError;
    return handler == null ? 0 : handler.dropped();
  }

  /** Changes the level of the log. */
  public static void change(String level) {
    configured = level(level);
    Handler handler = standardError;
    if (handler != null) {
      handler.setLevel(configured);
    }
    adjust();
  }

  private static Formatter format(boolean json) {
    return json ? new JsonLogFormat() : new LogFormat();
  }

  private static Level level(String name) {
    return switch (name) {
      case "trace" -> Level.FINER;
      case "debug" -> Level.FINE;
      case "warn" -> Level.WARNING;
      case "err", "error" -> Level.SEVERE;
      default -> Level.INFO;
    };
  }

  /**
   * Also passes each line of at least that level to a listener, independently of the level of the
   * log.
   *
   * @param json whether each line is a JSON object
   * @param loggers tests the name of the logger
   * @param line called on the thread that logs; must neither block nor log
   * @return removes the listener
   */
  public static Runnable listen(
      String level, boolean json, Predicate<String> loggers, Consumer<String> line) {
    Listener listener = new Listener(format(json), line);
    listener.setFilter(event -> loggers.test(String.valueOf(event.getLoggerName())));
    listener.setLevel(level(level));
    LISTENERS.add(listener);
    Logger.getLogger("").addHandler(listener);
    adjust();
    return () -> {
      Logger.getLogger("").removeHandler(listener);
      LISTENERS.remove(listener);
      adjust();
    };
  }

  /** Sets the level to the lowest one that any handler needs. */
  private static synchronized void adjust() {
    Level lowest = configured;
    for (Listener each : LISTENERS) {
      lowest = each.getLevel().intValue() < lowest.intValue() ? each.getLevel() : lowest;
    }
    ProjectLogger.LOGGER.setLevel(lowest);
  }

  private static final class Listener extends Handler {
    private final Consumer<String> line;

    Listener(Formatter format, Consumer<String> line) {
      this.line = line;
      setFormatter(format);
    }

    @Override
    public void publish(LogRecord event) {
      if (isLoggable(event)) {
        line.accept(getFormatter().format(event));
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
