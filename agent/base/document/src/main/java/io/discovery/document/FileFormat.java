package io.discovery.document;

import java.util.regex.Pattern;

/** Which files of a directory are configuration or definitions, and how they are parsed. */
public enum FileFormat {
  /** The extension of each file decides; a file with an unknown one is JSON. */
  BY_NAME,
  JSON,
  YAML,
  HCL;

  /** The extension may have a suffix, such as Puppet adds to files that it validates. */
  private static final Pattern YAML_NAME =
      Pattern.compile("\\.ya?ml(?![A-Za-z])[^/]*$", Pattern.CASE_INSENSITIVE);

  /** The suffix has no further extension: {@code web.hcl.json} is JSON. */
  private static final Pattern HCL_NAME =
      Pattern.compile("\\.hcl(?![A-Za-z])[^/.]*$", Pattern.CASE_INSENSITIVE);

  private static final Pattern KNOWN_NAME =
      Pattern.compile("\\.(json|ya?ml|hcl)\\z", Pattern.CASE_INSENSITIVE);

  /** Whether a file with that name is read from a directory. */
  public boolean includes(String name) {
    return this == BY_NAME
        ? KNOWN_NAME.matcher(name).find()
        : !name.startsWith(".") && !name.endsWith("~");
  }

  /**
   * Reads a configuration or definition file. Thread-safe.
   *
   * @param source name of the file for messages
   * @throws DocumentException if the text is not one valid object in UTF-8, is too large or nested
   *     too deeply, or repeats a key in an object
   */
  public Value.Obj readObject(String source, byte[] bytes) throws DocumentException {
    return ReadGuard.read(source, () -> parse(source, bytes));
  }

  private Value.Obj parse(String source, byte[] bytes) throws DocumentException {
    return switch (this) {
      case BY_NAME -> byName(source).parse(source, bytes);
      case JSON -> JsonDocument.readObject(source, bytes);
      case YAML -> JsonDocument.object(source, YamlDocument.read(source, bytes));
      case HCL -> {
        // A file is empty while a program rewrites it; its services must not disappear then.
        if (bytes.length == 0) {
          throw SyntaxProblems.nothing(source);
        }
        yield HclBlocks.resolve(source, HclDocument.readObject(source, bytes));
      }
    };
  }

  private static FileFormat byName(String source) {
    if (HCL_NAME.matcher(source).find()) {
      return HCL;
    }
    return YAML_NAME.matcher(source).find() ? YAML : JSON;
  }
}
