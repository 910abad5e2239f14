package io.discovery.document;

/** A position in a text; line and column start at 1. */
public record Position(int line, int column) {
  public static final Position START = new Position(1, 1);
}
