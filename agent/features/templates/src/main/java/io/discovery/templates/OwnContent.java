package io.discovery.templates;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import io.discovery.templates.Source.Found;
import io.discovery.templates.Source.Member;
import java.io.Writer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Renders Mustache. A template sees only {@link ContentFields}, and has no loader for files. */
final class OwnContent {
  /** Nested sections multiply, and the helper reads no more. */
  static final int MAX_CHARACTERS = 4 << 20;

  /** The machine of a trial. */
  static final Machine SAMPLE =
      new Machine("x", "192.0.2.1", "x", Map.of(), false, List.of("x"), Map.of());

  /** Enough for the positions that a content may name, as in {@code instances.2}. */
  static final int LONG_SAMPLE = 10;

  /** Among optional fields, these would be empty without an error. */
  private static final Pattern UNSUPPORTED =
      Pattern.compile("\\{\\{[#^]?(\\.\\./|[\\w.]+\\.equals\\.[^.}]+\\.)");

  private OwnContent() {}

  /**
   * @param trims whether a key of one line loses its line end
   */
  private record Escaper(Escape escape, boolean trims) implements Mustache.Escaper {
    @Override
    public String escape(String raw) {
      return escape.apply(raw);
    }

    @Override
    public CharSequence escape(CharSequence raw) {
      return escape.apply(trims && raw instanceof KeyText key ? key.line() : raw.toString());
    }
  }

  /**
   * Writes a value unchanged. The syntax of the file is unknown, so it refuses what ends a word or
   * has a meaning in a common one.
   */
  private record OneWord(ContentFields fields) implements Mustache.Escaper {
    private static final Pattern SYNTAX = Pattern.compile("[\\p{Z}\\p{C}\"'`\\\\;#{}$&|<>()]");

    @Override
    public String escape(String raw) {
      return checked(raw, "the field " + fields.lastName());
    }

    @Override
    public CharSequence escape(CharSequence raw) {
      return raw instanceof KeyText key
          ? checked(key.line(), "the key " + key.of().key())
          : escape(raw.toString());
    }

    /** The message does not show the value, which may be a password. */
    private static String checked(String value, String origin) {
      if (SYNTAX.matcher(value).find()) {
        throw new Rendering.Stuck(
            ("the value of %s has a space, a quote or another sign that may have a meaning in the"
                    + " file; write it with three braces to get it unchanged, or set \"escape\"")
                .formatted(origin));
      }
      return value;
    }
  }

  /** Why the text is no template; empty if it is one. */
  static String problem(String content) {
    try {
      var _ =
          Mustache.compiler().withCollector(new ContentFields(SAMPLE, Set.of())).compile(content);
      return "";
    } catch (MustacheException e) {
      return MustacheFailure.why(e);
    }
  }

  /**
   * Why the template would be stuck as soon as its sources have members; empty if it would not. It
   * is tried with empty and with filled values, because a section may depend on them.
   */
  static String problemWithMembers(Template of) {
    if (UNSUPPORTED.matcher(of.content().reveal()).find()) {
      return "a {{…}} tag uses unsupported syntax (either \"../\", or an \"equals\" value that"
          + " contains a dot)";
    }
    String problem = problemWith(of, "", 1);
    return problem.isEmpty()
            || problemWith(of, "x", 1).isEmpty()
            || problemWith(of, "x\n".repeat(LONG_SAMPLE), LONG_SAMPLE).isEmpty()
        ? ""
        : problem;
  }

  private static String problemWith(Template of, String value, int count) {
    List<String> tags = Collections.nCopies(value.isEmpty() ? 0 : count, value);
    Member member =
        new Member(
            "x",
            "x",
            "x",
            "192.0.2.1",
            1,
            1,
            tags,
            Map.of(),
            Map.of(),
            "192.0.2.1",
            "passing",
            "x");
    Found sample =
        new Found(
            Collections.nCopies(count, member),
            IntStream.range(0, count).mapToObj(i -> new Source.Key("x" + i, value, false)).toList(),
            "");
    Map<String, Found> found = new HashMap<>();
    of.sources().keySet().forEach(name -> found.put(name, sample));
    ContentFields fields = new ContentFields(SAMPLE, of.sources().keySet());
    try {
      Object root = new ContentData(of, found, fields, new HashSet<>(), true).root();
      var _ = execute(compiler(fields), of.content().reveal(), root);
      fields.passAllTests();
      var _ = execute(compiler(fields), of.content().reveal(), root);
      return "";
    } catch (Rendering.Stuck e) {
      return String.valueOf(e.getMessage());
    }
  }

