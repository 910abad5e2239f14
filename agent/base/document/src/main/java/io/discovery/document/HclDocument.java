package io.discovery.document;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * Parses HCL 1, the syntax of Consul's rules and configuration, into {@link Value}s. Thread-safe.
 *
 * <p>A label is a nested object: {@code key "a" { x = 1 }} equals {@code {"key": {"a": {"x": 1}}}}.
 * Repeated blocks become a list of objects, and repeated lists are concatenated. Any other repeated
 * key is refused. Size and depth are limited as in {@link JsonDocument}.
 */
public final class HclDocument {
  private static final Pattern DECIMAL =
      Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]*)?([eE][-+]?[0-9]+)?");

  /** These digits always fit into a long. */
  private static final Pattern OCTAL_OR_HEX =
      Pattern.compile("-?0([0-7]{1,20}|[xX]\\p{XDigit}{1,15})");

  private final String source;
  private final HclScanner scanner;

  private HclDocument(String source, char[] text) {
    this.source = source;
    this.scanner = new HclScanner(source, text);
  }

  /**
   * Reads a document. As in HCL 1, a text that begins with a brace is JSON.
   *
   * @param source name of the file or request for messages
   * @throws DocumentException if the text is invalid, too large or nested too deeply
   */
  public static Value.Obj readObject(String source, byte[] bytes) throws DocumentException {
    HclDocument document = new HclDocument(source, Utf8.decode(source, bytes));
    return document.scanner.peek() == '{'
        ? JsonDocument.readObject(source, bytes)
        : document.object(Position.START, HclScanner.END, 1);
  }

  private Value.Obj object(Position at, char closing, int depth) throws DocumentException {
    Map<String, List<Value.Member>> items = new LinkedHashMap<>();
    while (!closes(at, closing)) {
      Position keyAt = scanner.position();
      String key =
          key("a key is expected", "write `key = value` or `key { }`, and check the braces");
      Value value = scanner.accept('=') ? value(depth) : block(depth);
      items.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Value.Member(keyAt, value));
      scanner.accept(',');
    }
    SequencedMap<String, Value.Member> members = new LinkedHashMap<>();
    for (var each : items.entrySet()) {
      members.put(each.getKey(), merged(source, each.getKey(), each.getValue()));
    }
    return new Value.Obj(at, members);
  }

  /** The value of a key that an object has once or several times. */
  static Value.Member merged(String source, String key, List<Value.Member> occurrences)
      throws DocumentException {
    Value.Member first = occurrences.getFirst();
    if (occurrences.size() == 1) {
      return first;
    }
    List<Value> items = new ArrayList<>();
    for (Value.Member each : occurrences) {
      switch (each.value()) {
        case Value.Obj block -> items.add(block);
        case Value.Arr list -> items.addAll(list.items());
        case Value _ ->
            throw new DocumentException(
                JsonDocument.twice(source, key, occurrences.get(1).keyAt(), first));
      }
    }
    return new Value.Member(first.keyAt(), new Value.Arr(first.value().at(), items));
  }

  /** Reads the labels and the body of a block. */
  private Value block(int depth) throws DocumentException {
    if (scanner.peek() == '{') {
      return value(depth);
    }
    Position at = scanner.position();
    String label =
        key("\"=\" or \"{\" is missing after a key", "write `key = value` or `key \"name\" { }`");
    SequencedMap<String, Value.Member> members = new LinkedHashMap<>();
    members.put(label, new Value.Member(at, block(nextDepth(at, depth))));
    return new Value.Obj(at, members);
  }

  private String key(String reason, String remedy) throws DocumentException {
    char first = scanner.peek();
    if (first == '"') {
      return scanner.string();
    }
    if (!Character.isLetter(first) && first != '_') {
      throw scanner.refuse(scanner.position(), reason, remedy);
    }
    return scanner.word();
  }

  private Value value(int depth) throws DocumentException {
    char first = scanner.peek();
    Position at = scanner.position();
    if (scanner.accept('{')) {
      return object(at, '}', nextDepth(at, depth));
    }
    if (scanner.accept('[')) {
      return list(at, nextDepth(at, depth));
    }
    return switch (first) {
      case '"' -> new Value.Text(at, scanner.string());
      case '<' -> new Value.Text(at, scanner.heredoc());
      default -> literal(at, scanner.word());
    };
  }

  private Value literal(Position at, String word) throws DocumentException {
    if (word.equals("true") || word.equals("false")) {
      return new Value.Bool(at, word.equals("true"));
    }
    if (OCTAL_OR_HEX.matcher(word).matches()) {
      return new Value.Num(at, Long.decode(word).toString());
    }
    if (DECIMAL.matcher(word).matches()) {
      // Unlike JSON, HCL allows a point without digits after it.
      return new Value.Num(at, word.replaceFirst("\\.(?![0-9])", ""));
    }
    throw scanner.refuse(at, "a value is expected", "write strings in double quotes");
  }

  private Value.Arr list(Position at, int depth) throws DocumentException {
    List<Value> items = new ArrayList<>();
    boolean separated = true;
    while (!closes(at, ']')) {
      if (!separated) {
        throw scanner.refuse(
            scanner.position(),
            "a comma or \"]\" is missing",
            "separate the entries of a list by commas");
      }
      items.add(value(depth));
      separated = scanner.accept(',');
    }
    return new Value.Arr(at, items);
  }

  private boolean closes(Position opened, char closing) throws DocumentException {
    if (scanner.accept(closing)) {
      return true;
    }
    if (scanner.peek() == HclScanner.END) {
      throw scanner.refuse(opened, "the bracket is never closed", "add the missing " + closing);
    }
    return false;
  }

  private int nextDepth(Position at, int depth) throws DocumentException {
    if (depth == JsonDocument.MAX_DEPTH) {
      throw scanner.refuse(
          at,
          "nested deeper than " + JsonDocument.MAX_DEPTH + " levels",
          "check for brackets that are never closed");
    }
    return depth + 1;
  }
}
