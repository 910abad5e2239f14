package io.discovery.config;

import io.discovery.document.Problem;
import java.util.List;

/** The configuration is refused; the agent does not start. */
public final class ConfigException extends Exception {
  private static final long serialVersionUID = 1L;

  /** With a single reason that belongs to no line of a file. */
  public ConfigException(String message) {
    super(message);
  }

  /** With one line for each problem. */
  public ConfigException(List<Problem> problems) {
    super(String.join("\n", problems.stream().map(Problem::toString).toList()));
  }
}
