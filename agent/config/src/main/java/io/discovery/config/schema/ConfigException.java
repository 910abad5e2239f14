package io.discovery.config.schema;

import io.discovery.document.DisplayText;
import io.discovery.document.Problem;
import java.util.Collection;

/** The configuration is refused; the agent does not start. */
public final class ConfigException extends Exception {
  private static final long serialVersionUID = 1L;

  /** With a single reason that belongs to no line of a file. */
  public ConfigException(String message) {
    super(message);
  }

  /** Refuses the value of a key, which is hidden if it looks like a secret. */
  public static ConfigException of(String key, String value, String reasonAndRemedy) {
    return new ConfigException(key + " " + DisplayText.quoted(value) + " " + reasonAndRemedy);
  }

  /** With one line for each problem. */
  public ConfigException(Collection<Problem> problems) {
    super(String.join("\n", problems.stream().map(Problem::toString).toList()));
  }
}
