package io.discovery.catalog.registry;

/** What an instance is to its clients, before a protect threshold is applied. */
public enum InstanceState {
  PASSING,
  /** It has a warning, and serves. */
  WARNING,
  /** A check keeps it out of DNS: a critical one, or with {@code only_passing} any warning. */
  FAILED,
  /** Maintenance, a drain, or a Puppet run that has not ended. */
  OUT_OF_SERVICE,
  /** It had failed before the turn of a Puppet run drained it. */
  IN_REPAIR,
  /** It has left the catalog with its machine, and is expected back. */
  ABSENT;

  /** The state by the instance's checks, which cannot tell the last two. */
  public static InstanceState of(Instance instance, boolean onlyPassing) {
    if (InstanceSelection.isOutOfService(instance)) {
      return OUT_OF_SERVICE;
    }
    CheckStatus status = instance.status();
    if (!InstanceSelection.isHealthy(status, onlyPassing)) {
      return FAILED;
    }
    return status == CheckStatus.PASSING ? PASSING : WARNING;
  }

  public boolean isHealthy() {
    return this == PASSING || this == WARNING;
  }

  /** Whether it should serve, and cannot. */
  public boolean isDown() {
    return this == FAILED || this == IN_REPAIR || this == ABSENT;
  }
}
