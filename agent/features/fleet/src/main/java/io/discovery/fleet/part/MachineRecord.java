package io.discovery.fleet.part;

import io.discovery.catalog.fleet.PuppetRun;
import org.jspecify.annotations.Nullable;

/**
 * What one machine has reported.
 *
 * @param reported cluster time of its last report, ms
 * @param puppet null if it has reported nothing about Puppet
 * @param applied the last run that {@linkplain PuppetRun#isInEffect took effect}, if one is known
 */
public record MachineRecord(
    long reported,
    @Nullable PuppetStatus puppet,
    @Nullable PuppetRun applied,
    LookupHistory lookups) {
  static final MachineRecord NONE = new MachineRecord(0, null, null, LookupHistory.NONE);

  /** Approximate memory without the lookups. */
  private static final int BYTES = 768;

  /** The last run; null if none is known. */
  public @Nullable PuppetRun lastRun() {
    return puppet == null ? null : puppet.run();
  }

  long bytes() {
    return BYTES + LookupHistory.bytes(lookups.all());
  }
}
