package io.discovery.history;

/** The behaviour of one register, one operation after the other. */
final class Register {
  /** Not a value: the operation is not possible at this point. */
  static final long IMPOSSIBLE = -1;

  private Register() {}

  /** The value after the act, or {@link #IMPOSSIBLE} if the answer contradicts it. */
  static long after(long before, Operation.Action act, Operation.Answer answer) {
    boolean known = !(answer instanceof Operation.Answer.Unknown);
    return switch (act) {
      case Operation.Action.Read _ ->
          !known || answer.equals(new Operation.Answer.Value(before)) ? before : IMPOSSIBLE;
      case Operation.Action.Write w -> w.value();
      case Operation.Action.Replace r -> {
        boolean fits = r.expected() == before;
        boolean done = answer instanceof Operation.Answer.Done;
        if (known && fits != done) {
          yield IMPOSSIBLE;
        }
        yield fits ? r.value() : before;
      }
    };
  }
}
