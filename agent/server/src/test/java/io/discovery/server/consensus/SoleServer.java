package io.discovery.server.consensus;

import io.discovery.raft.Message;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The log of the only server of a cluster. */
public final class SoleServer {
  private static final Transport NO_PEERS =
      new Transport() {
        @Override
        public void send(List<Message> messages) {
          // There is no receiver.
        }

        @Override
        public void statusChanged(Status status) {
          // There is no connection to change.
        }
      };

  private SoleServer() {}

  /** Takes the directory, and opens the log in it. */
  public static <R> Consensus<R> open(
      Path dataDirectory,
      ServerIdentity ifNew,
      StateMachine<R> stateMachine,
      Consumer<String> fatal)
      throws IOException {
    return open(dataDirectory, ifNew, 0, stateMachine, fatal);
  }

  /** The same for a server that supports this feature level. */
  public static <R> Consensus<R> open(
      Path dataDirectory,
      ServerIdentity ifNew,
      int level,
      StateMachine<R> stateMachine,
      Consumer<String> fatal)
      throws IOException {
    InitialState sole =
        new InitialState(ifNew, self -> Configuration.of(List.of(self)), Timing.DEFAULT, level);
    DataDirectory directory = DataDirectory.take(dataDirectory);
    try {
      return Consensus.open(directory, sole, stateMachine, NO_PEERS, fatal);
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }
}
