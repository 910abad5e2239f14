package io.discovery.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Parses YAML into the same {@link Value}s as JSON. It uses only the events of the parser, so a
 * document cannot create objects. Plain scalars follow the JSON schema (YAML 1.2, section 10.2):
 * {@code true}, {@code null} and numbers are not strings, while {@code yes}, {@code on} and {@code
 * 012} are strings.
 */
final class YamlDocument {
  /**
   * Maximum number of values in a document, including those that aliases repeat. Otherwise a few
   * lines with aliases of aliases could expand to billions of values.
   */
  private static final int MAX_VALUES = 100_000;

  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

  private static final String OF_YAML = "tag:yaml.org,2002:";

  private final String source;
  private final Parser events;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private int values;

  /** The value of an anchor, and how many values it contains. */
  private record Anchored(Value value, int values) {}

  private YamlDocument(String source, Parser events) {
    this.source = source;
    this.events = events;
  }

  static Value read(String source, byte[] bytes) throws DocumentException {
    String text = new String(Utf8.decode(source, bytes));
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(JsonDocument.MAX_BYTES);
    options.setProcessComments(false);
    try {
      return new YamlDocument(source, new ParserImpl(new StreamReader(text), options)).document();
    } catch (MarkedYAMLException e) {
      Mark mark = e.getProblemMark();
      Position at = mark == null ? Position.START : at(mark);
      Position space = noBreakSpace(text, at.line());
      if (space != null) {
        throw JsonDocument.refuse(
            source,
            space,
            "",
            "not valid YAML: this is a no-break space, which is common in text copied from a web"
                + " page",
            "replace it with a plain space");
      }
      throw JsonDocument.refuse(
          source,
          at,
          "",
          // The parser quotes an unknown tag, which may be a password that begins with !.
          "not valid YAML: " + String.valueOf(e.getProblem()).replaceFirst("(tag handle) .*", "$1"),
          "check the indentation and the quotes");
    } catch (YAMLException e) {
      String first = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      throw JsonDocument.refuse(
          source, Position.START, "", "not valid YAML: " + first, "look for control characters");
    }
  }

  /**
   * The position of a no-break space. The parser reports it in the same line or in the next one.
   */
  private static @Nullable Position noBreakSpace(String text, int noticed) {
    List<String> lines = text.lines().limit(noticed).toList();
    for (int line = lines.size(); line > 0 && line >= noticed - 1; line--) {
      int column = lines.get(line - 1).indexOf('\u00a0');
      if (column >= 0) {
        return new Position(line, column + 1);
      }
    }
    return null;
  }

  private static Position at(Mark mark) {
    return new Position(mark.getLine() + 1, mark.getColumn() + 1);
  }

  private static Position at(Event event) {
    return at(event.getStartMark());
  }

  private Value document() throws DocumentException {
    Event _ = events.getEvent();
    if (events.peekEvent().is(Event.ID.StreamEnd)) {
      throw SyntaxProblems.nothing(source);
    }
    Event _ = events.getEvent();
    Value value = value(0);
    Event _ = events.getEvent();
    Event after = events.getEvent();
    if (!after.is(Event.ID.StreamEnd)) {
      throw refuse(after, "", "a second document begins here", "put it into a file of its own");
    }
    return value;
  }

  private DocumentException refuse(Event event, String value, String reason, String remedy) {
    return JsonDocument.refuse(source, at(event), value, reason, remedy);
  }

  private Value value(int depth) throws DocumentException {
    Event event = events.getEvent();
    int before = values;
    count(event, 1);
    if (event instanceof AliasEvent alias) {
      return repeated(alias);
    }
    NodeEvent node = (NodeEvent) event;
    Value value =
        switch (node) {
          case ScalarEvent scalar -> scalar(scalar);
          case MappingStartEvent start -> object(start, nextDepth(start, depth));
          case SequenceStartEvent start -> list(start, nextDepth(start, depth));
          default -> throw new IllegalStateException("unexpected event " + node);
        };
    if (node.getAnchor() != null) {
      anchors.put(node.getAnchor(), new Anchored(value, values - before));
    }
    return value;
  }

