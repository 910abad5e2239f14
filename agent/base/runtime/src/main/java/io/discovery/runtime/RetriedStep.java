package io.discovery.runtime;

import java.time.Duration;

/** Logs the failure of a step, and has it repeated after a second. */
final class RetriedStep implements Loop.Step {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final String name;
  private final Loop.Step step;

  /** A lasting failure is logged once. */
  private String lastFailure = "";

  RetriedStep(String name, Loop.Step step) {
    this.name = name;
    this.step = step;
  }

  @Override
  public Duration run() {
    try {
      Duration pause = step.run();
      lastFailure = "";
      return pause;
    } catch (RuntimeException | Error e) {
      if (!e.toString().equals(lastFailure)) {
        LOG.log(
            System.Logger.Level.ERROR,
            "internal error in the background task \""
                + name
                + "\", which will be retried; report this bug",
            e);
      }
      lastFailure = e.toString();
      return RETRY;
    }
  }
}
