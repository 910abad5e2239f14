package io.discovery.simulator.locks;

import io.discovery.catalog.Command;
import java.util.function.Consumer;

/** The connection of a lock client to the servers. Each request gets one answer, later. */
public interface LockConnection {
  /** The possible answers. */
  enum Answer {
    /** The request was applied. */
    DONE,
    /** Another session holds the key, or held it until recently. */
    CONFLICT,
    /** The session or the node does not exist. */
    REFUSED,
    /** The request had no effect; the client may try again. */
    NOT_NOW,
    /** The request may or may not have been applied. */
    UNKNOWN
  }

  /** Submits a command. */
  void submit(Command command, Consumer<Answer> callback);

  /** Renews a session. */
  void renew(String session, Consumer<Answer> callback);
}
