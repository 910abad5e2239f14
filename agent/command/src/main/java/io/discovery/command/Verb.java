package io.discovery.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A verb of the command. Its subclass has picocli's annotations for the name, help and options.
 *
 * <p>The exit status is 0 for success, 1 after an {@link ApiException} or {@link #failIf}, and 2
 * after a {@link #usageError}.
 */
public abstract class Verb implements Callable<Integer> {
  /** Exit status when a request is refused or an object does not exist. */
  public static final int FAILED = 1;

  @Spec CommandSpec spec;
  private int status;

  /** Does the work, after the options have been parsed. */
  protected abstract void run() throws IOException, InterruptedException;

  /** Changes what the annotations cannot express, before the options are parsed. */
  protected void configure(CommandLine parser) {}

  @Override
  public final Integer call() throws IOException, InterruptedException {
    run();
    return status;
  }

  protected final void setExitStatus(int status) {
    this.status = status;
  }

  /** Sets the exit status to 1 without a message; the verb continues. */
  protected final void failIf(boolean failed) {
    if (failed) {
      setExitStatus(FAILED);
    }
  }

  /** The failure to throw for wrong usage: its message is printed with the help. */
  protected final ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** The parsed arguments, for options that {@link #configure} has added. */
  protected final CommandLine.ParseResult given() {
    return spec.commandLine().getParseResult();
  }

  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints a line: unchanged for a program, and without control characters on a terminal. */
  protected final void println(String line) {
    out().println(TerminalText.ifTerminal(out(), line));
  }

  /** Prints one line, which may contain text of other programs, see {@link TerminalText}. */
  protected final void show(String line) {
    out().println(TerminalText.line(out(), line));
  }

  /** The same for a line in parts, of which some are a {@link StatusText}. */
  protected final void show(Object... parts) {
    out().println(StatusText.join(out(), parts));
  }

  /** Like {@link #show}, on standard error, where a message may have several lines. */
  protected final void warn(String line) {
    err().println(TerminalText.shown(out(), line));
  }
}
