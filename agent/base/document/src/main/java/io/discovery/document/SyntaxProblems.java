package io.discovery.document;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.util.Objects;

/**
 * Explains syntax errors in JSON to users, based on the character at which the parser stopped. The
 * parser's own messages name its classes and options.
 */
final class SyntaxProblems {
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
      String source,
      char[] text,
      JsonParser parser,
      JsonProcessingException failure,
      Remedies remedies) {
    JsonLocation stopped = failure.getLocation();
    Position at = JsonDocument.position(stopped == null ? parser.currentLocation() : stopped);
    JsonStreamContext context = parser.getParsingContext();
    if (failure instanceof StreamConstraintsException) {
      return JsonDocument.refuse(source, at, "", "a number or key is too long", "shorten it");
    }
    String message = Objects.requireNonNullElse(failure.getOriginalMessage(), "");
    // After a comma, Jackson reports the end of the text with its general exception.
    if (failure instanceof JsonEOFException || message.startsWith("Unexpected end-of-input")) {
      return JsonDocument.refuse(
          source,
          at,
          "",
          "the text ends in the middle of " + unfinished(context, parser),
          remedies.cutOff());
    }
    return atCharacter(source, text, at, context, message, remedies);
  }

  private static String unfinished(JsonStreamContext context, JsonParser parser) {
    JsonToken last = parser.currentToken();
    if (last == JsonToken.VALUE_STRING) {
      return "a string";
    }
    return context.inArray() ? "a list" : context.inObject() ? "an object" : "a value";
  }

  private static DocumentException atCharacter(
      String source,
      char[] text,
      Position at,
      JsonStreamContext context,
      String message,
      Remedies remedies) {
    if (message.startsWith("Illegal unquoted character")) {
      return JsonDocument.refuse(
          source,
          at,
          "",
          "a string contains a line break or control character",
          "add the closing double quote, or write \\n or \\t");
    }
    if (message.contains("escape")) {
      return JsonDocument.refuse(
          source, at, "", "an invalid JSON escape sequence", "write \\\\ for a \\");
    }
    boolean number =
        message.startsWith("Invalid numeric value") || message.contains("in numeric value");
    if (number && !context.inRoot()) {
      return JsonDocument.refuse(
          source,
          at,
          "",
          "not a JSON number",
          "write digits without leading zeros or +, such as 8140 or 0.5");
    }
    int offset = offset(text, at);
    char found = offset < text.length ? text[offset] : ' ';
    // A letter or digit may begin a password without quotes; the position shows it well enough.
    String shown =
        Character.isLetterOrDigit(found) || Character.isWhitespace(found)
            ? ""
            : "'" + DisplayText.printable(String.valueOf(found)) + "'";
    MessageParts parts = messageParts(text, offset, found, context, message, remedies);
    return JsonDocument.refuse(
        source, at, parts.namesCharacter() ? shown : "", parts.reason(), parts.remedy());
  }

  private static MessageParts messageParts(
      char[] text,
      int offset,
      char found,
      JsonStreamContext context,
      String message,
      Remedies remedies) {
    if (message.startsWith("Non-standard token")) {
      return noValue();
    }
    if (found == '/' || found == '#') {
      return new MessageParts("JSON has no comments", remedies.comment(), true);
    }
    if (found == '\'') {
      return new MessageParts("the string is in single quotes", "use double quotes", false);
    }
    if ((found == '}' || found == ']') && previous(text, offset) == ',') {
      return new MessageParts(
          "there is a comma before the closing bracket", "remove that comma", true);
    }
    if (found == '}' || found == ']') {
      String open = context.inArray() ? "a list" : context.inObject() ? "an object" : "nothing";
      return new MessageParts(
          open + " is open here, so this closing bracket does not match",
          "check the brackets",
          true);
    }
    if (message.contains("comma to separate")) {
      return new MessageParts(
          "a comma is missing before this character", "write a comma between two entries", true);
    }
    if (message.contains("colon to separate")) {
      return new MessageParts(
          "a colon must follow the key, but is missing before this character",
          "write \"key\": value",
          true);
    }
    if (context.inObject() && message.contains("double-quote to start")) {
      return new MessageParts("a key must be in double quotes", "write \"key\": value", false);
    }
    if (context.inRoot()) {
      return new MessageParts("this is not JSON", remedies.otherFormat(), false);
    }
    return noValue();
  }

  private static MessageParts noValue() {
    return new MessageParts("not a JSON value", "put text in double quotes", false);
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
  private record MessageParts(String reason, String remedy, boolean namesCharacter) {}
}
