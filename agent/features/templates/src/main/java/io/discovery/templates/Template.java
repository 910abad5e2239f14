package io.discovery.templates;

import io.discovery.catalog.values.Sha256;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A declared file.
 *
 * @param format null if the template has its own content
 * @param escape null if values are written as they are, provided that each is one word
 * @param name of the backend, upstream, database or set
 * @param table family and name of the set's table; empty if the file is included in one
 * @param sources by the names that a content uses, {@code outer.inner} for those of each element of
 *     another; a format has only {@link #INSTANCES}
 * @param interval shortest time between two reloads
 */
record Template(
    String path,
    @Nullable Format format,
    Secret content,
    @Nullable Escape escape,
    String name,
    String table,
    Secret options,
    List<String> directives,
    Map<String, Source> sources,
    Installation installation,
    Duration interval) {
  /** The name of the source that the template's own keys describe. */
  static final String INSTANCES = "instances";

  /** How the helper writes the file. A word {@code %} in {@code validate} is the new file. */
  record Installation(
      String owner, String group, String mode, CommandLine validate, CommandLine reload) {}

  /** The name of its files in the directories of agent and helper. */
  String id() {
    return digest(path).substring(0, 16);
  }

  /** SHA-256, in hexadecimal digits. */
  static String digest(String text) {
    return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.UTF_8)));
  }
}
