package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.localstate.CommandOutcome;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.world.RandomSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The connection of an agent to the servers. It sends requests to one server and changes to another
 * one if no answer arrives.
 */
final class AgentServerConnection implements ServerConnection {
  /** The agent gives up a request after this time, ns. */
  private static final long TIMEOUT_NANOS = 3_000_000_000L;

  /**
   * An agent sometimes changes its server without a reason: a removed server still reports the last
   * leader that it had.
   */
  private static final int ONE_IN_CHANGES_SERVER = 40;

  private final int slot;
  private final Cluster cluster;
  private final RandomSource random;
  private final Map<Long, Consumer<Call>> callbacks = new HashMap<>();

  private long nextCall;
  private long cutUntil;
  private int target;

  AgentServerConnection(int slot, Cluster cluster) {
    this.slot = slot;
    this.cluster = cluster;
    random = cluster.world.random();
    target = cluster.anyServer(random);
    cluster.clientNetwork.join(slot, (_, answer) -> receive(answer));
  }

  private boolean isCut() {
    return cluster.world.now() < cutUntil;
  }

  @Override
  public void cut(long nanos) {
    cutUntil = cluster.world.now() + nanos;
  }

  @Override
  public void submit(Command command, Consumer<CommandOutcome> callback) {
    send(
        number -> new Call.Write(number, command),
        TIMEOUT_NANOS,
        it -> callback.accept(outcome(it)));
  }

  /** Without an answer in time, the callback gets {@link Call.Unknown}. */
  void send(LongFunction<Call> request, long timeoutNanos, Consumer<Call> callback) {
    long number = nextCall++;
    callbacks.put(number, callback);
    if (!isCut()) {
      cluster.clientNetwork.send(slot, target, request.apply(number));
    }
    cluster.world.after(timeoutNanos, () -> complete(new Call.Unknown(number)));
  }

  @Override
  public @Nullable Snapshot publishedState() {
    ServerProcess process = isCut() ? null : cluster.servers.get(target).running();
    if (process == null || random.oneIn(ONE_IN_CHANGES_SERVER)) {
      changeServer();
    }
    return process == null ? null : process.published();
  }

  private void changeServer() {
    target = cluster.anyServer(random);
    cluster.world.log(() -> "place " + slot + " uses s" + target);
  }

  private void receive(Call answer) {
    if (!isCut()) {
      complete(answer);
    }
  }

  private void complete(Call answer) {
    Consumer<Call> callback = callbacks.remove(answer.number());
    if (callback != null) {
      if (answer instanceof Call.Refused || answer instanceof Call.Unknown) {
        changeServer();
      }
      callback.accept(answer);
    }
  }

  private static CommandOutcome outcome(Call answer) {
    return switch (answer) {
      case Call.Applied applied ->
          applied.result() instanceof Command.Result.Refused no
              ? new CommandOutcome.Refused(no.why())
              : new CommandOutcome.Done(applied.index());
      case Call.Refused no -> new CommandOutcome.Failed(no.why());
      case Call.Unknown _ -> new CommandOutcome.Failed("outcome unknown");
      default -> throw new IllegalStateException("not an answer to an agent: " + answer);
    };
  }
}
