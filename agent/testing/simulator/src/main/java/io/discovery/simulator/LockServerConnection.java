package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.simulator.locks.LockConnection;
import io.discovery.world.RandomSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The connection of a lock client to the servers. It sends requests to one server, and changes to
 * another one if that server fails to answer in time.
 */
final class LockServerConnection implements LockConnection {
  /** The client gives up a request after this time, ns. */
  private static final long TIMEOUT_NANOS = 1_000_000_000;

  private final int slot;
  private final Cluster cluster;
  private final RandomSource random;
  private final Map<Long, Consumer<Answer>> callbacks = new HashMap<>();
  private long nextCall;
  private int target;

  LockServerConnection(int slot, Cluster cluster) {
    this.slot = slot;
    this.cluster = cluster;
    random = cluster.world.random();
    target = cluster.anyServer(random);
    cluster.clientNetwork.join(slot, (_, answer) -> receive(answer));
  }

  @Override
  public void submit(Command command, Consumer<Answer> callback) {
    send(new Call.Write(nextCall, command), callback);
  }

  @Override
  public void renew(String session, Consumer<Answer> callback) {
    send(new Call.Renew(nextCall, session), callback);
  }

  private void send(Call call, Consumer<Answer> callback) {
    nextCall++;
    callbacks.put(call.number(), callback);
    cluster.clientNetwork.send(slot, target, call);
    cluster.world.after(TIMEOUT_NANOS, () -> complete(call.number(), Answer.UNKNOWN));
  }

  private void complete(long call, Answer answer) {
    Consumer<Answer> callback = callbacks.remove(call);
    if (callback != null) {
      if (answer == Answer.NOT_NOW || answer == Answer.UNKNOWN) {
        target = cluster.anyServer(random);
      }
      callback.accept(answer);
    }
  }

  private void receive(Call answer) {
    complete(
        answer.number(),
        switch (answer) {
          case Call.Applied applied ->
              switch (applied.result()) {
                case Command.Result.Done _ -> Answer.DONE;
                case Command.Result.Conflict _ -> Answer.CONFLICT;
                case Command.Result.Refused _ -> Answer.REFUSED;
              };
          case Call.Renewed renewed -> renewed.exists() ? Answer.DONE : Answer.REFUSED;
          case Call.Refused _ -> Answer.NOT_NOW;
          case Call.Unknown _ -> Answer.UNKNOWN;
          case Call.Forwarded _,
              Call.Replied _,
              Call.Read _,
              Call.Write _,
              Call.Renew _,
              Call.Shown _ ->
              throw new IllegalStateException("not an answer to a lock client: " + answer);
        });
  }
}
