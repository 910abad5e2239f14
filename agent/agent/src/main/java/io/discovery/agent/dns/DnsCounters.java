package io.discovery.agent.dns;

import io.discovery.dns.Transport;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts DNS responses. Any thread; counting takes a few nanoseconds. */
final class DnsCounters implements MetricValues.Source {
  /** Byte of the header whose lower half is the response code (RFC 1035 §4.1.1). */
  private static final int CODE_BYTE = 3;

  private static final int CODES = 16;

  /** Names of the codes that this server uses; other codes are shown as numbers. */
  private static final List<String> NAMES =
      List.of("NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED");

  private final Counts datagrams = new Counts();
  private final Counts streams = new Counts();

  private static final class Counts {
    final List<LongAdder> byCode = Stream.generate(LongAdder::new).limit(CODES).toList();
    final LongAdder dropped = new LongAdder();
  }

  private Counts of(Transport transport) {
    return switch (transport) {
      case UDP -> datagrams;
      case TCP -> streams;
    };
  }

  /** Counts a response, which begins at the first byte of the buffer. */
  void answered(Transport transport, ByteBuffer answer) {
    of(transport).byCode.get(answer.get(CODE_BYTE) & (CODES - 1)).increment();
  }

  /** Counts a query without a response. */
  void dropped(Transport transport) {
    of(transport).dropped.increment();
  }

  @Override
  public void collect(MetricValues metrics) {
    for (Transport each : Transport.values()) {
      String transport = each.name().toLowerCase(Locale.ROOT);
      for (int code = 0; code < CODES; code++) {
        long count = of(each).byCode.get(code).sum();
        // The named codes are reported from the start, so that monitoring can compute their rate.
        if (count > 0 || code < NAMES.size()) {
          String name = code < NAMES.size() ? NAMES.get(code) : Integer.toString(code);
          metrics.add(Metric.DNS_ANSWERS, count, transport, name);
        }
      }
      metrics.add(Metric.DNS_DROPPED, of(each).dropped.sum(), transport);
    }
  }
}
