package io.discovery.local.document;

import java.util.regex.Pattern;

/** Reads documents as JSON or YAML, depending on the file name. Thread-safe. */
public final class Documents {
  /** The extension may have a suffix, such as Puppet adds to files that it validates. */
  private static final Pattern YAML =
      Pattern.compile("\\.ya?ml(?![A-Za-z])[^/]*$", Pattern.CASE_INSENSITIVE);

  private Documents() {}

  private static final Pattern NAMED =
      Pattern.compile("\\.(json|ya?ml)\\z", Pattern.CASE_INSENSITIVE);

  /** Whether the name has the extension of a JSON or YAML file, in any case. */
  public static boolean hasKnownExtension(String name) {
    return NAMED.matcher(name).find();
  }

  /**
   * Reads a document whose top level must be an object; YAML if the name has such an extension,
   * else JSON.
   *
   * @param source name of the file for messages
   * @throws DocumentException if the text is not one valid document in UTF-8, is too large or
   *     nested too deeply, or repeats a key in an object
   */
  public static Value.Obj readObject(String source, byte[] bytes) throws DocumentException {
    return YAML.matcher(source).find()
        ? JsonDocument.object(source, YamlDocument.read(source, bytes))
        : JsonDocument.readObject(source, bytes);
  }
}
