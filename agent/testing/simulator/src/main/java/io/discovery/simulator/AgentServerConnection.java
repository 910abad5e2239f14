package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.localstate.CommandOutcome;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.world.RandomSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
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
  private final Map<Long, Consumer<CommandOutcome>> callbacks = new HashMap<>();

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
    long call = nextCall++;
    callbacks.put(call, callback);
    if (!isCut()) {
      cluster.clientNetwork.send(slot, target, new Call.Write(call, command));
    }
    cluster.world.after(
        TIMEOUT_NANOS, () -> complete(call, new CommandOutcome.Failed("no answer")));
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

  private void complete(long call, CommandOutcome outcome) {
    Consumer<CommandOutcome> callback = callbacks.remove(call);

    if (callback != null) {
      if (outcome instanceof CommandOutcome.Failed) {
        changeServer();
      }
      callback.accept(outcome);
    }
  }

  private void receive(Call answer) {
    if (!isCut()) {
      complete(
          answer.number(),
          switch (answer) {
            case Call.Applied applied ->
                applied.result() instanceof Command.Result.Refused no
                    ? new CommandOutcome.Refused(no.why())
                    : new CommandOutcome.Done(applied.index());
            case Call.Refused no -> new CommandOutcome.Failed(no.why());
            case Call.Unknown _ -> new CommandOutcome.Failed("outcome unknown");
            case Call.Forwarded _,
                Call.Replied _,
                Call.Read _,
                Call.Write _,
                Call.Renew _,
                Call.Shown _,
                Call.Renewed _ ->
                throw new IllegalStateException("not an answer to an agent: " + answer);
          });
    }
  }
}
