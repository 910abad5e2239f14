package io.discovery.gossip;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.swim.Outbox;
import java.util.ArrayList;
import java.util.List;

/** Collects the effects of the current step. */
final class Effects implements Outbox {
  private List<Output.Packet> packets = List.of();
  private List<Output.Call> calls = List.of();
  private List<Output.Answer> answers = List.of();
  private List<Output.Event> events = List.of();

  @Override
  public void send(Endpoint to, boolean checksum, List<Message> messages) {
    packets = with(packets, new Output.Packet(to, checksum, messages));
  }

  @Override
  public void call(long id, Endpoint to, StreamMessage message, long until) {
    calls = with(calls, new Output.Call(id, to, message, until));
  }

  @Override
  public void answer(long stream, StreamMessage message) {
    answers = with(answers, new Output.Answer(stream, message));
  }

  void report(Output.Event event) {
    events = with(events, event);
  }

  Output finish(long wakeAt) {
    Output output = new Output(packets, calls, answers, events, wakeAt);
    packets = List.of();
    calls = List.of();
    answers = List.of();
    events = List.of();
    return output;
  }

  /** Most steps have one effect or none. */
  private static <T> List<T> with(List<T> before, T one) {
    if (before.isEmpty()) {
      return List.of(one);
    }
    List<T> all = before instanceof ArrayList<T> ? before : new ArrayList<>(before);
    all.add(one);
    return all;
  }
}
