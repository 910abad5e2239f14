package io.discovery.history;

/**
 * An operation of a client on one register, with its answer.
 *
 * @param client number of the client
 * @param act what the client requested
 * @param called when the client sent the request, ns of a clock that all clients share
 * @param answer what the client received
 * @param returned when the answer arrived; {@link #NEVER} without an answer: the operation may take
 *     effect at any time after the call, or never
 */
public record Operation(int client, Action act, long called, Answer answer, long returned) {
  /** The time of an answer that did not arrive. */
  public static final long NEVER = Long.MAX_VALUE;

  /** The value of a register that was never written, or was deleted. */
  public static final long ABSENT = 0;

  /** A request to a register. Values other than {@link #ABSENT} are written once. */
  public sealed interface Action {
    /** Reads the value. */
    record Read() implements Action {}

    /** Writes the value; {@link Operation#ABSENT}: deletes it. */
    record Write(long value) implements Action {}

    /** Writes the value if the register has the expected one. */
    record Replace(long expected, long value) implements Action {}
  }

  /** An answer to a client. An operation that was refused does not belong in a history. */
  public sealed interface Answer {
    /** No answer arrived. */
    record Unknown() implements Answer {}

    /** The register's value. */
    record Value(long value) implements Answer {}

    /** The operation took effect. */
    record Done() implements Answer {}

    /** The register had another value; nothing changed. */
    record Conflict() implements Answer {}
  }

  /** Whether the operation must have taken effect before it returned. */
  boolean complete() {
    return returned != NEVER;
  }

  /**
   * The value after the operation if it takes effect and changes something; else {@link #ABSENT}.
   */
  long leaves() {
    return switch (act) {
      case Action.Read _ -> ABSENT;
      case Action.Write w -> w.value();
      case Action.Replace r -> r.value();
    };
  }

  /** The value that was present according to the answer; {@link #ABSENT}: none. */
  long proves() {
    return switch (answer) {
      case Answer.Value v -> v.value();
      case Answer.Done _ -> act instanceof Action.Replace r ? r.expected() : ABSENT;
      case Answer.Unknown _, Answer.Conflict _ -> ABSENT;
    };
  }
}
