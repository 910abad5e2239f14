package io.discovery.telemetry.log;

import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Writes the log on a thread of its own, so that a reader that stalls, such as a hung journal,
 * stops nothing else. While the reader keeps up, a line is written before its caller goes on, so a
 * crash loses none. Only in a flood, as when a whole site registers, are the lines below a warning
 * written in batches. Any thread.
 */
final class QueuedHandler extends Handler {
  /** Most characters that wait for the reader: some thousand lines. Further lines are dropped. */
  static final int MAX_WAITING = 512 << 10;

  /** How long a caller waits for its line; far less than an election timeout. */
  private static final Duration WRITE_TIMEOUT = Duration.ofMillis(100);

  /** Lines in a second from which on they are a flood; more than a start writes. */
  static final int FLOOD = 100;

  /** How long the lines of a flood are collected. A killed agent loses these. */
  private static final Duration BATCH = Duration.ofMillis(20);

  private final OutputStream out;
  private final Loop writer = Scheduler.SYSTEM.loop("log", this::write);
  private StringBuilder waiting = new StringBuilder();
  private long accepted;
  private long written;
  private long dropped;
  private long droppedAndReported;
  private long second;
  private long acceptedBeforeSecond;

  /** Whether a caller has waited in vain. No other one waits until all lines are written. */
  private boolean stalled;

  QueuedHandler(OutputStream out, Formatter format) {
    this.out = out;
    setFormatter(format);
  }

  @Override
  public void publish(LogRecord event) {
    if (isLoggable(event)) {
      add(getFormatter().format(event), event);
    }
  }

  private synchronized void add(String line, LogRecord event) {
    if (waiting.length() >= MAX_WAITING) {
      dropped++;
      return;
    }
    waiting.append(line);
    if (event.getMillis() / 1000 != second) {
      second = event.getMillis() / 1000;
      acceptedBeforeSecond = accepted;
    }
    accepted++;
    // A writer that falls behind slows the flood down, so that no line is dropped.
    if (accepted - acceptedBeforeSecond > FLOOD
        && event.getLevel().intValue() < Level.WARNING.intValue()
        && waiting.length() < MAX_WAITING / 4) {
      writer.wakeWithin(BATCH);
      return;
    }
    writer.wake();
    if (!stalled && !awaitWritten(WRITE_TIMEOUT)) {
      stalled = true;
    }
  }

  /** Returns whether all lines so far were written in time. */
  synchronized boolean awaitWritten(Duration timeout) {
    long last = accepted;
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (written < last && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return written >= last;
  }

  synchronized long dropped() {
    return dropped;
  }

  private Duration write() {
    StringBuilder lines;
    long last;
    long missing;
    synchronized (this) {
      lines = waiting;
      waiting = new StringBuilder();
      last = accepted;
      missing = dropped - droppedAndReported;
      droppedAndReported = dropped;
    }
    if (missing > 0) {
      LogRecord gap =
          new LogRecord(
              Level.WARNING,
              "log lines dropped count="
                  + missing
                  + ": nothing was reading the agent's log output; check that journald works");
      gap.setLoggerName("io.discovery.agent");
      lines.append(getFormatter().format(gap));
    }
    boolean lost = false;
    try {
      out.write(lines.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      lost = true;
    }
    synchronized (this) {
      dropped += lost ? last - written : 0;
      written = last;
      stalled &= written < accepted;
      notifyAll();
    }
    return Loop.UNTIL_WOKEN;
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    writer.close();
  }
}
