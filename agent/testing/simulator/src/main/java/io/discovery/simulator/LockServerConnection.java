package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.simulator.locks.LockConnection;
import java.util.function.Consumer;

/** The requests of a lock client, on a connection like that of an agent. */
record LockServerConnection(AgentServerConnection servers) implements LockConnection {
  /** The client gives up a request after this time, ns. */
  private static final long TIMEOUT_NANOS = 1_000_000_000;

  @Override
  public void submit(Command command, Consumer<Answer> callback) {
    servers.send(n -> new Call.Write(n, command), TIMEOUT_NANOS, it -> callback.accept(read(it)));
  }

  @Override
  public void renew(String session, Consumer<Answer> callback) {
    servers.send(n -> new Call.Renew(n, session), TIMEOUT_NANOS, it -> callback.accept(read(it)));
  }

  private static Answer read(Call answer) {
    return switch (answer) {
      case Call.Applied applied ->
          switch (applied.result()) {
            case Command.Result.Done _ -> Answer.DONE;
            case Command.Result.Conflict _ -> Answer.CONFLICT;
            case Command.Result.Refused _ -> Answer.REFUSED;
          };
      case Call.Renewed renewed -> renewed.exists() ? Answer.DONE : Answer.REFUSED;
      case Call.Refused _ -> Answer.NOT_NOW;
      case Call.Unknown _ -> Answer.UNKNOWN;
      default -> throw new IllegalStateException("not an answer to a lock client: " + answer);
    };
  }
}
