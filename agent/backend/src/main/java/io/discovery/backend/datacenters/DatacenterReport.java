package io.discovery.backend.datacenters;

import io.discovery.federation.Announcement;
import io.discovery.federation.Reachability;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What a server knows of a datacenter, for operators.
 *
 * @param declared whether the configuration key {@code datacenters} names it
 * @param roundTripMicros -1 if it is unknown
 * @param topics how many of its topics this server follows
 * @param ageMillis age of the oldest of them
 * @param connected the nodes of its servers to which this server has a connection
 */
public record DatacenterReport(
    Reachability reach,
    boolean declared,
    long roundTripMicros,
    int topics,
    long ageMillis,
    List<Announcement.Server> servers,
    Set<String> connected) {
  /** By whole milliseconds, so that equally near datacenters keep their order. */
  public static final Comparator<DatacenterReport> NEAREST_FIRST =
      Comparator.comparingLong((DatacenterReport each) ->
              each.roundTripMicros < 0
                  ? Long.MAX_VALUE
                  : TimeUnit.MICROSECONDS.toMillis(each.roundTripMicros))
          .thenComparing(each -> each.reach.name());

  private static final double MILLIS = 1e3;
  private static final double MICROS = 1e6;

  /** Adds the metrics of this datacenter. */
  public void collect(MetricValues values) {
    values.add(Metric.DATACENTER_REACHABLE, reach.reachable(), reach.name());
    values.add(Metric.DATACENTER_TOPICS, topics, reach.name());
    values.add(Metric.DATACENTER_AGE, ageMillis / MILLIS, reach.name());
    if (roundTripMicros >= 0) {
      values.add(Metric.DATACENTER_ROUND_TRIP, roundTripMicros / MICROS, reach.name());
    }
  }
}
