package io.discovery.api;

import io.discovery.document.Fields;
import io.discovery.document.Problem;
import java.util.List;

/** Reports problems in a request body to the client. */
final class BodyProblems {
  /** Name of the request body in messages. */
  static final String SOURCE = "request body";

  /** Longest name or id, characters: four times the length of a DNS label. */
  private static final int MAX_NAME = 255;

  private BodyProblems() {}

  /** Refuses a name that is too long or contains control characters. */
  static void checkName(Fields fields, String key, String text) {
    if (text.length() > MAX_NAME) {
      fields.refuse(key, "is longer than " + MAX_NAME + " characters", "shorten it");
    }
    for (int i = 0; i < text.length(); i++) {
      if (Character.isISOControl(text.charAt(i))) {
        fields.refuse(key, "contains a control character", "use letters, digits and dashes");
        return;
      }
    }
  }

  /** Answers 400 with one line for each problem. */
  static HttpProblem of(List<Problem> problems) {
    StringBuilder text = new StringBuilder();
    for (Problem problem : problems) {
      text.append(text.isEmpty() ? "" : "\n").append(problem);
    }
    return HttpProblem.bad(text.toString());
  }
}
