package io.discovery.gossip.simulation;

import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.Settings;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.StreamMessage;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The simulation: machines, the network between them, and the time. */
final class World {
  static final long MILLISECOND = 1_000_000L;
  static final long SECOND = 1_000 * MILLISECOND;

  /** Port of the first machine. The ports identify the machines. */
  private static final int FIRST_PORT = 1_024;

  /** All simulations begin on 2030-01-01, µs since 1970. */
  private static final long BEGAN_MICROS = 1_893_456_000_000_000L;

  private static final StreamMessage EMPTY = new StreamMessage.PushPull(false, List.of(), null);

  private static final Input TIME_PASSED = new Input.TimePassed();

  final List<Machine> machines = new ArrayList<>();
  final SplittableRandom random;
  final Network network;
  final Observer observer;
  private final io.discovery.world.World timeline = new io.discovery.world.World(0, false);
  private final InetAddress address;

  /** Number of steps and packets so far. */
  long steps;

  long packets;

  World(long seed, Observer observer) {
    this.random = new SplittableRandom(seed);
    this.network = new Network(random.split());
    this.observer = observer;
    try {
      address = InetAddress.getByAddress(new byte[] {10, 0, 0, 1});
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Observes all messages and events. */
  interface Observer {
    default void sent(Machine from, Output.Packet packet) {}

    default void sentOnStream(StreamMessage message) {}

    default void reported(Machine at, Output.Event event) {}

    /**
     * Returns the answer on a stream to a machine without a member, or null if the connection is
     * refused.
     */
    default @Nullable StreamMessage fakeAnswer(Machine at) {
      return null;
    }
  }

  /** Adds a machine, on which nothing runs yet. */
  Machine machine(Function<Endpoint, Settings> settings) {
    int index = machines.size();
    Endpoint endpoint = new Endpoint(address, FIRST_PORT + index);
    Machine machine = new Machine(index, endpoint, settings.apply(endpoint));
    machines.add(machine);
    return machine;
  }

  long now() {
    return timeline.now();
  }

  /** Returns the time of day, µs since 1970. */
  long timeOfDay() {
    return BEGAN_MICROS + now() / 1_000;
  }

  void at(long time, Runnable what) {
    timeline.after(Math.max(0, time - now()), what);
  }

  void start(Machine machine) {
    machine.start(now());
    step(machine, new Input.TimeOfDay(timeOfDay()));
  }

  /**
   * Kills the process as kill -9 does: no other member is informed, and the snapshot is the last
   * stored one.
   */
  void kill(Machine machine) {
    if (machine.core != null) {
      machine.snapshot = machine.core.snapshot();
      machine.stop(now());
    }
  }

  /** Pauses the process; packets wait. */
  void pause(Machine machine, long nanos) {
    machine.pausedFrom = now() < machine.pausedUntil ? machine.pausedFrom : now();
    machine.pausedUntil = now() + nanos;
    at(machine.pausedUntil, () -> resume(machine));
  }

  private void resume(Machine machine) {
    if (now() < machine.pausedUntil) {
      return;
    }
    if (machine.wakeAt <= now() && machine.isRunning()) {
      step(machine, TIME_PASSED);
    }
    while (!machine.backlog.isEmpty() && machine.isRunning()) {
      step(machine, machine.backlog.remove());
    }
  }

  void deliver(Machine machine, Input input) {
    arriveAt(now(), machine, machine.run, input);
  }

  void runUntil(long time) {
    timeline.runUntil(time);
  }

  private void wake(Machine machine) {
    if (machine.scheduledAt != now()) {
      return;
    }
    machine.scheduledAt = Long.MAX_VALUE;
    if (!machine.isRunning() || now() < machine.pausedUntil) {
      return;
    }
    if (machine.wakeAt <= now()) {
      step(machine, TIME_PASSED);
    } else {
      schedule(machine);
    }
  }

  /** The input is dropped if the process was restarted since. */
  private void arriveAt(long time, Machine to, int run, Input input) {
    at(time, () -> arrive(to, run, input));
  }

  private void arrive(Machine to, int run, Input input) {
    if (!to.isRunning() || to.run != run) {
      return;
    }
    if (now() < to.pausedUntil) {
      to.wait(input);
    } else {
      step(to, input);
    }
  }

  /** A message arrives on a new stream. */
  private void request(SimulatedStream stream, Machine to, StreamMessage message) {
    if (!to.isRunning()) {
      answer(stream, observer.fakeAnswer(to), "connection refused");
    } else if (now() < to.pausedUntil) {
      at(to.pausedUntil, () -> request(stream, to, message));
    } else {
      Output output = step(to, new Input.StreamRequest(0, stream.caller.endpoint, message));
      StreamMessage answer =
          output.answers().isEmpty() ? null : output.answers().getFirst().message();
      observer.sentOnStream(message);
      if (answer != null) {
        observer.sentOnStream(answer);
      }
      answer(stream, answer, "closed");
    }
  }

  private void answer(SimulatedStream stream, @Nullable StreamMessage answer, String whyNone) {
    if (!stream.ended) {
      stream.ended = true;
      long call = stream.call;
      Input input =
          answer == null ? new Input.Unanswered(call, whyNone) : new Input.Answered(call, answer);
      arriveAt(
          now() + network.streamDelay(stream.caller, stream.caller),
          stream.caller,
          stream.run,
          input);
    }
  }

  private Output step(Machine machine, Input input) {
    steps++;
    Output output = machine.step(now(), input);
    schedule(machine);
    List<Output.Packet> sent = output.packets();
    for (int i = 0; i < sent.size(); i++) {
      send(machine, sent.get(i));
    }
    for (Output.Call call : output.calls()) {
      call(machine, call);
    }
    for (Output.Event event : output.events()) {
      observer.reported(machine, event);
      if (event instanceof Output.Event.Left && machine.core != null) {
        machine.snapshot = machine.core.snapshot().withoutOthers();
        machine.stop(now());
      }
    }
    return output;
  }

  private void schedule(Machine machine) {
    if (machine.wakeAt < machine.scheduledAt) {
      machine.scheduledAt = Math.max(machine.wakeAt, now());
      at(machine.scheduledAt, () -> wake(machine));
    }
  }

  private void send(Machine from, Output.Packet packet) {
    packets++;
    observer.sent(from, packet);
    Machine to = find(packet.to());
    long delay = network.delay(from, to);
    if (delay >= 0 && to.isRunning()) {
      Input input = new Input.Received(from.endpoint, packet.messages());
      arriveAt(now() + delay, to, to.run, input);
      if (network.isDuplicated()) {
        arriveAt(now() + 3 * delay, to, to.run, input);
      }
    }
  }

  private void call(Machine from, Output.Call call) {
    Machine to = find(call.to());
    if (call.message() instanceof StreamMessage.OneWay) {
      return;
    }
    SimulatedStream stream = new SimulatedStream(from, call.id());
    if (network.isConnected(from, to)) {
      long at = now() + 2 * network.streamDelay(from, to);
      at(at, () -> request(stream, to, call.message()));
    }

    at(from.toWorld(call.until()), () -> answer(stream, null, "timeout"));
  }

  Machine find(Endpoint endpoint) {
    return machines.get(endpoint.port() - FIRST_PORT);
  }

  /** Starts members that know each other, without simulating their joins. */
  void form(List<Machine> pool) {
    List<StreamMessage.Known> all = new ArrayList<>();
    Input stateRequest = new Input.StreamRequest(0, pool.getFirst().endpoint, EMPTY);
    for (Machine machine : pool) {
      start(machine);
      if (step(machine, stateRequest).answers().getFirst().message()
          instanceof StreamMessage.PushPull self) {
        all.addAll(self.members());
      }
    }
    StreamMessage allMembers = new StreamMessage.PushPull(true, all, null);
    for (Machine machine : pool) {
      step(machine, new Input.StreamRequest(0, pool.getFirst().endpoint, allMembers));
    }
  }

  /** A stream, which is answered at most once. */
  private static final class SimulatedStream {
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
