package io.discovery.config;

import io.discovery.config.keys.MemberKeys;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigValues;
import io.discovery.document.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Options of the command line, which override all files. The parser of the command line fills it
 * in.
 */
public final class AgentOptions {
  /** Files and directories in the given order; the file system decides which of them a path is. */
  public final List<Path> configFiles = new ArrayList<>();

  public final List<Path> configDirectories = new ArrayList<>();

  /** Addresses of other servers. */
  public final List<String> servers = new ArrayList<>();

  /** Texts of {@code -hcl}, which are read after the files. */
  public final List<String> hcl = new ArrayList<>();

  /** Configuration keys, as if a file had set them that is read last. */
  public final SequencedMap<String, Value.Member> keys = new LinkedHashMap<>();

  public boolean dev;

  private final List<Consumer<ConfigValues>> overrides = new ArrayList<>();

  /** Replaces the value that the files have for a key; null has no effect. */
  public <T> void set(ConfigKey<T> key, @Nullable T value) {
    if (value != null) {
      overrides.add(values -> values.set(key, value));
    }
  }

  void override(ConfigValues values) {
    overrides.forEach(each -> each.accept(values));
    values.set(
        MemberKeys.RETRY_JOIN,
        Stream.concat(values.get(MemberKeys.RETRY_JOIN).stream(), servers.stream()).toList());
  }
}
