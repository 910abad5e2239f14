package io.discovery.git;

import io.discovery.document.DataDocuments;
import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts files of a repository to keys and values. Used by one thread. */
record FileKeys(GitRepository repository, GitSettings.Mapping mapping) {
  /** Largest value, bytes: the same as for a write over HTTP. */
  static final int MAX_VALUE_BYTES = 512 << 10;

  /** Longest key, characters. Even with every character escaped, it fits into an HTTP request. */
  static final int MAX_KEY_LENGTH = 1024;

  /** Most bytes from one document: aliases can make a short YAML file very large. */
  private static final long MAX_EXPANDED_BYTES = 16L << 20;

  private static final String OR_EXCLUDE = ", or add the file to \"exclude\"";

  /** A pointer file of Git LFS; the second host is that of its first versions. */
  private static final Pattern LFS_POINTER =
      Pattern.compile(
          """
          version https://(git-lfs|hawser)\\.github\\.com/spec/v1
          (ext-.*
          )*oid \\S+
          size \\d+
          """);

  /** No pointer is longer, bytes: it has a few short lines. */
  private static final int MAX_POINTER_BYTES = 1024;

  private enum Format {
    JSON,
    YAML,
    PROPERTIES,
    OTHER;

    static Format of(String path) {
      return switch (path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
        case String _ when path.lastIndexOf('.') <= path.lastIndexOf('/') + 1 -> OTHER;
        case "json" -> JSON;
        case "yaml", "yml" -> YAML;
        case "properties" -> PROPERTIES;
        default -> OTHER;
      };
    }
  }

  /**
   * A value and its place.
   *
   * @param line 0 if it is the whole file
   */
  record Found(byte[] value, int line) {}

  /** The path of a file from the root of the repository, for messages. */
  String fullPath(String path) {
    return mapping.path().isEmpty() ? path : mapping.path() + "/" + path;
  }

  /** Whether the file can yield the key, whatever its content. */
  boolean mayYield(String path, String key) {
    if (!isExpanded(path)) {
      return key.equals(mapping.prefix() + path);
    }
    return (key + "/").startsWith(stem(path) + "/");
  }

  private boolean isExpanded(String path) {
    return mapping.expand() && Format.of(path) != Format.OTHER;
  }

  private String stem(String path) {
    return mapping.prefix() + path.substring(0, path.lastIndexOf('.'));
  }

  /**
   * Returns the keys of a file.
   *
   * @param path relative to the mapping's directory
   * @param content id of its content
   */
  Map<String, Found> read(String path, String content) throws IOException, SyncFailure {
    String file = fullPath(path);
    boolean expanded = isExpanded(path);
    int limit = expanded ? JsonDocument.MAX_BYTES : MAX_VALUE_BYTES;
    byte[] bytes = repository.read(content, limit);
    if (bytes == null) {
      throw SyncFailure.ofFile(
          file, 0, "the file is larger than %d KiB; split it".formatted(limit >> 10) + OR_EXCLUDE);
    }
    if (isLfsPointer(bytes)) {
      throw SyncFailure.ofFile(
          file,
          0,
          "the file is a Git LFS pointer, and LFS content is not fetched; commit the file"
              + " without LFS"
              + OR_EXCLUDE);
    }
    Format format = Format.of(path);
    Expansion keys = new Expansion(file);
    if (expanded) {
      keys.add(stem(path), parse(file, format, bytes), 0);
    } else {
      if (mapping.validate() && format != Format.OTHER) {
        Value _ = parse(file, format, bytes);
      }
      keys.put(mapping.prefix() + path, bytes, 0);
    }
    return keys.found;
  }

  /**
   * Refuses a document that Hiera cannot read. If the same is true of the one in effect, Hiera
   * evidently does not use the file.
   *
   * @param inEffect the file's value from the commit in effect; null if it has none
   */
  void checkForHiera(String path, byte[] bytes, byte @Nullable [] inEffect) throws SyncFailure {
    Format format = Format.of(path);
    if (!mapping.hiera() || mapping.expand() || (format != Format.JSON && format != Format.YAML)) {
      return;
    }
    String file = fullPath(path);
    boolean yaml = format == Format.YAML;
    Problem problem = HieraRules.check(file, bytes, yaml).orElse(null);
    if (problem != null && (inEffect == null || HieraRules.check(file, inEffect, yaml).isEmpty())) {
      throw SyncFailure.ofFile(
          file,
          problem.at().line(),
          "%s; %s, or set \"hiera\" to false if this source is not for Hiera"
              .formatted(problem.reason(), problem.remedy()));
    }
  }

