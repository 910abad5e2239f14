package io.discovery.serf;

import io.discovery.catalog.GossipKeys;
import io.discovery.gossip.GossipCore;
import io.discovery.gossip.Input;
import io.discovery.gossip.Output;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.os.SocketOwners;
import io.discovery.runtime.Threads;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The thread {@code gossip}. It owns the core and the sockets, and sleeps while there is nothing to
 * do. Public methods are thread-safe.
 */
final class GossipThread implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.gossip");

  /** Limit of tasks that wait for the thread. */
  private static final int MAX_TASKS = 1_000;

  /**
   * If a restarted core fails again within this time, the thread pauses before the next restart,
   * ns.
   */
  private static final long MIN_RUN_NANOS = 10_000_000_000L;

  private static final long PAUSE_NANOS = 1_000_000_000L;

  /** Interval in which the core gets the time of day, ns. */
  private static final long TIME_OF_DAY_NANOS = 60_000_000_000L;

  /** How long {@link #close} waits for the thread, ms; the thread needs about one. */
  private static final long STOP_MILLIS = 500;

  /** Receives the events on this thread. */
  interface Events {
    void onEvent(Output.Event event);

    /** All events of this turn have been reported. */
    void iterationEnded(GossipCore core);

    /** The core was restarted and knows no other member. */
    void restarted();
  }

  private final Datagrams datagrams;
  private final Streams streams;
  private final Selector selector;
  private final Function<Keyring, GossipCore> cores;
  private final Codec codec;
  private final SenderPolicy policy;
  private final ClusterMove move;
  private final Events events;
  private final BlockingQueue<Runnable> tasks = new ArrayBlockingQueue<>(MAX_TASKS);
  private final Deque<Input> inputs = new ArrayDeque<>();
  private final MalformedMessageLog malformed = new MalformedMessageLog();
  private final ConnectionOwners owners = new ConnectionOwners();
  private final long start = System.nanoTime();
  private volatile @Nullable Thread thread;
  private volatile boolean stopped;
  private GossipCore core;
  private long startedAt;
  private long timeOfDayAt;
  private long wakeAt;

  /**
   * Opens the port.
   *
   * @param cores creates a core that continues from the last snapshot, with these keys
   * @throws IOException if the port is in use for packets or for streams
   */
  GossipThread(
      InetSocketAddress at,
      Function<Keyring, GossipCore> cores,
      Codec codec,
      SenderPolicy policy,
      ClusterMove move,
      Events events)
      throws IOException {
    this.cores = cores;
    this.codec = codec;
    this.policy = policy;
    this.move = move;
    this.events = events;
    streams = Streams.bind(at);
    try {
      datagrams = Datagrams.bind(at);
    } catch (IOException e) {
      streams.close();
      throw e;
    }
    selector = Selector.open();
    streams.register(selector);
    datagrams.register(selector);
    core = cores.apply(codec.keyring());
  }

  /** Starts the thread. */
  void start() {
    // So the member list contains this member as soon as this method returns.
    updateTimeOfDay();
    events.iterationEnded(core);
    thread = Threads.start("gossip", this::run);
  }

  /** Passes an input to the core. Returns false if too many tasks wait. */
  boolean post(Input input) {
    return submit(() -> step(input));
  }

  /** Replaces the keys if they differ. */
  void use(Keyring keyring) {
    boolean _ =
        submit(() -> {
          if (!keyring.equals(codec.keyring())) {
            codec.use(keyring);
            step(new Input.Rekey(keyring));
            LOG.log(
                System.Logger.Level.INFO,
                "gossip keys reloaded from the keyring file: number=" + keyring.keys().size());
          }
        });
  }

  /** Replaces the keys by those of the servers. Returns false if too many tasks wait. */
  boolean use(GossipKeys keys) {
    return submit(() -> {
      codec.use(keys);
      step(new Input.Rekey(codec.keyring()));
    });
  }

  /**
   * Evaluates a function on the core. Completes on the gossip thread, or fails with {@link
   * GossipFailure} if too many tasks wait.
   */
  <T> CompletableFuture<T> ask(Function<GossipCore, T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    if (!submit(() -> answer.complete(question.apply(core)))) {
      answer.completeExceptionally(GossipFailure.ofBusy());
    }
    return answer;
  }

  /** See {@link ConnectionOwners}. Completes on any thread; never fails. */
  CompletableFuture<OptionalLong> askOwner(Endpoint member, StreamMessage question) {
    CompletableFuture<OptionalLong> result = new CompletableFuture<>();
    boolean _ =
        submit(() ->
            streams.call(
                owners.call(member, question, now(), result), selector, codec, this::step));
    // The thread may be too busy for the task, or stop.
    return result.completeOnTimeout(
        OptionalLong.empty(), 2 * ConnectionOwners.TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
  }

  List<String> unreadableSenders() {
    return malformed.recentSenders(System.nanoTime());
  }

  void collectMetrics(MetricValues metrics) {
    datagrams.collectMetrics(metrics);
  }

  private boolean submit(Runnable task) {
    boolean taken = !stopped && tasks.offer(task);
    selector.wakeup();
    return taken;
  }

  private long now() {
    return System.nanoTime() - start;
  }

  private void run() {
    try {
      while (!stopped) {
        runOnce();
      }
    } catch (ClosedSelectorException e) {
      // The thread was stopped.
    } catch (IOException | RuntimeException e) {
      if (!stopped) {
        stopped = true;
        LOG.log(
            System.Logger.Level.ERROR, "gossip has stopped after an error; restart the agent", e);
      }
    }
  }

  /**
   * Processes received messages before timers: after a pause of the process the answers that
   * arrived in time are in the buffers, and no member must be suspected because of them.
   */
  private void runOnce() throws IOException {
    long pause = Math.min(wakeAt, streams.nextDeadline()) - now();
    if (pause > 0 && tasks.isEmpty()) {
      // Rounds up, because otherwise the thread would wake too early repeatedly.
      selector.select(this::ready, TimeUnit.NANOSECONDS.toMillis(pause) + 1);
    } else {
      selector.selectNow(this::ready);
    }
    for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
      next.run();
    }
    streams.expire(now(), this::step);
    if (now() >= wakeAt) {
      step(new Input.TimePassed());
    }
    if (now() >= timeOfDayAt + TIME_OF_DAY_NANOS) {
      updateTimeOfDay();
    }
    events.iterationEnded(core);
  }

  private void ready(SelectionKey key) {
    try {
      if (!key.isValid()) {
        return;
      }
      if (key.attachment() instanceof StreamConnection connection) {
        streams.proceed(connection, malformed, input -> received(connection, input));
      } else if (key.isAcceptable()) {
        streams.accept(selector, codec, now());
      } else {
        datagrams.receive(this::received);
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "gossip socket: " + e);
    }
  }

  private void received(Endpoint from, ByteBuffer packet) {
    List<Message> messages;
    try {
      messages = codec.decode(packet);
    } catch (MalformedMessage e) {
      malformed.add(from, "packet", String.valueOf(e.getMessage()));
      return;
    } catch (RuntimeException | StackOverflowError e) {
      malformed.add(from, "packet", "a bug in this agent: " + e);
      return;
    }
    if (!move.admitsPacket(from)) {
      return;
    }
    if (codec.requiresKey() || policy.admitsPacket(now(), from)) {
      step(new Input.Received(from, messages));
      return;
    }
    Output.Packet answer = policy.answer(from, messages);
    if (answer != null) {
      datagrams.send(from, codec.encode(answer));
    }
  }

  private void received(StreamConnection connection, Input input) {
    if (input instanceof Input.StreamRequest(long stream, Endpoint from, StreamMessage message)
        && !connection.requiresKey
        && !policy.admitsStream(now(), from, connection.local(), message)) {
      streams.answer(new Output.Answer(stream, policy.answer(from, message)), codec);
    } else if (input instanceof Input.StreamRequest request
        && !move.admitsStream(request.from().address(), request.message())) {
      streams.answer(new Output.Answer(request.stream(), ClusterMove.REFUSAL), codec);
    } else if (input instanceof Input.StreamRequest request) {
      StreamMessage owner =
          ConnectionOwners.answer(
              request.message(), connection.local().getAddress(), SocketOwners::ofTcp);
      if (owner == null) {
        step(input);
      } else {
        streams.answer(new Output.Answer(request.stream(), owner), codec);
      }
    } else {
      step(input);
    }
  }

  /**
   * Runs a step. During another step the input is queued until that has finished, because a stream
   * can fail while it is opened.
   */
  private void step(Input input) {
    if (owners.ends(input)) {
      return;
    }
    inputs.add(input);
    if (inputs.size() > 1) {
      return;
    }
    try {
      for (Input next = input; next != null; next = inputs.peek()) {
        execute(core.step(now(), next));
        inputs.remove();
      }
    } catch (RuntimeException | StackOverflowError e) {
      restart(e);
    } finally {
      inputs.clear();
    }
  }

  /**
   * Restarts the core after a bug in it. The agent continues, and only has to join the other
   * members again.
   */
  private void restart(Throwable bug) {
    LOG.log(
        System.Logger.Level.ERROR,
        "gossip restarts after an internal error; report this log to the developers",
        bug);
    if (now() - startedAt < MIN_RUN_NANOS && startedAt > 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    startedAt = now();
    core = cores.apply(codec.keyring());
    events.restarted();
    timeOfDayAt = now();
    execute(core.step(now(), timeOfDay()));
  }

  /**
   * Repeated, because the host's clock may be set, and the monotonic clock may stop while the host
   * sleeps.
   */
  private void updateTimeOfDay() {
    timeOfDayAt = now();
    step(timeOfDay());
  }

  private static Input timeOfDay() {
    return new Input.TimeOfDay(TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));
  }

  private void execute(Output output) {
    wakeAt = output.wakeAt();
    for (Output.Event event : output.events()) {
      if (event instanceof Output.Event.Rekeyed rekeyed) {
        if (codec.isManaged()) {
          // A key request of another member does not change managed keys.
          step(new Input.Rekey(codec.keyring()));
          continue;
        }
        codec.use(rekeyed.keyring());
      }
      events.onEvent(event);
      // No message may follow the leave.
      stopped |= event instanceof Output.Event.Left;
    }
    for (Output.Packet packet : output.packets()) {
      datagrams.send(packet.to(), codec.encode(packet));
    }
    output.answers().forEach(answer -> streams.answer(answer, codec));
    output.calls().forEach(call -> streams.call(call, selector, codec, this::step));
  }

  /** Stops without leaving. */
  @Override
  public void close() {
    stopped = true;
    selector.wakeup();
    try {
      Objects.requireNonNull(thread).join(STOP_MILLIS);
      streams.close();
      datagrams.close();
      selector.close();
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "gossip socket not closed: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
