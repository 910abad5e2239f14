package io.discovery.config.schema;

import io.discovery.document.Keys;
import io.discovery.document.Value;
import io.discovery.localstate.parser.SourceKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** All keys of a configuration: those of its sections, and those of Consul that have no effect. */
public final class ConfigSchema {
  /** How the agent treats a key. */
  public enum Use {
    /** The key is read and has an effect. */
    ACTED_ON,
    /** Consul has the key; it is accepted with a notice and has no effect ({@link IgnoredKeys}). */
    NOT_ACTED_ON,
    /** The key enables protection that this version does not provide; refused unless blank. */
    PROTECTION
  }

  /**
   * One name of the top level, or the path of a nested key.
   *
   * @param live whether a running agent adopts a change, at once or at a reload; otherwise it takes
   *     effect after a restart
   * @param doc what the key does, one line; the remedy if it is refused; empty if it is ignored
   */
  public record Row(String name, Use use, boolean live, String doc) {}

  private final List<ConfigSection> sections;
  private final List<Row> rows = new ArrayList<>();
  private final Map<String, Row> byFoldedName = new HashMap<>();
  private final List<String> reloadedPaths = new ArrayList<>();
  private final List<FollowedKey<?>> followed = new ArrayList<>();

  /** The derived keys of a section may use those of the sections before it. */
  public ConfigSchema(List<ConfigSection> sections) {
    this.sections = List.copyOf(sections);
    for (ConfigSection section : sections) {
      rows.addAll(section.rows);
      followed.addAll(section.followed);
      for (ConfigKey<?> key : section.keys) {
        key.reloadedPaths().forEach(path -> reloadedPaths.add(Keys.fold(path)));
      }
    }
    rows.sort(Comparator.comparing(Row::name));
    rows.addAll(IgnoredKeys.topLevel());
    rows.forEach(row -> byFoldedName.put(Keys.fold(row.name()), row));
    sections.forEach(section -> section.keys.forEach(this::requireRows));
  }

  private void requireRows(ConfigKey<?> key) {
    for (ConfigKey.Spelling<?> spelling : key.spellings()) {
      if (find(spelling.path().split("\\.", 2)[0]) == null) {
        throw new IllegalArgumentException("the key " + spelling.path() + " has no description");
      }
    }
  }

  /**
   * Returns the value at a path without the keys that a reload applies; null if nothing remains.
   */
  @Nullable Value withoutReloaded(String path, Value value) {
    String folded = Keys.fold(path);
    if (reloadedPaths.contains(folded)) {
      return null;
    }
    if (!(value instanceof Value.Obj object)
        || reloadedPaths.stream().noneMatch(each -> each.startsWith(folded + "."))) {
      return value;
    }
    SequencedMap<String, Value.Member> rest = new LinkedHashMap<>();
    object
        .members()
        .forEach((name, member) -> {
          Value kept = withoutReloaded(path + "." + name, member.value());
          if (kept != null) {
            rest.put(name, new Value.Member(member.keyAt(), kept));
          }
        });
    return rest.isEmpty() ? null : new Value.Obj(object.at(), rest);
  }

  List<ConfigSection> sections() {
    return sections;
  }

  /** All names of the top level; first those with an effect, in alphabetical order. */
  public List<Row> rows() {
    return List.copyOf(rows);
  }

  /** The descriptions of nested keys, which only the documentation needs. */
  public List<Row> nestedRows() {
    return sections.stream().flatMap(section -> section.nestedRows.stream()).toList();
  }

  /** The paths of the keys that a start reads, without their other spellings. */
  public List<String> paths() {
    return sections.stream().flatMap(each -> each.keys.stream()).map(ConfigKey::toString).toList();
  }

  /** Names of all rows. */
  public List<String> names() {
    return rows.stream().map(Row::name).toList();
  }

  /** The row of a name, in any spelling, or null. */
  public @Nullable Row find(String name) {
    return byFoldedName.get(Keys.fold(name));
  }

  /** What a key does, one line; empty if it has no effect. */
  public String doc(String name) {
    Row row = find(name);
    return row == null || row.use() != Use.ACTED_ON ? "" : row.doc();
  }

  public List<FollowedKey<?>> followed() {
    return List.copyOf(followed);
  }

  /** Whether the name, in any spelling, is that of a followed key. */
  public boolean isFollowed(String name) {
    return followed.stream().anyMatch(key -> Keys.fold(key.name()).equals(Keys.fold(name)));
  }

  /** Whether the name is that of definitions or of a followed key. */
  public boolean declares(String name) {
    return SourceKind.DEFINITION_KEYS.contains(Keys.fold(name)) || isFollowed(name);
  }
}
