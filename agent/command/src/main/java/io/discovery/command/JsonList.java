package io.discovery.command;

import java.io.PrintWriter;

/**
 * Prints a JSON list while its elements arrive, and keeps none. After a failure the list stays
 * open, so that no reader takes it for complete.
 */
public final class JsonList {
  private final PrintWriter out;
  private boolean empty = true;

  public JsonList(PrintWriter out) {
    this.out = out;
  }

  /** Adds a value, as {@link FormatOption#print} takes it. */
  public void add(Object element) {
    addText(FormatOption.indented(element).indent(4).stripTrailing());
  }

  /** Adds an element that is JSON already. */
  public void addText(String element) {
    out.print((empty ? "[\n" : ",\n") + element);
    empty = false;
  }

  public void end() {
    out.println(empty ? "[]" : "\n]");
  }
}
