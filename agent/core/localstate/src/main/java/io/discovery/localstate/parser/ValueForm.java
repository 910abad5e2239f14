package io.discovery.localstate.parser;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The type and limits of a key's value. The parser, the schema and the manual use the same forms.
 */
sealed interface ValueForm {
  /**
   * A string.
   *
   * @param longest characters
   * @param shape the pattern for the whole text, in the regular expression syntax that Java and
   *     ECMA-262 share
   */
  record Text(int longest, Shape shape) implements ValueForm {}

  /**
   * The pattern of a string.
   *
   * @param reason why a string that does not match is refused
   * @param remedy the remedy: what to write instead
   */
  record Shape(Pattern pattern, String reason, String remedy) {
    static final Shape ANY = new Shape(Pattern.compile("(?:)"), "", "");

    static Shape of(String pattern, String reason, String remedy) {
      return new Shape(Pattern.compile("^(?:" + pattern + ")$"), reason, remedy);
    }

    boolean fits(String text) {
      // Not find(): in Java, $ also matches before a line break at the end.
      return equals(ANY) || pattern.matcher(text).matches();
    }
  }

  /** One of some words. */
  record OneOf(List<String> words) implements ValueForm {}

  /** A whole number between two others, as a number or in a string. */
  record Int(long min, long max) implements ValueForm {}

  /** A positive whole number, or a string of that shape. */
  record Count(Shape shape) implements ValueForm {}

  /** Whole numbers between two others. */
  record IntList(long min, long max) implements ValueForm {}

  /**
   * A length of time.
   *
   * @param positive whether zero is refused
   */
  record Time(boolean positive) implements ValueForm {}

  /** {@code true} or {@code false}. */
  record Bool() implements ValueForm {}

  /**
   * A list of strings.
   *
   * @param max of them
   * @param longest characters of each
   */
  record Texts(int max, int longest) implements ValueForm {}

  /**
   * Strings by name.
   *
   * @param max of them
   * @param name what a name must match as a whole
   * @param longest characters of each
   */
  record Pairs(int max, String name, int longest) implements ValueForm {}

  /** Lists of strings by name. */
  record Lists() implements ValueForm {}

  /** An object with keys of its own. */
  record Part(List<DefinitionKey> keys) implements ValueForm {}

  /** A list of objects with these keys. */
  record Parts(List<DefinitionKey> keys) implements ValueForm {}

  /** Objects with such keys, by name. */
  record Named(List<DefinitionKey> keys) implements ValueForm {}

  /** Checks: one, or a list of them. */
  record Checks(boolean many) implements ValueForm {}

  /** An object that only Consul supports; it must have only zero values. */
  record EmptyObject() implements ValueForm {}
}
