package io.discovery.gossip.simulation;

import io.discovery.gossip.Input;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.StreamMessage;

/** The events of a simulation. */
sealed interface SimulatedEvent {
  /** An input for a process. It is dropped if the process was restarted since. */
  record Arrival(Machine to, int run, Input input) implements SimulatedEvent {}

  /** A message on a new stream. */
  record Request(SimulatedStream stream, Machine to, Endpoint from, StreamMessage message)
      implements SimulatedEvent {}

  /** Any other action. */
  record Action(Runnable action) implements SimulatedEvent {}

  /** A stream, which is answered at most once. */
  final class SimulatedStream {
    final Machine caller;
    final int run;
    final long call;
    boolean ended;

    SimulatedStream(Machine caller, long call) {
      this.caller = caller;
      this.run = caller.run;
      this.call = call;
    }
  }
}
