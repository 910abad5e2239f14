package io.discovery.serf;

import io.discovery.catalog.values.Sha256;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which keyring belongs to which value of {@code encrypt}. After a rotation the keyring lacks the
 * configured key, so the keyring alone cannot show whether the configuration has changed. A keyring
 * that a change replaces is kept for the revert.
 *
 * @param entries the most recently used one first
 */
record KeyringHistory(List<Entry> entries) {
  /** Limit of keyrings, and of the values for each: more than the wrong commits before a revert. */
  static final int MAX_KEPT = 8;

  /** Stands for no value of {@code encrypt}, and for no keys. */
  private static final String NONE = "none";

  /** Stands for the keys in the keyring file, which rotations and other programs change. */
  private static final String IN_USE = "in-use";

  /**
   * @param values digests of the values of {@code encrypt} with which the keyring was used
   */
  record Entry(List<String> values, Keyring keyring) {}

  /**
   * Reads the result of {@link #encode}.
   *
   * @param inUse content of the keyring file
   * @throws IllegalArgumentException if the text is damaged
   */
  static KeyringHistory decode(String text, Keyring inUse) {
    List<Entry> entries = new ArrayList<>();
    for (String line : text.strip().split("\n", -1)) {
      String[] fields = line.split(" ", -1);
      if (fields.length != 2) {
        throw new IllegalArgumentException("invalid history of keyrings");
      }
      Keyring keyring =
          switch (fields[1]) {
            case IN_USE -> inUse;
            case NONE -> Keyring.NONE;
            default -> new Keyring(Stream.of(fields[1].split(",", -1)).map(Key::new).toList());
          };
      entries.add(new Entry(List.of(fields[0].split(",", -1)), keyring));
    }
    return new KeyringHistory(entries);
  }

  /**
   * Returns the history of a data directory that has none. Its keyring may have been rotated, so it
   * counts as that of the configured key.
   *
   * @param hasRun whether an agent has used the directory before
   */
  static KeyringHistory assumed(Keyring inUse, String configured, boolean hasRun) {
    String value = hasRun && !inUse.encrypts() ? NONE : digest(configured);
    return new KeyringHistory(List.of(new Entry(List.of(value), inUse)));
  }

  /** Returns the keys to use. */
  Keyring current() {
    return entries.getFirst().keyring();
  }

  /** Returns the history after a start with this value of {@code encrypt}, which may be empty. */
  KeyringHistory startedWith(String configured) {
    Entry found = find(configured);
    Keyring keyring = found == null ? Keyring.NONE : found.keyring();
    if (!keyring.encrypts() && !configured.isEmpty()) {
      keyring = new Keyring(List.of(new Key(configured)));
    }
    Entry first =
        new Entry(
            withFirst(digest(configured), found == null ? List.of() : found.values()), keyring);
    return new KeyringHistory(
        withFirst(first, entries.stream().filter(each -> !each.equals(found)).toList()));
  }

  private @Nullable Entry find(String configured) {
    for (Entry each : entries) {
      if (each.values().contains(digest(configured))
          || (!configured.isEmpty() && each.keyring().keys().contains(new Key(configured)))) {
        return each;
      }
    }
    // As in Consul, the key may be given only at the first start.
    return configured.isEmpty() ? entries.getFirst() : null;
  }

  private static <T> List<T> withFirst(T first, List<T> others) {
    return Stream.concat(Stream.of(first), others.stream()).distinct().limit(MAX_KEPT).toList();
  }

  private static String digest(String configured) {
    return configured.isEmpty() ? NONE : Sha256.hex(new Key(configured).bytes());
  }

  /**
   * Returns the text of the file. It contains keys.
   *
   * @param inUse whether the keyring file has the current keys
   */
  String encode(boolean inUse) {
    StringBuilder text = new StringBuilder();
    for (Entry each : entries) {
      String keys =
          inUse && text.isEmpty()
              ? IN_USE
              : each.keyring().keys().stream().map(Key::base64).collect(Collectors.joining(","));
      text.append(String.join(",", each.values())).append(' ');
      text.append(keys.isEmpty() ? NONE : keys).append('\n');
    }
    return text.toString();
  }
}
