package io.discovery.catalog.fleet;

/**
 * One run of Puppet. Times are seconds since the epoch on the machine's clock.
 *
 * @param version the configuration version of its catalog; empty without a catalog
 * @param changed number of changed resources
 * @param failed number of failed resources
 * @param pending number of changes that were held, or skipped by noop
 * @param held whether guarded changes wait for a turn, which is also possible in a failed run
 * @param failure why it failed, as a phrase; empty if it did not
 */
public record PuppetRun(
    long started,
    long ended,
    String version,
    String environment,
    long changed,
    long failed,
    long pending,
    Outcome outcome,
    boolean held,
    String failure) {
  /** Seconds since the epoch have ten digits from 2001 to 2286. */
  private static final int TIMESTAMP_DIGITS = 10;

  /** How far the clock of a Puppet server may be ahead, s. */
  private static final long CLOCK_SKEW = 86_400;

  /** What the run has done with its catalog. */
  public enum Outcome {
    APPLIED,
    HELD,
    /** Only compared, whether or not that failed. */
    NOOP,
    FAILED,
    /** There was none, or the run was aborted before its first change. */
    NO_CATALOG,
    /** Applied only a part of it, or another manifest. Such a run is an event, but no state. */
    PARTIAL
  }

  public PuppetRun {
    version = ReportedText.of(version);
    environment = ReportedText.of(environment);
    failure = ReportedText.of(failure);
  }

  public PuppetRun asPartial() {
    return new PuppetRun(
        started,
        ended,
        version,
        environment,
        changed,
        failed,
        pending,
        Outcome.PARTIAL,
        held,
        failure);
  }

  public boolean isFailure() {
    return outcome == Outcome.FAILED || outcome == Outcome.NO_CATALOG || !failure.isEmpty();
  }

  /** Whether the machine has this version now, except for resources that failed. */
  public boolean isInEffect() {
    return switch (outcome) {
      case APPLIED, FAILED -> !held;
      case NOOP -> pending == 0 && !isFailure();
      case HELD, NO_CATALOG, PARTIAL -> false;
    };
  }

  /** Whether the version is the time of the compilation, as without {@code config_version}. */
  public boolean hasDefaultVersion() {
    return version.length() == TIMESTAMP_DIGITS
        && version.charAt(0) != '0'
        && version.chars().allMatch(c -> c >= '0' && c <= '9')
        && Long.parseLong(version) <= ended + CLOCK_SKEW;
  }

  /** The version for people. Puppet's default tells them less than the environment does. */
  public String shownVersion() {
    return hasDefaultVersion() && !environment.isEmpty() ? "environment " + environment : version;
  }
}
