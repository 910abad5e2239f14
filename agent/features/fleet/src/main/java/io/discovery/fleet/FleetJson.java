package io.discovery.fleet;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The answers below {@code /v1/fleet}. Times are as in RFC 3339, and empty if they are unknown. */
public interface FleetJson {
  /** Puppet on all machines; the version with the most machines is first. */
  record Versions(List<VersionGroup> versions, List<MachineVersion> machines, List<String> notes) {}

  /**
   * The machines with one version.
   *
   * @param states their number in each state
   */
  record VersionGroup(
      String version, String environment, int machines, Map<String, Integer> states) {}

  /**
   * Puppet on one machine.
   *
   * @param version that of the last run that took effect; empty if it is unknown
   * @param lastRunVersion that of the last run, also if its changes were held
   * @param state the first of the flags, or ok
   * @param flags some of failed, down, held, disabled, overdue, noop and unknown
   * @param status passing, warning, critical or unknown
   * @param pending changes that were held, or skipped by noop
   */
  record MachineVersion(
      String node,
      String version,
      String environment,
      String lastRunVersion,
      String lastRun,
      String state,
      List<String> flags,
      String status,
      long changed,
      long failed,
      long pending,
      String message) {}

  /**
   * The machines that have asked for a service; the latest is first.
   *
   * @param since the beginning of the record
   * @param notes what the list lacks
   */
  record ServiceConsumers(
      String service, String since, List<ServiceConsumer> consumers, List<String> notes) {}

  /**
   * A machine that has asked for a service.
   *
   * @param node its name, or its address if it has no node
   * @param via some of dns, http, query, template and puppet
   * @param through the machine whose agent has answered last, if that is another one
   */
  record ServiceConsumer(
      String node, String datacenter, String last, List<String> via, String through) {}

  /** Formats seconds since the epoch, which a machine with a wrong clock may have reported. */
  static String time(long seconds) {
    return seconds <= 0 || seconds > Instant.MAX.getEpochSecond()
        ? ""
        : Instant.ofEpochSecond(seconds).toString();
  }
}
