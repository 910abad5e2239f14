package io.discovery.config.schema;

import io.discovery.document.Fields;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.parser.SourceKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One file or option while it is read. All keys in one of its objects share that object's reader.
 */
final class Source {
  private final ConfigSchema schema;
  private final Fields top;
  private final Map<String, Optional<Fields>> objects = new HashMap<>();

  Source(ConfigSchema schema, Value.Obj object, Problems problems) {
    this.schema = schema;
    top = Fields.ofFile(object, problems).known(schema.names()).known(SourceKind.DEFINITION_KEYS);
    objects.put("", Optional.of(top));
  }

  /** Accepts the key at a path. If the source has it, passes on its object and its name there. */
  void ifPresent(String path, BiConsumer<Fields, String> reader) {
    int dot = path.lastIndexOf('.');
    String name = path.substring(dot + 1);
    object(path.substring(0, Math.max(0, dot)))
        .filter(fields -> fields.has(name))
        .ifPresent(fields -> reader.accept(fields, name));
  }

  private Optional<Fields> object(String path) {
    if (!objects.containsKey(path)) {
      ifPresent(
          path,
          (parent, name) -> {
            if (!countsAsAbsent(path, Objects.requireNonNull(parent.raw(name)))) {
              objects.put(path, Optional.ofNullable(parent.child(name)));
            }
          });
    }
    return objects.computeIfAbsent(path, _ -> Optional.empty());
  }

  private boolean countsAsAbsent(String path, Value value) {
    return schema.sections().stream()
        .anyMatch(section -> section.absentObjects.getOrDefault(path, _ -> false).test(value));
  }

  /** Refuses the keys that nothing has accepted. */
  void finish() {
    top.finish();
  }
}
