package io.discovery.api;

import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts connections and answers. Any thread. */
final class HttpCounters implements MetricValues.Source {
  /** Answers are counted by the first digit of their status. */
  private static final List<String> CLASSES = List.of("1xx", "2xx", "3xx", "4xx", "5xx");

  private static final int CLASS = 100;

  private final List<LongAdder> answers =
      Stream.generate(LongAdder::new).limit(CLASSES.size()).toList();
  private long reads;
  private final LongAdder open = new LongAdder();
  private final LongAdder refused = new LongAdder();

  void answered(int status) {
    answers.get(status / CLASS - 1).increment();
  }

  /** Counts a GET request, also a forwarded one. On the API's event loop, as is {@link #reads}. */
  void read() {
    reads++;
  }

  long reads() {
    return reads;
  }

  void opened() {
    open.increment();
  }

  void closed() {
    open.decrement();
  }

  void refused() {
    refused.increment();
  }

  @Override
  public void collect(MetricValues metrics) {
    for (int i = 0; i < CLASSES.size(); i++) {
      metrics.add(Metric.HTTP_ANSWERS, answers.get(i).sum(), CLASSES.get(i));
    }
    metrics.add(Metric.HTTP_CONNECTIONS, open.sum());
    metrics.add(Metric.HTTP_REFUSED, refused.sum());
  }
}