  private void count(Event event, int more) throws DocumentException {
    values += more;
    if (values > MAX_VALUES) {
      throw refuse(
          event,
          "",
          "contains more than " + MAX_VALUES + " values, including those that aliases repeat",
          "split the file, or use fewer aliases");
    }
  }

  private Value repeated(AliasEvent alias) throws DocumentException {
    Anchored anchored = anchors.get(alias.getAnchor());
    if (anchored == null) {
      throw refuse(
          alias,
          "",
          "this YAML alias (*NAME) refers to an anchor that is not yet fully defined",
          "define the anchor (&NAME) first, or put text that begins with * in quotes");
    }
    count(alias, anchored.values());
    return anchored.value();
  }

  private int nextDepth(CollectionStartEvent start, int depth) throws DocumentException {
    if (depth == JsonDocument.MAX_DEPTH) {
      throw refuse(
          start,
          "",
          "nested deeper than " + JsonDocument.MAX_DEPTH + " levels",
          "check the indentation");
    }
    refuseTag(start, start.getTag(), start instanceof MappingStartEvent ? "map" : "seq");
    return depth + 1;
  }

  private void refuseTag(Event event, @Nullable String tag, String usual) throws DocumentException {
    if (tag != null && !tag.equals("!") && !tag.equals(OF_YAML + usual)) {
      throw refuse(
          event,
          "",
          "YAML tags (!NAME) are not supported",
          "remove the tag, or put text that begins with ! in quotes");
    }
  }

  private Value.Arr list(Event start, int depth) throws DocumentException {
    List<Value> items = new ArrayList<>();
    while (!events.peekEvent().is(Event.ID.SequenceEnd)) {
      items.add(value(depth));
    }
    Event _ = events.getEvent();
    return new Value.Arr(at(start), items);
  }

  private Value.Obj object(Event start, int depth) throws DocumentException {
    LinkedHashMap<String, Value.Member> members = new LinkedHashMap<>();
    boolean inBraces = ((MappingStartEvent) start).isFlow();
    int plainEnd = Integer.MIN_VALUE;
    while (!events.peekEvent().is(Event.ID.MappingEnd)) {
      Event key = events.getEvent();
      if (!(key instanceof ScalarEvent scalar)) {
        throw refuse(key, "", "a key must be a plain string", "write the key as a string");
      }
      String name = Utf8.asStored(scalar.getValue());
      Value.@Nullable Member first = members.get(name);
      if (first != null) {
        throw new DocumentException(JsonDocument.twice(source, name, at(key), first));
      }
      Event next = events.peekEvent();
      boolean isPlain = next instanceof ScalarEvent text && text.isPlain();
      boolean lacksValue = isPlain && ((ScalarEvent) next).getValue().isEmpty();
      // {password: ab,cd} and {password: ab,cd: ef} have a key cd, and {password:ab} has one key.
      boolean followsValue = key.getStartMark().getIndex() == plainEnd + 1;
      boolean suspect =
          scalar.isPlain() && (name.contains(":") || (inBraces && (lacksValue || followsValue)));
      plainEnd = isPlain ? next.getEndMark().getIndex() : Integer.MIN_VALUE;
      members.put(name, new Value.Member(at(key), value(depth), suspect));
    }
    Event _ = events.getEvent();
    return new Value.Obj(at(start), members);
  }

  private Value scalar(ScalarEvent scalar) throws DocumentException {
    refuseTag(scalar, scalar.getTag(), "str");
    Position at = at(scalar);
    String text = Utf8.asStored(scalar.getValue());
    if (scalar.getScalarStyle() != ScalarStyle.PLAIN || scalar.getTag() != null) {
      return new Value.Text(at, text);
    }
    return switch (text) {
      case "", "~", "null" -> new Value.Null(at);
      case "true" -> new Value.Bool(at, true);
      case "false" -> new Value.Bool(at, false);
      default ->
          NUMBER.matcher(text).matches() ? new Value.Num(at, text) : new Value.Text(at, text);
    };
  }
}