  private static Mustache.Compiler compiler(ContentFields fields) {
    return Mustache.compiler()
        .withCollector(fields)
        .withFormatter(OwnContent::format)
        .withEscaper(new Escaper(Escape.NONE, true))
        .strictSections(true)
        .emptyStringIsFalse(true);
  }

  /** JMustache also formats the value of a section, to see whether it is empty. */
  static CharSequence format(Object value) {
    return switch (value) {
      case CharSequence text -> text;
      case Map<?, ?> map -> map.isEmpty() ? "" : new Unprintable("a map or a folder");
      case List<?> list -> list.isEmpty() ? "" : new Unprintable("a list");
      default -> value.toString();
    };
  }

  /** A value that is not empty, but has no text that all formats would understand. */
  private record Unprintable(String kind) implements CharSequence {
    @Override
    public int length() {
      return 1;
    }

    @Override
    public char charAt(int index) {
      return toString().charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return toString().subSequence(start, end);
    }

    @Override
    public String toString() {
      throw new Rendering.Stuck(
          "the content prints %s; print its parts in a section, or name one of them"
              .formatted(kind));
    }
  }

  private static void requireRoom(int characters) {
    if (characters > MAX_CHARACTERS) {
      throw new Rendering.Stuck(
          "the file would be longer than 4 MiB; select less data in the template");
    }
  }

  /**
   * Renders the template's content.
   *
   * @param omitted gets a sentence for each thing that is left out
   * @throws Rendering.Stuck if it names something that does not exist, or grows too long
   */
  static String render(
      Template of, Map<String, Found> found, Machine machine, Set<String> omitted) {
    ContentFields fields = new ContentFields(machine, of.sources().keySet());
    Escape escape = of.escape();
    Mustache.Compiler compiler =
        compiler(fields)
            .withEscaper(
                escape == null ? new OneWord(fields) : new Escaper(escape, escape != Escape.NONE));
    // The fields of documents are optional, and one of many services may lack an instance or a tag.
    // All other names were tried with the declaration.
    if (of.sources().entrySet().stream()
        .anyMatch(it ->
            it.getKey().contains(".")
                || it.getValue().kind() == Source.Kind.SERVICES
                || it.getValue().keys().hasOwnShape())) {
      compiler = lenient(compiler);
    }
    return execute(
        compiler, of.content().reveal(), new ContentData(of, found, fields, omitted, false).root());
  }

  /** Completes the name of a source. */
  static String name(String text, ContentFields fields, Object context, boolean strict) {
    return execute(strict ? compiler(fields) : lenient(compiler(fields)), text, context);
  }

  private static Mustache.Compiler lenient(Mustache.Compiler compiler) {
    return compiler.strictSections(false).defaultValue("");
  }

  /**
   * Collects a bounded text. The lock of a StringWriter would take a fifth of a large rendering.
   */
  private static final class Output extends Writer {
    private final StringBuilder text = new StringBuilder();

    @Override
    public void write(String more) {
      requireRoom(text.length() + more.length());
      text.append(more);
    }

    @Override
    public void write(char[] more, int from, int length) {
      write(new String(more, from, length));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}

    @Override
    public String toString() {
      return text.toString();
    }
  }

  private static String execute(Mustache.Compiler compiler, String content, Object context) {
    Output out = new Output();
    try {
      compiler.compile(content).execute(context, out);
      return out.toString();
    } catch (MustacheException | UnsupportedOperationException e) {
      throw e.getCause() instanceof Rendering.Stuck cause
          ? cause
          : new Rendering.Stuck("the template is broken: " + MustacheFailure.why(e));
    }
  }
}
