package io.discovery.config.schema;

import io.discovery.document.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A value of the configuration: where files have it, its default, and what is refused. {@link
 * ConfigSection} creates keys. The methods that return the key complete its declaration, and must
 * not be called later.
 */
public final class ConfigKey<T> {
  /** Reads the value of a key that one source has. */
  public interface Reader<T> {
    /**
     * Returns the value in effect after this source, and adds what is wrong to its problems.
     *
     * @param fields the object that has the key
     * @param before the value of the earlier sources, or the default
     */
    T read(Fields fields, String name, T before);
  }

  /** Checks the value that results from all sources. */
  public interface Check<T> {
    /** Returns the value in its normal form. */
    T apply(String path, T value) throws ConfigException;
  }

  /** One of the paths under which a source may have the key. */
  record Spelling<T>(String path, Reader<T> reader) {}

  private final ConfigSection section;
  private final String path;
  private final @Nullable T fallback;
  private final List<Spelling<T>> spellings = new ArrayList<>();
  private Reader<T> reader;
  private boolean reloaded;
  private Check<T> check = (_, value) -> value;

  /**
   * @param fallback null for a derived key, which no source has
   */
  ConfigKey(ConfigSection section, String path, @Nullable T fallback, Reader<T> reader) {
    this.section = section;
    this.path = path;
    this.fallback = fallback;
    this.reader = reader;
    also(path);
  }

  /**
   * Says what the key does, for docs/reference/configuration.md and the usage. A sentence that
   * begins with "Default:" may end the text.
   */
  public ConfigKey<T> doc(String text) {
    section.describe(path, text);
    return this;
  }

  /** Like {@link #doc}, for a key that a reload applies. Other keys need a restart. */
  public ConfigKey<T> reloaded(String text) {
    section.describe(path, text, /* live= */ true);
    return this;
  }

  /** Declares that a reload applies this nested key, unlike the other keys of its object. */
  public ConfigKey<T> reloaded() {
    reloaded = true;
    return this;
  }

  /** The paths of all spellings of such a key. */
  List<String> reloadedPaths() {
    return reloaded ? spellings.stream().map(Spelling::path).toList() : List.of();
  }

  /** Refuses a value with its file and line. */
  public ConfigKey<T> refuseIf(Predicate<T> isWrong, String reason, String remedy) {
    Reader<T> unchecked = reader;
    reader =
        (fields, name, before) -> {
          T value = unchecked.read(fields, name, before);
          if (!isWrong.test(value)) {
            return value;
          }
          fields.refuse(name, reason, remedy);
          return before;
        };
    return this;
  }

  /** Checks only the value in effect, so that a later file or an option can replace a wrong one. */
  public ConfigKey<T> check(Check<T> finalCheck) {
    check = finalCheck;
    return this;
  }

  /** Accepts the key under a further path, which has precedence within one source. */
  public ConfigKey<T> also(String other) {
    return also(other, (fields, name, before) -> reader.read(fields, name, before));
  }

  /** The same for a path whose value has another form. */
  public ConfigKey<T> also(String other, Reader<T> otherReader) {
    spellings.add(new Spelling<>(other, otherReader));
    return this;
  }

  /** Accepts the key under a further path, over which its own has precedence. */
  public ConfigKey<T> alias(String other) {
    spellings.addFirst(new Spelling<>(other, reader));
    return this;
  }

  /** Accepts the name of the top level that older versions of Consul use. It may be blank. */
  public ConfigKey<T> olderForm(String old) {
    return impliedBy(
        old,
        "Older form of " + path + ".",
        (fields, name, before) ->
            ConfigSection.isSet(fields, name) ? reader.read(fields, name, before) : before);
  }

  /** Lets another key of the top level change the value; this key has precedence in one source. */
  public ConfigKey<T> impliedBy(String other, String doc, Reader<T> otherReader) {
    section.describe(other, doc);
    spellings.addFirst(new Spelling<>(other, otherReader));
    return this;
  }

  /** In the order in which they are read. */
  List<Spelling<T>> spellings() {
    return spellings;
  }

  T fallback() {
    return Objects.requireNonNull(
        fallback, "internal error: a derived configuration key is used before it is computed");
  }

  T checked(T value) throws ConfigException {
    return check.apply(path, value);
  }

  @Override
  public String toString() {
    return path;
  }
}
