package io.discovery.document;

import io.discovery.document.SyntaxProblems.Remedies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;

/** Parses strict JSON (RFC 8259) in UTF-8 into {@link Value}s. Thread-safe. */
public final class JsonDocument {
  /** Maximum size of a document in bytes: a thousand times a typical definition file. */
  public static final int MAX_BYTES = 1 << 20;

  /** Maximum nesting depth; definitions need at most six levels. */
  public static final int MAX_DEPTH = 32;

  private final String source;
  private final char[] text;
  private final JsonParser parser;
  private final Remedies remedies;

  private JsonDocument(String source, char[] text, JsonParser parser, Remedies remedies) {
    this.remedies = remedies;
    this.source = source;
    this.text = text;
    this.parser = parser;
  }

  /**
   * Reads one document of at most {@link #MAX_BYTES}.
   *
   * @param source name of the file or request for messages
   * @throws DocumentException if the text is not one JSON document in UTF-8, is too large or nested
   *     too deeply, or repeats a key in an object
   */
  public static Value read(String source, byte[] bytes) throws DocumentException {
    return read(source, bytes, MAX_BYTES);
  }

  /** Like {@link #read(String, byte[])} with another size limit, for responses of the API. */
  public static Value read(String source, byte[] bytes, int maxBytes) throws DocumentException {
    return parse(source, Utf8.decode(source, bytes, maxBytes), Remedies.OF_FILE);
  }

  /**
   * Reads the body of a request, whose size the caller has limited. As in Go, bytes that are not
   * UTF-8 become U+FFFD: scripts send the output of programs in any encoding.
   */
  public static Value readRequest(String source, byte[] body) throws DocumentException {
    String text = new String(Utf8.withoutMark(body), StandardCharsets.UTF_8);
    if (text.indexOf('\0') >= 0) {
      throw refuse(
          source, Position.START, "", "contains a NUL byte", "send uncompressed JSON in UTF-8");
    }
    return parse(source, text.toCharArray(), Remedies.OF_REQUEST);
  }

  /** Like {@link #readRequest}, for an object. As in Go, {@code null} is one without members. */
  public static Value.Obj readRequestObject(String source, byte[] body) throws DocumentException {
    Value value = readRequest(source, body);
    return value instanceof Value.Null
        ? new Value.Obj(value.at(), new LinkedHashMap<>())
        : object(source, value);
  }

  private static Value parse(String source, char[] text, Remedies remedies)
      throws DocumentException {
    try (JsonParser parser = JsonStreams.parser(text)) {
      return new JsonDocument(source, text, parser, remedies).document();
    }
  }

  /** Reads a document whose top level must be an object. */
  public static Value.Obj readObject(String source, byte[] bytes) throws DocumentException {
    return object(source, read(source, bytes));
  }

  static Value.Obj object(String source, Value value) throws DocumentException {
    if (value instanceof Value.Obj object) {
      return object;
    }
    throw refuse(
        source,
        value.at(),
        DisplayText.withoutContent(value),
        "the top level is " + DisplayText.sort(value) + ", not an object",
        "put it under a key, in the form {\"KEY\": ...}");
  }

  static DocumentException refuse(
      String source, Position at, String value, String reason, String remedy) {
    return new DocumentException(new Problem(source, at, "", value, reason, remedy));
  }

  private Value document() throws DocumentException {
    Value value = value(next(), 0);
    Position end = position(parser.currentLocation());
    JsonToken after;
    try {
      after = parser.nextToken();
    } catch (JacksonException e) {
      after = JsonToken.NOT_AVAILABLE;
    }
    if (after != null) {
      throw refuse(
          source,
          end,
          "",
          "there is more text after the end of the document",
          "remove what follows, or check for a bracket closed too early");
    }
    return value;
  }

  private Value value(JsonToken token, int depth) throws DocumentException {
    Position at = position(parser.currentTokenLocation());
    return switch (token) {
      case START_OBJECT -> object(at, nextDepth(at, depth));
      case START_ARRAY -> array(at, nextDepth(at, depth));
      case VALUE_STRING -> new Value.Text(at, text());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Value.Num(at, text());
      case VALUE_TRUE -> new Value.Bool(at, true);
      case VALUE_FALSE -> new Value.Bool(at, false);
      case VALUE_NULL -> new Value.Null(at);
      case END_OBJECT, END_ARRAY, PROPERTY_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
          throw new IllegalStateException("unexpected token " + token);
    };
  }

  private Value.Obj object(Position at, int depth) throws DocumentException {
    LinkedHashMap<String, Value.Member> members = new LinkedHashMap<>();
    while (next() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      Position keyAt = position(parser.currentTokenLocation());
      Value.@Nullable Member first = members.get(name);
      if (first != null) {
        throw new DocumentException(twice(source, name, keyAt, first));
      }
      members.put(name, new Value.Member(keyAt, value(next(), depth)));
    }
    return new Value.Obj(at, members);
  }

  static Problem twice(String source, String name, Position at, Value.Member first) {
    return new Problem(
        source,
        at,
        DisplayText.printable(name),
        "",
        "the key is repeated in this object; it is first set in line " + first.keyAt().line(),
        "keep one of the two");
  }

  private Value.Arr array(Position at, int depth) throws DocumentException {
    List<Value> items = new ArrayList<>();
    JsonToken token = next();
    while (token != JsonToken.END_ARRAY) {
      items.add(value(token, depth));
      token = next();
    }
    return new Value.Arr(at, items);
  }

  private int nextDepth(Position at, int depth) throws DocumentException {
    if (depth == MAX_DEPTH) {
      throw refuse(
          source,
          at,
          "",
          "nested deeper than " + MAX_DEPTH + " levels",
          "check for brackets that are never closed");
    }
    return depth + 1;
  }

  private JsonToken next() throws DocumentException {
    try {
      JsonToken token = parser.nextToken();
      if (token == null) {
        throw SyntaxProblems.nothing(source, remedies);
      }
      return token;
    } catch (JacksonException e) {
      throw SyntaxProblems.explain(source, text, parser, e, remedies);
    }
  }

  private String text() throws DocumentException {
    try {
      return Utf8.asStored(parser.getString());
    } catch (JacksonException e) {
      throw SyntaxProblems.explain(source, text, parser, e, remedies);
    }
  }

  static Position position(@Nullable TokenStreamLocation location) {
    if (location == null) {
      return Position.START;
    }
    return new Position(Math.max(1, location.getLineNr()), Math.max(1, location.getColumnNr()));
  }
}
