package io.discovery.config.schema;

import io.discovery.document.Diagnosis;
import io.discovery.document.DisplayText;

/** The configuration is refused; the agent does not start. */
public final class ConfigException extends Exception {
  private static final long serialVersionUID = 1L;

  /** What could avoid a refusal, besides a change of the values that were read. */
  public enum Kind {
    /** Nothing. */
    INVALID,
    /** Further keys, which only a file can have. */
    INCOMPLETE,
    /** An option of the command line, or another state of the host. */
    CONDITIONAL
  }

  private final Kind kind;
  private final Diagnosis diagnosis;

  /** With a single reason that belongs to no line of a file. */
  public ConfigException(String cause, String remedy) {
    this(Kind.INVALID, cause, remedy);
  }

  public ConfigException(Kind kind, String cause, String remedy) {
    super(new Diagnosis(cause, remedy).toString());
    this.kind = kind;
    diagnosis = new Diagnosis(cause, remedy);
  }

  /** Refuses the value of a key, which is hidden if it looks like a secret. */
  public static ConfigException of(String key, String value, String why, String remedy) {
    return new ConfigException(key + " " + DisplayText.quoted(value) + " " + why, remedy);
  }

  public Diagnosis diagnosis() {
    return diagnosis;
  }

  public Kind kind() {
    return kind;
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
