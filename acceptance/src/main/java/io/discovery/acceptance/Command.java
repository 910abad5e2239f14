package io.discovery.acceptance;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A program that runs to completion. */
public final class Command {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final List<String> line;
  private final Map<String, String> environment = new HashMap<>();
  private @Nullable Path directory;
  private Duration timeout = TIMEOUT;

  private Command(List<String> line) {
    this.line = line;
    if (List.of("puppet", "facter").contains(line.getFirst())) {
      environment.putAll(Facter.ENVIRONMENT);
      // A request to another machine fails. Ruby uses no proxy for loopback addresses.
      environment.putAll(Map.of("http_proxy", "http://127.0.0.1:1", "no_proxy", ""));
    }
  }

  /** A program and its arguments. */
  public static Command of(String... line) {
    return new Command(List.of(line));
  }

  /** A program and its arguments. */
  public static Command of(Path program, String... arguments) {
    String[] line = new String[arguments.length + 1];
    line[0] = program.toString();
    System.arraycopy(arguments, 0, line, 1, arguments.length);
    return new Command(Arrays.asList(line));
  }

  /** Adds a variable to the environment. */
  public Command with(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Prepares a script or another program that starts Puppet or Facter. */
  public Command withoutCloudFacts() {
    environment.putAll(Facter.ENVIRONMENT);
    return this;
  }

  /** Sets the timeout. */
  public Command within(Duration time) {
    timeout = time;
    return this;
  }

  /** Sets the working directory. */
  public Command in(Path where) {
    directory = where;
    return this;
  }

  /**
   * The result of a program.
   *
   * @param status its exit status
   * @param out its standard output
   * @param err its standard error
   */
  public record Finished(int status, String out, String err) {
    /** Returns standard output and standard error. */
    public String output() {
      return out + err;
    }

    /** Returns this result, or fails if the exit status is not 0. */
    public Finished requireSuccess() {
      if (status != 0) {
        throw new RetryableAssertionError("status " + status + ": " + output());
      }
      return this;
    }
  }

  /** Runs the program, and fails if its exit status is not 0. */
  public Finished check() {
    return run().requireSuccess();
  }

  /** Runs the program, which must succeed, and returns its standard output. */
  public String text() {
    return check().out();
  }

  /** Runs the program to completion. */
  public Finished run() {
    return Unchecked.get(this::execute);
  }

  private Finished execute() throws IOException, InterruptedException {
    Path out = Files.createTempFile("acceptance", ".out");
    Path err = Files.createTempFile("acceptance", ".err");
    try {
      ProcessBuilder builder = new ProcessBuilder(line);
      builder.environment().putAll(environment);
      if (directory != null) {
        builder.directory(directory.toFile());
      }
      builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
      builder.redirectOutput(out.toFile()).redirectError(err.toFile());
      Process process = builder.start();
      if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new AssertionError(line + " did not end: " + Files.readString(out));
      }
      return new Finished(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      Files.delete(out);
      Files.delete(err);
    }
  }
}
