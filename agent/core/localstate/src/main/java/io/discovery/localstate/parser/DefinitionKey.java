package io.discovery.localstate.parser;

import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import io.discovery.document.secret.Secret;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One key of a definition. The parser reads values through it, so the schema and the manual always
 * match the parser.
 *
 * @param name the usual spelling; case and underscores are ignored
 * @param defaultValue the default, for the manual; empty if it needs no mention
 * @param description one sentence for the schema and the manual
 * @param others aliases of the key
 */
record DefinitionKey(
    String name, ValueForm form, String defaultValue, String description, List<String> others) {
  /** Maximum length of a text without a lower limit, in characters. */
  private static final int LONGEST = 4096;

  static DefinitionKey of(String name, ValueForm form) {
    return new DefinitionKey(name, form, "", "", List.of());
  }

  static DefinitionKey text(String name) {
    return text(name, LONGEST);
  }

  static DefinitionKey text(String name, int longest) {
    return text(name, longest, ValueForm.Shape.ANY);
  }

  static DefinitionKey text(String name, ValueForm.Shape shape) {
    return text(name, LONGEST, shape);
  }

  static DefinitionKey text(String name, int longest, ValueForm.Shape shape) {
    return of(name, new ValueForm.Text(longest, shape));
  }

  static DefinitionKey oneOf(String name, String... words) {
    return of(name, new ValueForm.OneOf(List.of(words)));
  }

  static DefinitionKey bool(String name) {
    return of(name, new ValueForm.Bool()).byDefault("false");
  }

  static DefinitionKey time(String name) {
    return of(name, new ValueForm.Time(false));
  }

  static DefinitionKey whole(String name, long least, long most) {
    return of(name, new ValueForm.Int(least, most));
  }

  DefinitionKey alias(String other) {
    return new DefinitionKey(name, form, defaultValue, description, List.of(other));
  }

  DefinitionKey byDefault(String text) {
    return new DefinitionKey(name, form, text, description, others);
  }

  DefinitionKey doc(String sentence) {
    return new DefinitionKey(name, form, defaultValue, sentence, others);
  }

  /**
   * Whether the key has another value than the zero value of its type, which clients send for the
   * keys that they do not use.
   */
  boolean given(Fields fields) {
    return given(fields.raw(name));
  }

  private boolean given(@Nullable Value value) {
    return switch (value) {
      case null -> false;
      case Value.Obj object -> form instanceof ValueForm.Part || !object.members().isEmpty();
      case Value.Arr list when list.items().size() == 1 && !(form instanceof ValueForm.Texts) ->
          given(list.items().getFirst());
      case Value.Arr list -> !list.items().isEmpty();
      case Value.Text text when form instanceof ValueForm.Time && !text.text().isEmpty() ->
          !Durations.isZero(text.text());
      case Value other -> !other.isZero();
    };
  }

  /** The text; empty if it is absent or refused. */
  String text(Fields fields) {
    return validated(fields, fields.text(name, ""));
  }

  private String validated(Fields fields, String text) {
    if (text.isEmpty() || !(form instanceof ValueForm.Text(int longest, ValueForm.Shape shape))) {
      return text;
    }
    if (text.length() > longest) {
      refuse(fields, "is longer than " + longest + " characters", "shorten it");
      return "";
    }
    if (!shape.fits(text)) {
      refuse(fields, shape.reason(), shape.remedy());
      return "";
    }
    return text;
  }

  /** Like {@link #text}, for a text that may hold a secret. */
  Secret secret(Fields fields) {
    return Secret.of(validated(fields, SecretFields.text(fields, name).reveal()));
  }

  /** Whether the key is set to true. */
  boolean bool(Fields fields) {
    return fields.bool(name, false);
  }

  /** The duration, or zero if it is absent, empty or refused. */
  Duration time(Fields fields) {
    boolean empty = fields.raw(name) instanceof Value.Text text && text.text().isEmpty();
    return empty ? Duration.ZERO : fields.duration(name, Duration.ZERO);
  }

  /** The number, or the fallback. */
  int whole(Fields fields, int fallback) {
    ValueForm.Int whole = (ValueForm.Int) form;
    return (int) fields.integer(name, fallback, whole.min(), whole.max());
  }

  void refuse(Fields fields, String reason, String remedy) {
    fields.refuse(name, reason, remedy);
  }
}
