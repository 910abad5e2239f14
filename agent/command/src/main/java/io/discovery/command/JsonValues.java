package io.discovery.command;

import io.discovery.document.JsonStreams;
import io.discovery.document.Value;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/** JSON that a verb passes on with all its members, and that therefore has no record. */
public final class JsonValues {
  private JsonValues() {}

  public static @Nullable Value member(Value of, String key) {
    Value.Member member = of instanceof Value.Obj object ? object.members().get(key) : null;
    return member == null ? null : member.value();
  }

  /** A member as text; empty if it is missing, null, a list or an object. */
  public static String text(Value of, String key) {
    return switch (member(of, key)) {
      case Value.Text t -> t.text();
      case Value.Num n -> n.digits();
      case Value.Bool b -> Boolean.toString(b.value());
      case null, default -> "";
    };
  }

  /** Returns valid JSON with Consul's indentation. */
  public static String indented(String json) {
    DefaultIndenter lines = new DefaultIndenter("    ", "\n");
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
            .withArrayEmptySeparator("");
    var printer =
        new DefaultPrettyPrinter(separators).withArrayIndenter(lines).withObjectIndenter(lines);
    StringWriter text = new StringWriter();
    try (JsonParser in = JsonStreams.parser(json.toCharArray());
        JsonGenerator out = JsonStreams.generator(text, printer)) {
      while (in.nextToken() != null) {
        if (in.currentToken().isNumeric()) {
          out.writeNumber(in.getString());
        } else {
          out.copyCurrentEvent(in);
        }
      }
    }
    return text.toString();
  }
}
