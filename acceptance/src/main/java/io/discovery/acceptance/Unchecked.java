package io.discovery.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs a step of a fixture whose failure only needs to end the test. */
public final class Unchecked {
  private Unchecked() {}

  /** A step with a result. */
  @FunctionalInterface
  public interface Query<T> {
    /** Returns the result. */
    T get() throws IOException, InterruptedException;
  }

  /** A step without a result. */
  @FunctionalInterface
  public interface Action {
    /** Takes the step. */
    void run() throws IOException, InterruptedException;
  }

  /** Returns the result of the step. */
  public static <T> T get(Query<T> step) {
    try {
      return step.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Takes the step. */
  public static void run(Action step) {
    get(() -> {
      step.run();
      return true;
    });
  }
}
