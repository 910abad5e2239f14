package io.discovery.telemetry.metrics;

import java.util.Locale;
import java.util.Map;

/**
 * Writes metrics in Prometheus' text format, version 0.0.4: for each metric a line with its help
 * text, one with its type, and its values.
 */
public final class Exposition {
  /** Content type of the text. */
  public static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

  /** Whole numbers up to this one are exact in a double. */
  private static final double MAX_EXACT = 1L << 53;

  private final StringBuilder out = new StringBuilder(1 << 14);

  private Exposition() {}

  /** Writes all metrics that have a value. */
  public static String of(MetricValues values) {
    Exposition text = new Exposition();
    for (MetricFamily metric : values.families()) {
      text.metric(metric, values);
    }
    return text.out.toString();
  }

  private void metric(MetricFamily metric, MetricValues values) {
    boolean first = true;
    for (MetricValues.Value value : values.of(metric)) {
      if (first) {
        String name = metric.published();
        out.append("# HELP ").append(name).append(' ').append(metric.help()).append('\n');
        String type = metric.kind().name().toLowerCase(Locale.ROOT);
        out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
        first = false;
      }
      value(metric.published(), value);
    }
  }

  private void value(String name, MetricValues.Value value) {
    DurationHistogram.Counted counted = value.counted();
    if (counted == null) {
      line(name, value, "", value.value());
      return;
    }
    for (int i = 0; i < counted.bounds().length; i++) {
      line(name + "_bucket", value, number(counted.bounds()[i]), (double) counted.upTo()[i]);
    }
    line(name + "_sum", value, "", counted.seconds());
    line(name + "_count", value, "", (double) counted.count());
  }

  /**
   * Writes one line.
   *
   * @param bound upper bound of a histogram's bucket, or empty
   */
  private void line(String name, MetricValues.Value value, String bound, double number) {
    out.append(name);
    char next = '{';
    for (Map.Entry<String, String> label : value.labels().entrySet()) {
      out.append(next).append(label.getKey()).append("=\"");
      escaped(label.getValue());
      out.append('"');
      next = ',';
    }
    if (!bound.isEmpty()) {
      out.append(next).append("le=\"").append(bound).append('"');
      next = ',';
    }
    out.append(next == ',' ? "} " : " ").append(number(number)).append('\n');
  }

  private void escaped(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '\\' -> out.append("\\\\");
        case '"' -> out.append("\\\"");
        case '\n' -> out.append("\\n");
        default -> out.append(c);
      }
    }
  }

  private static String number(double number) {
    if (Double.isInfinite(number)) {
      return number > 0 ? "+Inf" : "-Inf";
    }
    return number == Math.rint(number) && Math.abs(number) < MAX_EXACT
        ? Long.toString((long) number)
        : Double.toString(number);
  }
}
