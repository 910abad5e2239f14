package io.discovery.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records the operations of clients and their answers, as they happen. */
public final class History {
  private static final Operation.Answer UNKNOWN = new Operation.Answer.Unknown();

  private record Call(int client, String register, Operation.Action act, long called) {}

  private final Map<Long, Call> open = new HashMap<>();
  private final Map<String, List<Operation>> ended = new TreeMap<>();
  private long calls;

  /** A client sends a request. Returns the number of the call. */
  public long called(int client, String register, Operation.Action act, long now) {
    open.put(calls, new Call(client, register, act, now));
    return calls++;
  }

  /** The client receives the answer. Ignored if the client has already stopped waiting. */
  public void returned(long call, Operation.Answer answer, long now) {
    end(call, answer, now);
  }

  /** The client receives a refusal: the operation had no effect and never will. */
  public void refused(long call) {
    open.remove(call);
  }

  /** The client stops waiting. It is unknown whether and when the operation takes effect. */
  public void abandon(long call) {
    end(call, UNKNOWN, Operation.NEVER);
  }

  private void end(long call, Operation.Answer answer, long at) {
    Call c = open.remove(call);
    if (c != null) {
      ended
          .computeIfAbsent(c.register(), _ -> new ArrayList<>())
          .add(new Operation(c.client(), c.act(), c.called(), answer, at));
    }
  }

  /** All operations by register. Calls in progress count as unanswered. Ends the history. */
  public Map<String, List<Operation>> all() {
    List.copyOf(open.keySet()).forEach(this::abandon);
    return ended;
  }
}
