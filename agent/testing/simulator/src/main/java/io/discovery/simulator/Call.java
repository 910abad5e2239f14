package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.raft.ReadConsistency;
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

  /** The same message with another number, for a server that forwards it. */
  default Call numbered(long another) {
    return switch (this) {
      case Read c -> new Read(another, c.key(), c.guarantee());
      case Write c -> new Write(another, c.command());
      case Renew c -> new Renew(another, c.session());
      case Shown c -> new Shown(another, c.register());
      case Applied c -> new Applied(another, c.index(), c.result());
      case Renewed c -> new Renewed(another, c.exists());
      case Refused c -> new Refused(another, c.why(), c.hint());
      case Unknown _ -> new Unknown(another);
    };
  }
}
