package io.discovery.document;

import java.util.TreeMap;
import tools.jackson.core.io.JsonStringEncoder;

/** Writes {@link Value}s as one line of JSON. Thread-safe. */
public final class ValueJson {
  private final StringBuilder out = new StringBuilder();
  private final String space;
  private final boolean sorted;
  private final int enough;

  private ValueJson(String space, boolean sorted, int enough) {
    this.space = space;
    this.sorted = sorted;
    this.enough = enough;
  }

  /** Without spaces. It ends early once it has {@code enough} characters. */
  public static String compact(Value value, int enough) {
    return new ValueJson("", /* sorted= */ false, enough).write(value).toString();
  }

  /** With a space after commas and colons. */
  public static String spaced(Value value) {
    return new ValueJson(" ", /* sorted= */ false, Integer.MAX_VALUE).write(value).toString();
  }

  /** Equal for values that differ only in their positions and in the order of their keys. */
  public static String canonical(Value value) {
    return new ValueJson("", /* sorted= */ true, Integer.MAX_VALUE).write(value).toString();
  }

  private StringBuilder write(Value value) {
    if (out.length() >= enough) {
      return out;
    }
    String separator = "";
    switch (value) {
      case Value.Null _ -> out.append("null");
      case Value.Bool bool -> out.append(bool.value());
      case Value.Num number -> out.append(number.digits());
      case Value.Text text -> quote(text.text());
      case Value.Arr list -> {
        out.append('[');
        for (Value item : list.items()) {
          out.append(separator);
          write(item);
          separator = "," + space;
        }
        out.append(']');
      }
      case Value.Obj object -> {
        out.append('{');
        for (var each : (sorted ? new TreeMap<>(object.members()) : object.members()).entrySet()) {
          out.append(separator);
          quote(each.getKey());
          out.append(':').append(space);
          write(each.getValue().value());
          separator = "," + space;
        }
        out.append('}');
      }
    }
    return out;
  }

  private void quote(String text) {
    JsonStringEncoder.getInstance().quoteAsString(text, out.append('"'));
    out.append('"');
  }
}
