package io.discovery.config.schema;

import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The values of all keys of a schema. One thread {@linkplain #read reads} the sources into it, then
 * {@linkplain #check checks} and {@linkplain #derive derives} it; after that it does not change.
 */
public final class ConfigValues {
  private final ConfigSchema schema;
  private final Map<ConfigKey<?>, Object> values = new HashMap<>();

  /**
   * What the sources have under each name that needs a restart, for a comparison. It may be secret
   * and is never shown.
   */
  private final Map<String, String> written = new HashMap<>();

  /** Has the defaults at first. */
  public ConfigValues(ConfigSchema schema) {
    this.schema = schema;
  }

  public ConfigSchema schema() {
    return schema;
  }

  /** The value in effect. */
  @SuppressWarnings("unchecked") // Only set() adds values.
  public <T> T get(ConfigKey<T> key) {
    Object value = values.get(key);
    return value == null ? key.fallback() : (T) value;
  }

  /** Replaces a value, as an option of the command line does. */
  public <T> void set(ConfigKey<T> key, T value) {
    values.put(key, value);
  }

  /** Adopts the values of one more source. Its definitions and followed keys are not read. */
  public void read(Value.Obj top, Problems problems) {
    Source source = new Source(schema, top, problems);
    for (ConfigSection section : schema.sections()) {
      section.keys.forEach(key -> read(key, source));
    }
    IgnoredKeys.accept(source);
    source.finish();
    top.members()
        .forEach(
            (name, member) -> {
              ConfigSchema.Row row = schema.find(name);
              if (row != null && row.use() == ConfigSchema.Use.ACTED_ON && !row.live()) {
                written.merge(row.name(), ValueJson.canonical(member.value()), String::concat);
              }
            });
  }

  private <T> void read(ConfigKey<T> key, Source source) {
    for (ConfigKey.Spelling<T> spelling : key.spellings()) {
      source.ifPresent(
          spelling.path(),
          (fields, name) -> set(key, spelling.reader().read(fields, name, get(key))));
    }
  }

  /** Checks the values that no further source can make valid, except by replacing them. */
  public void check() throws ConfigException {
    for (ConfigSection section : schema.sections()) {
      for (ConfigKey<?> key : section.keys) {
        check(key);
      }
    }
  }

  private <T> void check(ConfigKey<T> key) throws ConfigException {
    set(key, key.checked(get(key)));
  }

  /** Computes the derived keys of a complete configuration. */
  public void derive() throws ConfigException {
    for (ConfigSection section : schema.sections()) {
      for (ConfigSection.Derived<?> derived : section.derived) {
        derive(derived);
      }
    }
  }

  private <T> void derive(ConfigSection.Derived<T> derived) throws ConfigException {
    set(derived.key(), derived.derivation().apply(this));
  }

  /** Names that have another value than before and take effect only after a restart. */
  public SortedSet<String> changedSince(ConfigValues before) {
    SortedSet<String> changed = new TreeSet<>(written.keySet());
    changed.addAll(before.written.keySet());
    changed.removeIf(name -> Objects.equals(written.get(name), before.written.get(name)));
    return changed;
  }
}
