package io.discovery.backend;

import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Topic;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.acl.Hidden;
import io.discovery.raft.ReadConsistency;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads from and writes to the catalog. All methods may be called from any thread and return at
 * once.
 */
public interface CatalogAccess {
  /** Returns the newest published state. */
  PublishedState published();

  /**
   * Returns the newest published state that contains these topics completely, or null if this agent
   * does not have them yet.
   */
  default @Nullable PublishedState published(List<Topic> topics) {
    return published();
  }

  /**
   * Returns a number that changes when this agent finds that the servers were rebuilt or reverted,
   * so that they lack earlier writes. The indexes of the state do not show that.
   */
  default long history() {
    return 0;
  }

  /** Converts the cluster times of the state. Only a server knows how. */
  default WallTimes wallTimes() {
    return WallTimes.NONE;
  }

  /** Returns the leader's time of day, continued from its last entry. Only a server knows it. */
  default OptionalLong leaderMillis() {
    return OptionalLong.empty();
  }

  /**
   * Returns whether this agent can hold these topics. A client agent holds only the parts of the
   * catalog that were requested from it, and some parts cannot be requested.
   */
  default boolean canHold(List<Topic> topics) {
    return true;
  }

  /**
   * Completes when these topics can be read on this agent, on an unspecified thread; fails with
   * {@link CommandFailure} if they cannot be fetched.
   */
  default CompletionStage<?> fetch(List<Topic> topics) {
    return CompletableFuture.completedStage(null);
  }

  /**
   * Returns how long ago a server last confirmed the published state, ms. Empty on servers, which
   * hold the whole catalog.
   */
  default OptionalLong ageMillis() {
    return OptionalLong.empty();
  }

  /**
   * Returns which server refuses this client agent and why; a remedy may follow a semicolon. Empty
   * if a server accepts it, or none can be reached.
   */
  default String refusal() {
    return "";
  }

  /** Returns false for a client agent that has the address of no server. */
  default boolean knowsServer() {
    return true;
  }

  /**
   * Proposes a command. Completes once it has been applied and published, on an unspecified thread;
   * fails with {@link CommandFailure}.
   */
  CompletionStage<Applied> submit(Command command);

  /**
   * Like {@link #submit(Command)}, for a client. A server stores the origin in the log. A client
   * agent passes the token to its server, which takes that agent as the origin.
   */
  default CompletionStage<Applied> submit(Command command, String token, Origin origin) {
    return submit(command);
  }

  /**
   * Returns whether the state published after this call is current without a request to another
   * server. That is so if this server is the only one of its cluster, or if it is the leader and
   * holds a lease.
   */
  default boolean isCurrent(ReadConsistency guarantee) {
    return true;
  }

  /**
   * Returns whether the published state was current at some time since the start. Until then a
   * server publishes its last snapshot, which may be days old or empty, and is unfit even for
   * readers that accept stale data.
   */
  default boolean hasCaughtUp() {
    return true;
  }

  /**
   * Completes when the published state is at least as new as this call, on an unspecified thread;
   * fails with {@link CommandFailure} if this is not possible.
   */
  default CompletionStage<@Nullable Void> current(ReadConsistency guarantee) {
    return CompletableFuture.completedStage(null);
  }

  /**
   * Returns how long ago this server received the last message from the leader, ms; 0 on the
   * leader.
   */
  default long lastContactMillis() {
    return 0;
  }

  /**
   * Calls {@code wake} once, on an unspecified thread, when the index of the topic exceeds {@code
   * index}; at once if it already does. Level-triggered: the caller then reads {@link #published}.
   */
  Watch watch(Topic topic, long index, Runnable wake);

  /**
   * The outcome of a command.
   *
   * @param index index of its log entry
   */
  record Applied(long index, Command.Result result) {}

  /** A registered watch. */
  interface Watch {
    /** Cancels the watch. A call of {@code wake} may still be in progress. */
    void cancel();
  }

  /**
   * For the copy of another datacenter: whether that one hides the topic, as far as this agent
   * knows.
   */
  default Hidden hidden(Topic topic) {
    return Hidden.NO;
  }
}
