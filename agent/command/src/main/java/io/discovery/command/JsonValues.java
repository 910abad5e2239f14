package io.discovery.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.discovery.document.Value;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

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
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withArrayEmptySeparator("");
    JsonFactory factory = new JsonFactory();
    StringWriter text = new StringWriter();
    try (JsonParser in = factory.createParser(json);
        JsonGenerator out = factory.createGenerator(text)) {
      out.setPrettyPrinter(
          new DefaultPrettyPrinter(separators).withArrayIndenter(lines).withObjectIndenter(lines));
      while (in.nextToken() != null) {
        if (in.currentToken().isNumeric()) {
          out.writeNumber(in.getText());
        } else {
          out.copyCurrentEvent(in);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
