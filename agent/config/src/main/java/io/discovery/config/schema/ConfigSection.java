package io.discovery.config.schema;

import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The configuration keys of one part of the agent. A class of constants declares them:
 *
 * {@snippet :
 * public static final ConfigSection SECTION = new ConfigSection().describe("snapshots", "Backups.");
 * public static final ConfigKey<Integer> KEEP =
 *     SECTION.integer("snapshots.keep", 7, 1, 10_000).doc("How many are kept here. Default: 7.");
 * }
 *
 * <p>A later source replaces the value of an earlier one; lists and maps are combined. Every key
 * needs a description. A section is changed only while its class is initialised.
 */
public final class ConfigSection {
  private static final int HIGHEST_PORT = 65_535;

  /** Computes a value from others. */
  public interface Derivation<T> {
    /** May use the derived keys that are declared earlier. */
    T apply(ConfigValues config) throws ConfigException;
  }

  record Derived<T>(ConfigKey<T> key, Derivation<T> derivation) {}

  final List<ConfigSchema.Row> rows = new ArrayList<>();
  final List<ConfigSchema.Row> nestedRows = new ArrayList<>();
  final List<ConfigKey<?>> keys = new ArrayList<>();
  final List<Derived<?>> derived = new ArrayList<>();
  final List<FollowedKey<?>> followed = new ArrayList<>();
  final Map<String, Predicate<Value>> absentObjects = new HashMap<>();

  /** Describes a name of the top level, or the path of a nested key, in one line. */
  public ConfigSection describe(String name, String doc) {
    describe(name, doc, /* live= */ false);
    return this;
  }

  void describe(String name, String doc, boolean live) {
    (name.contains(".") ? nestedRows : rows)
        .add(new ConfigSchema.Row(name, ConfigSchema.Use.ACTED_ON, live, doc));
  }

  /** Accepts such values in place of the object at a path, and treats them as absent. */
  public ConfigSection absentIf(String path, Predicate<Value> isAbsent) {
    absentObjects.put(path, isAbsent);
    return this;
  }

  /**
   * A key of any type.
   *
   * @param path from the top level, such as {@code dns_config.soa.min_ttl}
   */
  public <T> ConfigKey<T> key(String path, T fallback, ConfigKey.Reader<T> reader) {
    ConfigKey<T> key = new ConfigKey<>(this, path, fallback, reader);
    keys.add(key);
    return key;
  }

  /** A key without a default. */
  public <T> ConfigKey<Optional<T>> optional(String path, BiFunction<Fields, String, T> reader) {
    return key(
        path, Optional.empty(), (fields, name, _) -> Optional.of(reader.apply(fields, name)));
  }

  /** A string that a problem may quote; read a secret with {@link SecretFields}. */
  public ConfigKey<String> text(String path, String fallback) {
    return key(path, fallback, Fields::text);
  }

  public ConfigKey<Boolean> bool(String path, boolean fallback) {
    return key(path, fallback, Fields::bool);
  }

  public ConfigKey<Integer> integer(String path, int fallback, int least, int most) {
    return key(
        path,
        fallback,
        (fields, name, before) -> Math.toIntExact(fields.integer(name, before, least, most)));
  }

  /** A port; -1 turns it off. */
  public ConfigKey<Integer> port(String path, int fallback) {
    return integer(path, fallback, -1, HIGHEST_PORT);
  }

  public ConfigKey<Duration> duration(String path, Duration fallback) {
    return key(path, fallback, Fields::duration);
  }

  /** A duration that is greater than zero. */
  public ConfigKey<Duration> positive(String path, Duration fallback) {
    return key(path, fallback, ConfigSection::positive);
  }

  /** Reads a duration that is greater than zero. */
  public static Duration positive(Fields fields, String name, Duration before) {
    Duration given = fields.duration(name, before);
    if (given.isZero()) {
      fields.refuse(name, "must be greater than zero", "write a duration such as 30s");
      return before;
    }
    return given;
  }

  /** A list of strings. */
  public ConfigKey<List<String>> texts(String path) {
    return list(path, Fields::textList);
  }

  /** The entries of all sources, in their order. */
  public <E> ConfigKey<List<E>> list(String path, BiFunction<Fields, String, List<E>> reader) {
    return key(
        path,
        List.of(),
        (fields, name, before) ->
            Stream.concat(before.stream(), reader.apply(fields, name).stream()).toList());
  }

  /** The members of all sources, sorted by name. */
  public <V> ConfigKey<Map<String, V>> map(
      String path, BiFunction<Fields, String, Map<String, V>> reader) {
    return key(
        path, Map.of(), (fields, name, before) -> merged(before, reader.apply(fields, name)));
  }

  /** The members of both maps, sorted by name; the later map has precedence. */
  public static <V> Map<String, V> merged(Map<String, V> earlier, Map<String, V> later) {
    Map<String, V> all = new TreeMap<>(earlier);
    all.putAll(later);
    return Collections.unmodifiableMap(all);
  }

  /** Whether the object has the key with a value that is not {@linkplain Value#isBlank blank}. */
  public static boolean isSet(Fields fields, String name) {
    Value value = fields.raw(name);
    return value != null && !value.isBlank();
  }

  /**
   * A value that is computed from others when the configuration is complete. The rules between keys
   * belong here: they cannot be checked for a single file.
   */
  public <T> ConfigKey<T> derive(Derivation<T> derivation) {
    ConfigKey<T> key = new ConfigKey<>(this, "", null, (_, _, before) -> before);
    derived.add(new Derived<>(key, derivation));
    return key;
  }

  /** A key of the top level whose changes take effect at once. */
  public <V> FollowedKey<V> follow(
      String name, String doc, Function<ConfigSchema, DeclarationKind<?, V>> kind) {
    return add(new FollowedKey<>(name, kind, /* forServers= */ false), doc);
  }

  private <V> FollowedKey<V> add(FollowedKey<V> key, String doc) {
    describe(key.name(), doc, /* live= */ true);
    followed.add(key);
    return key;
  }

  /**
   * A followed key for servers, with a list of objects or a single one: see {@link EntryFiles}.
   *
   * @param limit most entries in effect
   * @param reader reads one object; the result is used only if no problem was added
   * @param conflict why an entry cannot be in effect beside another one; empty if it can
   */
  public <T> FollowedKey<Entries<T>> entries(
      String name,
      String doc,
      int limit,
      Function<Fields, T> reader,
      BiFunction<T, T, String> conflict) {
    return entries(Readers.SERVERS, name, doc, limit, reader, conflict);
  }

  /** The same for other readers. */
  public <T> FollowedKey<Entries<T>> entries(
      Readers readers,
      String name,
      String doc,
      int limit,
      Function<Fields, T> reader,
      BiFunction<T, T, String> conflict) {
    boolean awaitsRun = readers != Readers.AGENTS_AND_HELPER;
    return add(
        new FollowedKey<>(
            name,
            _ -> new EntryFiles<>(name, limit, reader, conflict, awaitsRun),
            readers == Readers.SERVERS),
        doc);
  }

  /** Who reads the entries of a key. */
  public enum Readers {
    SERVERS,
    AGENTS,
    /** So that the two processes agree, a removal does not wait for the end of a Puppet run. */
    AGENTS_AND_HELPER
  }
}
