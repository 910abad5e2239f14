package io.discovery.document;

import java.util.List;
import java.util.SequencedMap;

/**
 * A value of a document, with its position. Objects keep the order of their keys; the parser
 * refuses repeated keys.
 */
public sealed interface Value {
  /** The position at which the value begins. */
  Position at();

  /** An object: its members by key. */
  record Obj(Position at, SequencedMap<String, Member> members) implements Value {}

  /** A member of an object: the position of its key, and its value. */
  record Member(Position keyAt, Value value) {}

  /** A list. */
  record Arr(Position at, List<Value> items) implements Value {}

  /** A string. */
  record Text(Position at, String text) implements Value {}

  /** A number as it was written. */
  record Num(Position at, String digits) implements Value {
    /** The number without exponent and trailing zeros of the fraction. */
    public String plain() {
      return Numbers.plain(digits);
    }
  }

  /** {@code true} or {@code false}. */
  record Bool(Position at, boolean value) implements Value {}

  /** {@code null}. */
  record Null(Position at) implements Value {}
}
