package io.discovery.document;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Explains syntax errors in JSON to users, based on the character at which the parser stopped. The
 * parser's own messages name its classes and options.
 */
final class SyntaxProblems {
  private static final Mistake NO_VALUE =
      new Mistake("not a JSON value", "put text in double quotes");

  private SyntaxProblems() {}

  /** The remedies that depend on where the text comes from. */
  record Remedies(String empty, String cutOff, String comment, String otherFormat) {
    static final Remedies OF_FILE =
        new Remedies(
            "write an object, or remove the file",
            "complete the file; a tool that generates it should write a temporary file and then"
                + " rename it",
            "remove the comment, or move its text to the key \"notes\"",
            "begin the file with `{`, or rename it to *.yaml or *.hcl if it is in that format");

    static final Remedies OF_REQUEST =
        new Remedies(
            "send JSON as the body",
            "send the whole body; check its quoting in the shell, and Content-Length",
            "remove it",
            "send JSON, not YAML, HCL or a form");
  }

  static DocumentException nothing(String source) {
    return nothing(source, Remedies.OF_FILE);
  }

  static DocumentException nothing(String source, Remedies remedies) {
    return JsonDocument.refuse(source, Position.START, "", "it is empty", remedies.empty());
  }

  static DocumentException explain(
      String source, char[] text, JsonParser parser, JacksonException failure, Remedies remedies) {
    TokenStreamLocation stopped = failure.getLocation();
    Position at = JsonDocument.position(stopped == null ? parser.currentLocation() : stopped);
    int offset = offset(text, at);
    char found = offset < text.length ? text[offset] : ' ';
    String message = Objects.requireNonNullElse(failure.getOriginalMessage(), "");
    Mistake mistake = inToken(parser, failure, message, remedies);
    if (mistake == null) {
      mistake =
          atCharacter(previous(text, offset), found, parser.streamReadContext(), message, remedies);
    }
    // A letter or digit may begin a password without quotes; the position shows it well enough.
    boolean shown =
        mistake.namesCharacter()
            && !Character.isLetterOrDigit(found)
            && !Character.isWhitespace(found);
    String value = shown ? "'" + DisplayText.printable(String.valueOf(found)) + "'" : "";
    return JsonDocument.refuse(source, at, value, mistake.reason(), mistake.remedy());
  }

  /** Null if the parser has stopped between two tokens. */
  private static @Nullable Mistake inToken(
      JsonParser parser, JacksonException failure, String message, Remedies remedies) {
    TokenStreamContext context = parser.streamReadContext();
    if (failure instanceof StreamConstraintsException) {
      return new Mistake("a number or key is too long", "shorten it");
    }
    // After a comma, Jackson reports the end of the text with its general exception.
    if (failure instanceof UnexpectedEndOfInputException
        || message.startsWith("Unexpected end-of-input")) {
      String unfinished =
          parser.currentToken() == JsonToken.VALUE_STRING ? "a string" : open(context, "a value");
      return new Mistake("the text ends in the middle of " + unfinished, remedies.cutOff());
    }
    if (message.startsWith("Illegal unquoted character")) {
      return new Mistake(
          "a string contains a line break or control character",
          "add the closing double quote, or write \\n or \\t");
    }
    if (message.contains("escape")) {
      return new Mistake("an invalid JSON escape sequence", "write \\\\ for a \\");
    }
    boolean number =
        message.startsWith("Invalid numeric value") || message.contains("in numeric value");
    if (number && !context.inRoot()) {
      return new Mistake(
          "not a JSON number", "write digits without leading zeros or +, such as 8140 or 0.5");
    }
    return message.startsWith("Non-standard token") ? NO_VALUE : null;
  }

  private static Mistake atCharacter(
      char previous, char found, TokenStreamContext context, String message, Remedies remedies) {
    if (found == '/' || found == '#') {
      return new Mistake("JSON has no comments", remedies.comment(), true);
    }
    if (found == '\'') {
      return new Mistake("the string is in single quotes", "use double quotes");
    }
    if ((found == '}' || found == ']') && previous == ',') {
      return new Mistake("there is a comma before the closing bracket", "remove that comma", true);
    }
    if (found == '}' || found == ']') {
      String reason =
          open(context, "nothing") + " is open here, so this closing bracket does not match";
      return new Mistake(reason, "check the brackets", true);
    }
    if (message.contains("comma to separate")) {
      return new Mistake(
          "a comma is missing before this character", "write a comma between two entries", true);
    }
    if (message.contains("colon to separate")) {
      return new Mistake(
          "a colon must follow the key, but is missing before this character",
          "write \"key\": value",
          true);
    }
    if (context.inObject() && message.contains("double-quote to start")) {
      return new Mistake("a key must be in double quotes", "write \"key\": value");
    }
    return context.inRoot() ? new Mistake("this is not JSON", remedies.otherFormat()) : NO_VALUE;
  }

  private static String open(TokenStreamContext context, String otherwise) {
    return context.inArray() ? "a list" : context.inObject() ? "an object" : otherwise;
  }

  private static char previous(char[] text, int offset) {
    int at = Math.min(offset, text.length) - 1;
    while (at >= 0 && Character.isWhitespace(text[at])) {
      at--;
    }
    return at >= 0 ? text[at] : ' ';
  }

  private static int offset(char[] text, Position at) {
    int line = 1;
    int column = 1;
    for (int i = 0; i < text.length; i++) {
      if (line == at.line() && column == at.column()) {
        return i;
      }
      boolean newline = text[i] == '\n' || (text[i] == '\r' && !followedByNewline(text, i));
      column = newline ? 1 : column + 1;
      line = newline ? line + 1 : line;
    }
    return text.length;
  }

  private static boolean followedByNewline(char[] text, int at) {
    return at + 1 < text.length && text[at + 1] == '\n';
  }

  /**
   * The parts of a message.
   *
   * @param namesCharacter whether the character at which the parser stopped is the mistake
   */
  private record Mistake(String reason, String remedy, boolean namesCharacter) {
    Mistake(String reason, String remedy) {
      this(reason, remedy, false);
    }
  }
}
