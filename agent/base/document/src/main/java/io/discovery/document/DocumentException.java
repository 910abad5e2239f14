package io.discovery.document;

/** A document could not be parsed. */
public final class DocumentException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  public DocumentException(Problem problem) {
    super(problem.toString());
    this.problem = problem;
  }

  /** The problem with its position and remedy. */
  public Problem problem() {
    return problem;
  }
}
