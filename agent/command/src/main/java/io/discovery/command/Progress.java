package io.discovery.command;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One line on standard error that shows how far a long verb is. It appears only on a terminal, and
 * is removed at the end. Used by one thread.
 */
public final class Progress implements AutoCloseable {
  /** Time before the first line and between two lines, ns. A short verb shows none. */
  private static final long INTERVAL_NANOS = 500_000_000L;

  private static final String CLEAR_LINE = "\r\033[K";
  private static final int MIB = 1 << 20;

  private final PrintWriter err;
  private final boolean enabled;
  private final LongSupplier nanos;
  private long last;
  private boolean shown;

  Progress(PrintWriter err, boolean enabled, LongSupplier nanos) {
    this.err = err;
    this.enabled = enabled;
    this.nanos = nanos;
    last = nanos.getAsLong();
  }

  /** For a verb that prints only at its end. */
  public static Progress on(PrintWriter err) {
    return new Progress(err, isTerminal(2), System::nanoTime);
  }

  /** For a verb that prints while it works: on a terminal, that output is its progress. */
  public static Progress besideOutput(PrintWriter err) {
    return new Progress(err, isTerminal(2) && !isTerminal(1), System::nanoTime);
  }

  private static boolean isTerminal(int descriptor) {
    return Terminal.of(descriptor) != Terminal.NONE;
  }

  /** Shows the text if the last line is old enough. */
  public void update(Supplier<String> text) {
    if (enabled && nanos.getAsLong() - last >= INTERVAL_NANOS) {
      show(text.get());
    }
  }

  /** Shows the text at once, before a wait. */
  public void show(String text) {
    if (enabled) {
      err.print(CLEAR_LINE + text);
      err.flush();
      last = nanos.getAsLong();
      shown = true;
    }
  }

  /** Counts the elements that pass, for a line such as {@code Keys read: 1200}. */
  public <T> Consumer<T> counting(String label, Consumer<T> next) {
    AtomicLong count = new AtomicLong();
    return each -> {
      next.accept(each);
      count.incrementAndGet();
      update(() -> label + ": " + count);
    };
  }

  /**
   * Counts the bytes that are read, for a line such as {@code Saving: 3 of 80 MiB}.
   *
   * @param total bytes; 0 if unknown
   */
  public InputStream counting(String label, long total, InputStream from) {
    return new FilterInputStream(from) {
      private long count;

      @Override
      public int read(byte[] to, int offset, int length) throws IOException {
        int read = in.read(to, offset, length);
        count += Math.max(0, read);
        update(() -> label + ": " + count / MIB + (total > 0 ? " of " + total / MIB : "") + " MiB");
        return read;
      }
    };
  }

  /** Removes the line. */
  @Override
  public void close() {
    if (shown) {
      show("");
      shown = false;
    }
  }
}
