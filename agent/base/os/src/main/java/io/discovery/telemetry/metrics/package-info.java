/**
 * Metrics of the agent in Prometheus' format. {@link io.discovery.telemetry.metrics.Metric} lists
 * them, and a feature adds its own as a {@link io.discovery.telemetry.metrics.FeatureMetric}. Each
 * component provides its own values when they are requested.
 *
 * <p><b>Problem.</b> Metrics must cost nothing while they are not requested, and almost nothing
 * where queries are answered by the hundred thousand.
 *
 * <p><b>Design.</b> There is no registry and no background task. A component counts its own events,
 * with adders on which threads do not contend, and implements {@link
 * io.discovery.telemetry.metrics.MetricValues.Source}. For each request the collector creates empty
 * {@link io.discovery.telemetry.metrics.MetricValues} and lets all components add theirs. What a
 * component stores anyway (members, services, terms) is counted only then. The JVM's management
 * beans are loaded with the first request.
 *
 * <p>Names follow the conventions of Prometheus and never change their meaning. A test compares
 * docs/reference/metrics.md with the declarations. Deliberately absent: pushing to statsd and
 * similar systems, for which there are exporters.
 */
@NullMarked
package io.discovery.telemetry.metrics;

import org.jspecify.annotations.NullMarked;