  private static boolean isLfsPointer(byte[] bytes) {
    return bytes.length <= MAX_POINTER_BYTES
        && LFS_POINTER.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).lookingAt();
  }

  private static Value parse(String file, Format format, byte[] bytes) throws SyncFailure {
    try {
      return switch (format) {
        case JSON -> DataDocuments.json(file, bytes);
        case YAML -> DataDocuments.yaml(file, bytes);
        case PROPERTIES -> DataDocuments.properties(file, bytes);
        case OTHER -> throw new IllegalArgumentException(file + " is no document");
      };
    } catch (DocumentException e) {
      // Without the refused value: more clients may read a problem than the keys.
      Problem problem = e.problem();
      String key = problem.key().isEmpty() ? "" : problem.key() + ": ";
      throw SyncFailure.ofFile(
          file, problem.at().line(), key + problem.reason() + "; " + problem.remedy());
    }
  }

  /** The keys of one file. */
  private static final class Expansion {
    private final String file;
    private final Map<String, Found> found = new LinkedHashMap<>();
    private long bytes;

    Expansion(String file) {
      this.file = file;
    }

    /**
     * @param line of the value's name; 0 for the whole document, which yields no key if it is empty
     */
    void add(String key, Value value, int line) throws SyncFailure {
      switch (value) {
        case Value.Obj object when line == 0 || !object.members().isEmpty() -> {
          for (Map.Entry<String, Value.Member> each : object.members().entrySet()) {
            Value.Member member = each.getValue();
            add(key + "/" + each.getKey(), member.value(), member.keyAt().line());
          }
        }
        case Value.Null _ when line == 0 -> {}
        case Value.Null _ -> put(key, new byte[0], line);
        case Value.Text text -> put(key, text.text().getBytes(StandardCharsets.UTF_8), line);
        case Value.Obj _, Value.Arr _, Value.Num _, Value.Bool _ ->
            put(
                key,
                ValueJson.compact(value, MAX_VALUE_BYTES + 1).getBytes(StandardCharsets.UTF_8),
                line);
      }
    }

    void put(String key, byte[] value, int line) throws SyncFailure {
      bytes += key.length() + value.length;
      String why = whyInvalid(key);
      if (!why.isEmpty()) {
        throw SyncFailure.ofFile(file, line, "the key " + why + "; rename it" + OR_EXCLUDE);
      }
      if (value.length > MAX_VALUE_BYTES) {
        throw SyncFailure.ofFile(
            file,
            line,
            "the value is larger than %d KiB; split it".formatted(MAX_VALUE_BYTES >> 10));
      }
      if (bytes > MAX_EXPANDED_BYTES) {
        throw SyncFailure.ofFile(
            file,
            line,
            "the file expands to more than %d MiB; split it, or use fewer aliases"
                .formatted(MAX_EXPANDED_BYTES >> 20));
      }
      Found first = found.put(key, new Found(value, line));
      if (first != null) {
        throw SyncFailure.ofFile(
            file,
            line,
            "the key %s is also set in line %d; keep one of the two".formatted(key, first.line()));
      }
    }
  }

  /** Why no HTTP request could name the key; empty if one can. */
  private static String whyInvalid(String key) {
    if (key.length() > MAX_KEY_LENGTH) {
      return "is longer than " + MAX_KEY_LENGTH + " characters";
    }
    if (key.codePoints().anyMatch(c -> Character.isISOControl(c) || !Character.isDefined(c))) {
      return key + " has a character that cannot be printed";
    }
    String enclosed = "/" + key + "/";
    if (enclosed.contains("//") || enclosed.contains("/./") || enclosed.contains("/../")) {
      return key + " has a path segment that is empty, \".\" or \"..\"";
    }
    return "";
  }
}
