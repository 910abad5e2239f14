package io.discovery.config.keys;

import io.discovery.document.Fields;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Reads keys that earlier versions accepted with any value, so that an upgrade cannot stop an
 * agent: a mistake in them is a notice.
 */
final class LenientFields {
  private LenientFields() {}

  /** Passes the object under the key to a reader, whose problems become notices. */
  static <T> T object(Fields parent, String key, T before, BiFunction<Fields, T, T> reader) {
    T read = before;
    for (Value each : items(parent, key)) {
      if (each instanceof Value.Obj object) {
        Problems found = new Problems(parent.problems().source());
        Fields fields = Fields.of(object, parent.pathOf(key), found);
        read = reader.apply(fields, read);
        fields.finishLeniently();
        Stream.concat(found.all().stream(), found.notices().stream())
            .forEach(problem -> notice(parent, problem));
      } else if (!each.isBlank()) {
        parent.notice(
            key,
            "is not an object, and is ignored",
            "write an object, with its keys between { and }");
      }
    }
    return read;
  }

  private static void notice(Fields in, Problem of) {
    in.problems().notice(of.at(), of.key(), of.value(), of.reason(), of.remedy());
  }

  /** The strings of a list, or a single one. Empty ones are left out. */
  static List<String> texts(Fields fields, String key) {
    List<String> texts = new ArrayList<>();
    for (Value each : items(fields, key)) {
      if (each.isBlank()) {
        continue;
      }
      if (each instanceof Value.Text text) {
        texts.add(text.text());
      } else {
        fields.notice(key, "has an entry that is ignored because it is not a string", "quote it");
      }
    }
    return texts;
  }

  private static List<Value> items(Fields fields, String key) {
    return switch (fields.raw(key)) {
      case null -> List.of();
      case Value.Arr list -> list.items();
      case Value one -> List.of(one);
    };
  }
}
