package io.discovery.localstate.plugin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the performance data in the output of a plugin. */
public final class PerformanceData {
  /**
   * Maximum number of figures of one check. A plugin that monitors more disks or ports should be
   * split into several checks.
   */
  public static final int MAX_MEASUREMENTS = 64;

  private static final char QUOTE = '\'';

  /** Includes the exponent that many languages print for small numbers. */
  private static final Pattern NUMBER = Pattern.compile("[-+.,0-9]+([eE][-+]?[0-9]+)?");

  /**
   * One figure.
   *
   * @param unit as the plugin prints it, such as {@code s}, {@code %} or {@code MB}; often empty
   */
  public record Measurement(String label, double value, String unit) {}

  private final String text;
  private final SequencedMap<String, Measurement> found = new LinkedHashMap<>();
  private int at;

  private PerformanceData(String text) {
    this.text = text;
  }

  /**
   * All figures in an output, in their order: those on the first line and those after the long
   * text.
   */
  public static List<Measurement> in(String output) {
    int bar = output.indexOf('|');
    if (bar < 0) {
      return List.of();
    }
    int end = output.indexOf('\n');
    StringBuilder data = new StringBuilder();
    if (end < 0) {
      data.append(output, bar + 1, output.length());
    } else {
      if (bar < end) {
        data.append(output, bar + 1, end).append(' ');
      }
      int second = output.indexOf('|', end);
      if (second >= 0) {
        data.append(output, second + 1, output.length());
      }
    }
    return new PerformanceData(data.toString()).read();
  }

  private List<Measurement> read() {
    while (found.size() < MAX_MEASUREMENTS && skipSpace()) {
      String label = label();
      int begin = at;
      while (at < text.length() && !Character.isWhitespace(text.charAt(at))) {
        at++;
      }
      if (!label.isEmpty()) {
        add(label, text.substring(begin, at));
      }
    }
    return List.copyOf(found.values());
  }

  private boolean skipSpace() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at < text.length();
  }

  /** Reads a label and the {@code =} after it; returns an empty text if there is no label. */
  private String label() {
    StringBuilder label = new StringBuilder();
    boolean quoted = text.charAt(at) == QUOTE;
    at += quoted ? 1 : 0;
    while (at < text.length()) {
      char c = text.charAt(at++);
      if (quoted && c == QUOTE) {
        // Two quotes represent one quote.
        if (at == text.length() || text.charAt(at) != QUOTE) {
          quoted = false;
          continue;
        }
        at++;
      } else if (!quoted && c == '=') {
        return label.toString();
      } else if (!quoted && Character.isWhitespace(c)) {
        return "";
      }
      label.append(c);
    }
    return "";
  }

  /** Adds a figure of the form {@code value[unit];warn;crit;min;max}; the limits are ignored. */
  private void add(String label, String word) {
    int end = word.indexOf(';');
    String measurement = end < 0 ? word : word.substring(0, end);
    Matcher number = NUMBER.matcher(measurement);
    int unit = number.lookingAt() ? number.end() : 0;
    try {
      double value = Double.parseDouble(measurement.substring(0, unit));
      if (Double.isFinite(value)) {
        // Metric collectors accept only one figure for each label.
        found.putIfAbsent(label, new Measurement(label, value, measurement.substring(unit)));
      }
    } catch (NumberFormatException e) {
      // Not a number: "U" means unknown, and a comma is ambiguous.
    }
  }
}
