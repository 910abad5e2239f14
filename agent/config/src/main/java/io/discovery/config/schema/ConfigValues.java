package io.discovery.config.schema;

import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.ReadGuard;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The values of all keys of a schema. One thread {@linkplain #read reads} the sources into it, then
 * {@linkplain #check checks} and {@linkplain #derive derives} it; after that it does not change.
 */
public final class ConfigValues {
  private final ConfigSchema schema;
  private final Map<ConfigKey<?>, Object> values = new HashMap<>();
  private final Map<ConfigKey<?>, Object> unchecked = new HashMap<>();

  /**
   * What the sources have under each name that needs a restart, for a comparison. It may be secret
   * and is never shown.
   */
  private final Map<String, String> written = new HashMap<>();

  /** The same without the nested keys that a reload applies. */
  private final Map<String, String> notReloaded = new HashMap<>();

  /** The places in the sources from which a value has come, for messages. */
  private final Map<ConfigKey<?>, String> origins = new HashMap<>();

  /** The derived keys that have no value because of a refusal. */
  private final Set<ConfigKey<?>> refused = new HashSet<>();

  /** Ends a derivation that needs a refused key, whose refusal is reported already. */
  private static final class Unavailable extends IllegalStateException {
    private static final long serialVersionUID = 1L;
  }

  /** Has the defaults at first. */
  public ConfigValues(ConfigSchema schema) {
    this.schema = schema;
  }

  /** The value in effect. */
  @SuppressWarnings("unchecked") // Each value is stored with a key of its type.
  public <T> T get(ConfigKey<T> key) {
    Object value = values.get(key);
    if (value == null && refused.contains(key)) {
      throw new Unavailable();
    }
    return value == null ? key.fallback() : (T) value;
  }

  /** The value before its check gave it the normal form, such as the template of an address. */
  @SuppressWarnings("unchecked") // As above.
  public <T> T unchecked(ConfigKey<T> key) {
    return (T) unchecked.getOrDefault(key, get(key));
  }

  /** Replaces a value, as an option of the command line does. */
  public <T> void set(ConfigKey<T> key, T value) {
    values.put(key, value);
    origins.remove(key);
  }

  /**
   * Adopts the values of one more source. Its definitions and followed keys are not read.
   *
   * @return a notice for each ignored key; {@link Problems} would keep only the first ones
   */
  public List<Problem> read(Value.Obj top, Problems problems) {
    Source source = new Source(schema, top, problems);
    for (ConfigSection section : schema.sections()) {
      section.keys.forEach(key -> read(key, source));
    }
    List<Problem> ignored = IgnoredKeys.accept(source);
    source.finish();
    top.members()
        .forEach((name, member) -> {
          ConfigSchema.Row row = schema.find(name);
          if (row != null && row.use() == ConfigSchema.Use.ACTED_ON && !row.live()) {
            written.merge(row.name(), ValueJson.canonical(member.value()), String::concat);
            Value rest = schema.withoutReloaded(name, member.value());
            if (rest != null) {
              notReloaded.merge(row.name(), ValueJson.canonical(rest), String::concat);
            }
          }
        });
    return ignored;
  }

  private <T> void read(ConfigKey<T> key, Source source) {
    for (ConfigKey.Spelling<T> spelling : key.spellings()) {
      source.ifPresent(
          spelling.path(),
          (fields, name) -> {
            T value = spelling.reader().read(fields, name, get(key));
            values.put(key, value);
            Position at = Objects.requireNonNull(fields.raw(name)).at();
            String origin = fields.problems().source() + ":" + at.line() + ":" + at.column();
            origins.merge(
                key, origin, (earlier, now) -> value instanceof List ? earlier + ", " + now : now);
          });
    }
  }

  /**
   * Checks the values that no further source can make valid, except by replacing them. Returns the
   * refusals.
   */
  public List<ConfigException> check() {
    List<ConfigException> refusals = new ArrayList<>();
    for (ConfigSection section : schema.sections()) {
      section.keys.forEach(key -> check(key, refusals));
    }
    return refusals;
  }

  private <T> void check(ConfigKey<T> key, List<ConfigException> refusals) {
    try {
      unchecked.put(key, get(key));
      values.put(key, key.checked(get(key)));
    } catch (ConfigException e) {
      refusals.add(located(key, e));
    } catch (RuntimeException | StackOverflowError e) {
      refusals.add(
          located(
              key,
              new ConfigException(
                  key + " " + ReadGuard.reason(e), "try another value, and report this bug")));
    }
  }

  private ConfigException located(ConfigKey<?> key, ConfigException refusal) {
    String origin = origins.get(key);
    return origin == null
        ? refusal
        : new ConfigException(
            origin + ": " + refusal.diagnosis().cause(), refusal.diagnosis().remedy());
  }

  /** Computes the derived keys that it can, and returns the refusals of the others. */
  public List<ConfigException> derive() {
    List<ConfigException> refusals = new ArrayList<>();
    for (ConfigSection section : schema.sections()) {
      section.derived.forEach(derived -> derive(derived, refusals));
    }
    return refusals;
  }

  private <T> void derive(ConfigSection.Derived<T> derived, List<ConfigException> refusals) {
    try {
      values.put(derived.key(), derived.derivation().apply(this));
    } catch (ConfigException e) {
      refusals.add(e);
      refused.add(derived.key());
    } catch (Unavailable e) {
      refused.add(derived.key());
    } catch (RuntimeException | StackOverflowError e) {
      refusals.add(
          new ConfigException(
              "the configuration " + ReadGuard.reason(e),
              "undo your last change to the configuration, and report this bug"));
      refused.add(derived.key());
    }
  }

  /**
   * Names that have another value than before, except those that a running agent adopts as a whole.
   */
  public SortedSet<String> changedSince(ConfigValues before) {
    return changed(before.written, written);
  }

  /** Those of {@link #changedSince} whose change a reload does not apply completely. */
  public SortedSet<String> pendingAfterReload(ConfigValues before) {
    return changed(before.notReloaded, notReloaded);
  }

  private static SortedSet<String> changed(Map<String, String> before, Map<String, String> now) {
    SortedSet<String> changed = new TreeSet<>(now.keySet());
    changed.addAll(before.keySet());
    changed.removeIf(name -> Objects.equals(now.get(name), before.get(name)));
    return changed;
  }
}
