package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Reply;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The messages between clients and servers. */
sealed interface Call {
  /** The number that the client chose for the request; the answer carries it, too. */
  long number();

  /** Reads a key. */
  record Read(long number, String key, ReadConsistency guarantee) implements Call {}

  /** Submits a command. */
  record Write(long number, Command command) implements Call {
    @Override
    public String toString() {
      return "Write[number=" + number + "]";
    }
  }

  /** The value of the key. */
  record Shown(long number, Registers.Shown register) implements Call {}

  /** Renews a session. */
  record Renew(long number, String session) implements Call {}

  /** The command was committed at this index and applied, with this result. */
  record Applied(long number, long index, Command.Result result) implements Call {}

  /**
   * The leader's answer to a renewal.
   *
   * @param exists whether the session exists and was renewed
   */
  record Renewed(long number, boolean exists) implements Call {}

  /**
   * The request had no effect and never will; the client may try again.
   *
   * @param hint the leader, as far as the server knows
   */
  record Refused(long number, String why, @Nullable UUID hint) implements Call {}

  /** The request may or may not have been applied. */
  record Unknown(long number) implements Call {}

  /** A call of one server to another. */
  record Forwarded(long number, io.discovery.rpc.Call call) implements Call {}

  /** The reply of that server. */
  record Replied(long number, Reply reply) implements Call {
    @Override
    public String toString() {
      return "Replied[number=%d, %s]".formatted(number, reply.status());
    }
  }
}
