package io.discovery.doctor;

import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.document.Diagnosis;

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
   * @param otherwise the remedy if the diagnosis has none
   */
  static Finding of(Status status, Diagnosis found, String otherwise) {
    return new Finding(
        status, found.cause(), found.remedy().isEmpty() ? otherwise : found.remedy());
  }

  /** From a refusal or a check's output, which agents of all versions send as one text. */
  static Finding ofAnswer(Status status, String text, String otherwise) {
    return new Finding(
        status, ReleasedTexts.causeOf(text), ReleasedTexts.remedyOf(text, otherwise));
  }
}
