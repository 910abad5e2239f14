package io.discovery.document;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Reads the tokens of HCL 1. Messages never quote the text, which may contain secrets. Used by one
 * thread.
 */
final class HclScanner {
  /** Returned at the end of the text. {@link Utf8} refuses texts that contain it. */
  static final char END = 0;

  private static final String ESCAPES = "abfnrtv\\\"";
  private static final String ESCAPED = "\007\b\f\n\r\t\013\\\"";

  private final String source;
  private final String text;
  private int offset;
  private int line = 1;
  private int lineStart;

  HclScanner(String source, char[] text) {
    this.source = source;
    this.text = new String(text).replace("\r\n", "\n");
  }

  Position position() {
    return new Position(line, offset - lineStart + 1);
  }

  DocumentException refuse(Position at, String reason, String remedy) {
    return JsonDocument.refuse(source, at, "", reason, remedy);
  }

  /** Skips white space and comments, and returns the first character of the next token. */
  char peek() throws DocumentException {
    while (true) {
      if (Character.isWhitespace(current())) {
        take();
      } else if (current() == '#' || text.startsWith("//", offset)) {
        restOfLine();
      } else if (text.startsWith("/*", offset)) {
        int end = text.indexOf("*/", offset + 2);
        if (end < 0) {
          throw refuse(position(), "the comment is never closed", "end it with */");
        }
        while (offset < end + 2) {
          take();
        }
      } else {
        return current();
      }
    }
  }

  /** Consumes the next token if it is this character. */
  boolean accept(char token) throws DocumentException {
    boolean found = peek() == token;
    if (found) {
      take();
    }
    return found;
  }

  /** Reads an identifier or a number; empty if there is neither. */
  String word() {
    int from = offset;
    while (Character.isLetterOrDigit(current()) || "_-+.".indexOf(current()) >= 0) {
      take();
    }
    return text.substring(from, offset);
  }

  /** Reads a quoted string. An interpolation is kept as it is written, and may contain quotes. */
  String string() throws DocumentException {
    Position at = position();
    take();
    // Octal and \x escapes denote bytes, so the string is assembled in UTF-8.
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int from = offset;
    int braces = 0;
    while (true) {
      char c = take();
      if (c == END || (c == '\n' && braces == 0)) {
        throw refuse(
            at,
            "the string is never closed",
            braces == 0
                ? "end it with a double quote on the same line, or use <<EOF"
                : "close its ${ with }");
      }
      if (c == '{' && (braces > 0 || text.charAt(offset - 2) == '$')) {
        braces++;
      } else if (c == '}' && braces > 0) {
        braces--;
      } else if (braces == 0 && (c == '"' || c == '\\')) {
        bytes.writeBytes(text.substring(from, offset - 1).getBytes(StandardCharsets.UTF_8));
        if (c == '"') {
          return bytes.toString(StandardCharsets.UTF_8);
        }
        escape(bytes);
        from = offset;
      }
    }
  }

  private void escape(ByteArrayOutputStream out) throws DocumentException {
    Position at = position();
    if (Character.isDigit(current())) {
      out.write(code(at, 3, 8, 0xff));
      return;
    }
    char kind = take();
    if (kind == 'x') {
      out.write(code(at, 2, 16, 0xff));
    } else if (kind == 'u' || kind == 'U') {
      int point = code(at, kind == 'u' ? 4 : 8, 16, Character.MAX_CODE_POINT);
      out.writeBytes(Character.toString(point).getBytes(StandardCharsets.UTF_8));
    } else if (ESCAPES.indexOf(kind) >= 0) {
      out.write(ESCAPED.charAt(ESCAPES.indexOf(kind)));
    } else {
      throw invalidEscape(at);
    }
  }

  private int code(Position at, int digits, int radix, int max) throws DocumentException {
    int code = 0;
    for (int i = 0; i < digits; i++) {
      int digit = Character.digit(take(), radix);
      code = code * radix + digit;
      if (digit < 0 || code > max) {
        throw invalidEscape(at);
      }
    }
    return code;
  }

  private DocumentException invalidEscape(Position at) {
    return refuse(at, "invalid escape sequence", "write \\\\ for a backslash");
  }

  /**
   * Reads {@code <<EOF}, or {@code <<-EOF}, which removes the indentation of the closing marker if
   * every line has it.
   */
  String heredoc() throws DocumentException {
    Position at = position();
    String opening = restOfLine();
    if (!opening.matches("<<-?\\w+")) {
      throw refuse(at, "invalid start of a heredoc", "write <<EOF at the end of the line");
    }
    boolean indented = opening.charAt(2) == '-';
    String marker = opening.substring(indented ? 3 : 2);
    List<String> lines = new ArrayList<>();
    while (current() != END) {
      String next = restOfLine();
      if (next.stripLeading().equals(marker)) {
        String indent = next.substring(0, next.length() - marker.length());
        int cut =
            indented && lines.stream().allMatch(each -> each.startsWith(indent))
                ? indent.length()
                : 0;
        return lines.stream().map(each -> each.substring(cut) + "\n").collect(Collectors.joining());
      }
      lines.add(next);
    }
    throw refuse(
        at,
        "the heredoc is never closed",
        "end it with a line that contains only its marker, such as EOF");
  }

  private String restOfLine() {
    int from = offset;
    while (current() != END && current() != '\n') {
      take();
    }
    String rest = text.substring(from, offset);
    take();
    return rest;
  }

  private char current() {
    return offset < text.length() ? text.charAt(offset) : END;
  }

  private char take() {
    char c = current();
    offset += c == END ? 0 : 1;
    if (c == '\n') {
      line++;
      lineStart = offset;
    }
    return c;
  }
}
