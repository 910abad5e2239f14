package io.discovery.command;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Standard output for text and raw bytes, which remembers why a write failed. */
public final class Output extends PrintWriter {
  private final Stream stream;
  private final Terminal terminal;

  public Output(OutputStream stream) {
    this(stream, Terminal.NONE);
  }

  public Output(OutputStream stream, Terminal terminal) {
    this(new Stream(stream), terminal);
  }

  private Output(Stream stream, Terminal terminal) {
    super(stream, true, StandardCharsets.UTF_8);
    this.stream = stream;
    this.terminal = terminal;
  }

  Terminal terminal() {
    return terminal;
  }

  /** Remembers the exception of a failed write, which {@link PrintWriter} hides. */
  private static final class Stream extends FilterOutputStream {
    private @Nullable IOException failure;

    Stream(OutputStream to) {
      super(to);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      try {
        out.write(bytes, from, length);
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }
  }

  /** Prints raw bytes; a writer other than {@link Output} gets them decoded as UTF-8. */
  public static void print(byte[] value, PrintWriter to) {
    if (to instanceof Output output) {
      output.print(value);
    } else {
      to.print(new String(value, StandardCharsets.UTF_8));
    }
  }

  private void print(byte[] value) {
    flush();
    try {
      stream.write(value);
    } catch (IOException e) {
      setError();
    }
  }

  /** Returns why output was lost; empty if the reader closed the pipe, as {@code head -1} does. */
  public static String loss(PrintWriter of) {
    IOException failure = of instanceof Output output ? output.stream.failure : null;
    String why = failure == null ? "the stream is closed" : String.valueOf(failure.getMessage());
    // The message of the operating system; translations usually contain the English text in
    // brackets.
    return why.toLowerCase(Locale.ROOT).contains("broken pipe") ? "" : why;
  }
}
