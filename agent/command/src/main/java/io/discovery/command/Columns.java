package io.discovery.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A table with a heading; columns are separated by two spaces. */
public final class Columns {
  private final List<List<Object>> rows = new ArrayList<>();
  private boolean isData;

  /** A last cell that keeps its line breaks. */
  public record Lines(String text) {}

  public Columns(Object... heading) {
    row(heading);
  }

  /** A table without a heading, for stored data such as a key: its times stay as they are. */
  public static Columns plain() {
    Columns columns = new Columns();
    columns.rows.clear();
    columns.isData = true;
    return columns;
  }

  /** Joins {@code key=value} of every entry, sorted by key. */
  public static String pairs(Map<String, String> entries, String between) {
    return new TreeMap<>(entries)
        .entrySet().stream()
            .map(each -> each.getKey() + "=" + each.getValue())
            .collect(Collectors.joining(between));
  }

  /** Adds a row; a cell may be a {@link StatusText}. */
  public void row(Object... cells) {
    rows.add(List.of(cells));
  }

  private String text(PrintWriter out, Object cell) {
    if (cell instanceof Lines(String text)) {
      return TerminalText.of(text);
    }
    return isData
        ? TerminalText.withoutBreaks(TerminalText.of(cell.toString()))
        : TerminalText.line(out, cell.toString());
  }

  public void print(PrintWriter out) {
    List<Integer> widths = new ArrayList<>();
    for (List<Object> row : rows) {
      for (int i = 0; i < row.size(); i++) {
        int width = text(out, row.get(i)).length();
        if (i == widths.size()) {
          widths.add(width);
        } else {
          widths.set(i, Math.max(widths.get(i), width));
        }
      }
    }
    for (List<Object> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.size(); i++) {
        Object cell = row.get(i);
        line.append(cell instanceof StatusText ? StatusText.join(out, cell) : text(out, cell));
        if (i < row.size() - 1) {
          line.repeat(' ', widths.get(i) - text(out, cell).length() + 2);
        }
      }
      out.println(line);
    }
  }
}
