package io.discovery.runtime;

import java.time.Duration;

/** Logs the failure of a step, and has it repeated after a second. */
final class RetriedStep implements Loop.Step {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final String name;
  private final Loop.Step step;

  private final WarnOnChange failure = new WarnOnChange(LOG);

  RetriedStep(String name, Loop.Step step) {
    this.name = name;
    this.step = step;
  }

  @Override
  public Duration run() {
    try {
      Duration pause = step.run();
      failure.clear();
      return pause;
    } catch (RuntimeException | Error e) {
      if (failure.changesTo(e.toString())) {
        LOG.log(
            System.Logger.Level.ERROR,
            "internal error in the background task \""
                + name
                + "\", which will be retried; report this bug",
            e);
      }
      return RETRY;
    }
  }
}
