package io.discovery.templates;

import com.samskivert.mustache.MustacheException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes a failure of JMustache without its message. That message quotes a tag, which after a
 * missing brace is any part of the content, and the content is a secret.
 */
final class MustacheFailure {
  /** By the beginning of JMustache's message, because all syntax errors have one type. */
  private static final Map<String, String> REASONS =
      Map.of(
          "Invalid tag name", "a tag is not closed on its line",
          "Invalid tag: empty", "a tag is empty",
          "Invalid triple-mustache", "a tag begins with three braces, but ends with two",
          "Invalid delimiter", "a {{=…=}} tag does not set two delimiters of one or two characters",
          "Section missing close", "a section is not closed",
          "Inverted section missing close", "a section is not closed",
          "Section close tag with no open", "a closing tag has no section",
          "Section close tag with mismatched", "a closing tag does not match the open section");

  private static final Pattern LINE = Pattern.compile(" @ line ([0-9]+)\\z");

  /** A misspelt source or field. Other tags may have values, as in {@code a.equals.VALUE}. */
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z_]{1,24}");

  private MustacheFailure() {}

  static String why(RuntimeException failure) {
    return switch (failure) {
      case MustacheException.Context it ->
          "%s names no source or field (line %s)"
              .formatted(
                  PLAIN_NAME.matcher(it.key).matches() ? "the tag '" + it.key + "'" : "a tag",
                  it.lineNo);
      case UnsupportedOperationException _ ->
          "a tag includes another template, which is not supported";
      default -> ofSyntax(String.valueOf(failure.getMessage()));
    };
  }

  private static String ofSyntax(String message) {
    String reason =
        REASONS.entrySet().stream()
            .filter(it -> message.startsWith(it.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse("a tag is invalid");
    Matcher line = LINE.matcher(message);
    return line.find() ? "%s (line %s)".formatted(reason, line.group(1)) : reason;
  }
}
