package io.discovery.document;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Reads documents that contain users' data instead of settings. They may be empty, and may have any
 * value at the top. Thread-safe.
 */
public final class DataDocuments {
  /** The key that copies the members of other mappings (YAML 1.1, merge key). */
  private static final String MERGE = "<<";

  private DataDocuments() {}

  /** Reads JSON; an empty document is {@link Value.Null}. */
  public static Value json(String source, byte[] bytes) throws DocumentException {
    return orNull(source, () -> JsonDocument.read(source, bytes));
  }

  /** Reads YAML and resolves its merge keys; an empty document is {@link Value.Null}. */
  public static Value yaml(String source, byte[] bytes) throws DocumentException {
    return merged(source, orNull(source, () -> YamlDocument.read(source, bytes)), 0);
  }

  private static Value orNull(String source, ReadGuard.Reader<Value> parser)
      throws DocumentException {
    try {
      return parser.read();
    } catch (DocumentException e) {
      if (e.problem().equals(SyntaxProblems.nothing(source).problem())) {
        return new Value.Null(Position.START);
      }
      throw e;
    }
  }

  private static Value merged(String source, Value value, int depth) throws DocumentException {
    // The parser limits the depth of the text. Aliases can nest values deeper than that.
    if (depth > 2 * JsonDocument.MAX_DEPTH) {
      throw JsonDocument.refuse(
          source, value.at(), "", "aliases are nested too deeply", "use fewer aliases");
    }
    if (value instanceof Value.Arr list) {
      List<Value> items = new ArrayList<>();
      for (Value item : list.items()) {
        items.add(merged(source, item, depth + 1));
      }
      return new Value.Arr(list.at(), items);
    }
    if (!(value instanceof Value.Obj object)) {
      return value;
    }
    LinkedHashMap<String, Value.Member> members = new LinkedHashMap<>();
    for (Map.Entry<String, Value.Member> each : object.members().entrySet()) {
      Value inner = merged(source, each.getValue().value(), depth + 1);
      List<Value> others = inner instanceof Value.Arr list ? list.items() : List.of(inner);
      if (each.getKey().equals(MERGE) && others.stream().allMatch(Value.Obj.class::isInstance)) {
        others.forEach(other -> ((Value.Obj) other).members().forEach(members::putIfAbsent));
      } else {
        members.put(each.getKey(), new Value.Member(each.getValue().keyAt(), inner));
      }
    }
    return new Value.Obj(object.at(), members);
  }

  /**
   * Reads a file of {@link Properties}, in UTF-8 or else in ISO 8859-1. The last value of a name
   * counts.
   */
  public static Value properties(String source, byte[] bytes) throws DocumentException {
    List<String> lines = decode(Utf8.withoutMark(bytes)).lines().toList();
    LinkedHashMap<String, Value.Member> members = new LinkedHashMap<>();
    // Properties reports no positions, so it gets one entry at a time.
    int first = 0;
    while (first < lines.size()) {
      int last = first;
      String start = lines.get(first).stripLeading();
      boolean comment = start.startsWith("#") || start.startsWith("!");
      while (!comment && last + 1 < lines.size() && isContinued(lines.get(last))) {
        last++;
      }
      Position at = new Position(first + 1, 1);
      Properties one = new Properties();
      try {
        one.load(new StringReader(String.join("\n", lines.subList(first, last + 1))));
      } catch (IllegalArgumentException e) {
        throw JsonDocument.refuse(
            source,
            at,
            "",
            "\\u is not followed by four hexadecimal digits",
            "write a backslash as \\\\");
      } catch (IOException e) {
        throw new UncheckedIOException("reading from memory failed", e);
      }
      for (String name : one.stringPropertyNames()) {
        Value text = new Value.Text(at, Utf8.asStored(one.getProperty(name, "")));
        members.put(Utf8.asStored(name), new Value.Member(at, text));
      }
      first = last + 1;
    }
    return new Value.Obj(Position.START, members);
  }

  private static boolean isContinued(String line) {
    int backslashes = 0;
    while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
      backslashes++;
    }
    return backslashes % 2 == 1;
  }

  private static String decode(byte[] bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }
}
