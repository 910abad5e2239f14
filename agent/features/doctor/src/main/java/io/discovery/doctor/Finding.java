package io.discovery.doctor;

/**
 * One result of a probe.
 *
 * @param remedy empty only for {@link Status#OK} and {@link Status#UNUSED}
 */
record Finding(Status status, String text, String remedy) {
  static final String AS_ROOT = "run \"discovery doctor\" as root";

  /** The kinds of results; the output has their names in lower case. */
  enum Status {
    OK,
    /** The host does not have what the probe examines. */
    UNUSED,
    /** The probe could not examine it. */
    UNKNOWN,
    WARNING,
    PROBLEM
  }

  static Finding ok(String text) {
    return new Finding(Status.OK, text, "");
  }

  static Finding unused(String text) {
    return new Finding(Status.UNUSED, text, "");
  }

  static Finding unknown(String why, String remedy) {
    return new Finding(Status.UNKNOWN, "not examined: " + why, remedy);
  }

  static Finding warning(String text, String remedy) {
    return new Finding(Status.WARNING, text, remedy);
  }

  static Finding problem(String text, String remedy) {
    return new Finding(Status.PROBLEM, text, remedy);
  }

  /**
   * From a message of the agent's code, in which the remedy follows a semicolon.
   *
   * @param otherwise the remedy if the message has none
   */
  static Finding of(Status status, String message, String otherwise) {
    String[] parts = message.split("; ", 2);
    return new Finding(status, parts[0], parts.length > 1 ? parts[1] : otherwise);
  }
}
