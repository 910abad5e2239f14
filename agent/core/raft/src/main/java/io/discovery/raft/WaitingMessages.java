package io.discovery.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Keeps messages until the state that they depend on is durable. For the caller of one core; holds
 * no more messages than the core has requests in progress. Not thread-safe.
 */
public final class WaitingMessages {
  private final Deque<Output.Waiting> waiting = new ArrayDeque<>();

  /** Adds {@link Output#waiting}. */
  public void add(List<Output.Waiting> more) {
    waiting.addAll(more);
  }

  /** Removes and returns the messages that may be sent now, in order. */
  public List<Message> persisted(Input.Persisted done) {
    List<Message> ready = new ArrayList<>();
    Output.Waiting first = waiting.peek();
    while (first != null && isCovered(first, done)) {
      ready.add(waiting.remove().message());
      first = waiting.peek();
    }
    return ready;
  }

  private static boolean isCovered(Output.Waiting message, Input.Persisted done) {
    return message.term() < done.term()
        || (message.term() == done.term() && message.index() <= done.index());
  }

  /** Drops all messages: the state that they depend on was refused. */
  public void notPersisted() {
    waiting.clear();
  }
}
