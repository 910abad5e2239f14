package io.discovery.localstate.parser;

import io.discovery.document.Problem;
import java.util.List;
import java.util.Optional;

/** The result of parsing one document. */
public sealed interface ParseResult<T> {
  /**
   * The document is valid.
   *
   * @param notices remarks for the author, such as keys without effect and names that are not valid
   *     in DNS
   */
  record Accepted<T>(T value, List<Problem> notices) implements ParseResult<T> {
    public Accepted {
      notices = List.copyOf(notices);
    }
  }

  /**
   * The document is refused.
   *
   * @param problems at least one, in the order of the document as far as it was read
   * @param validPart the declaration to use if there is no earlier valid version: the invalid
   *     checks are critical; empty unless only checks of services are invalid
   */
  record Refused<T>(List<Problem> problems, Optional<T> validPart) implements ParseResult<T> {
    public Refused {
      problems = List.copyOf(problems);
    }

    /** A refusal without a usable part. */
    public Refused(List<Problem> problems) {
      this(problems, Optional.empty());
    }
  }
}
