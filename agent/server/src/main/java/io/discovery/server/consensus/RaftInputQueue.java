package io.discovery.server.consensus;

import io.discovery.raft.Input;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Message;
import io.discovery.raft.Outcome;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.persistent.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Inputs that wait for the thread {@code raft}. Requests and received messages are limited. Results
 * of the log need no limit, because there is at most one for each request to the log.
 */
final class RaftInputQueue<R> {
  /** Maximum number of waiting proposals, and of waiting reads: as many as the core accepts. */
  static final int MAX_REQUESTS = 4096;

  /** Maximum size of all waiting payloads, bytes. */
  static final long MAX_BYTES = 16L << 20;

  /**
   * Maximum size of all waiting messages of other servers, bytes. Other servers repeat dropped
   * messages.
   */
  static final long MAX_RECEIVED_BYTES = 32L << 20;

  /**
   * Number of proposals that wake the thread although the core delays proposals: a quarter of its
   * largest batch, so that it can send full batches ahead over a slow network.
   */
  private static final int MAX_DELAYED = 256;

  /** The same limit for their payloads, bytes. */
  private static final long MAX_DELAYED_BYTES = 256L << 10;

  /** Approximate size of a message without its payload, bytes. */
  private static final int MESSAGE_BYTES = 128;

  /** A request, and the future that receives its result. */
  sealed interface Request<R> {
    /** Proposes an entry. */
    record Write<R>(byte[] payload, CompletableFuture<ProposalResult<R>> answer)
        implements Request<R> {}

    /** Waits until the published state may be read. */
    record Read<R>(ReadConsistency guarantee, CompletableFuture<Optional<Outcome.Failure>> answer)
        implements Request<R> {}

    /** Changes the members of the cluster. */
    record Change<R>(MemberChange change, CompletableFuture<ProposalResult<R>> answer)
        implements Request<R> {}
  }

  /**
   * The content of the queue.
   *
   * @param failure the reason if the log has failed, or null
   * @param closing whether no further requests are accepted
   */
  record Contents<R>(
      List<Input> inputs, List<Request<R>> requests, @Nullable String failure, boolean closing) {}

  /**
   * Inputs that the core would not act on. They wait for another input, because waking the thread
   * costs more than handling them.
   *
   * @param proposals whether a few proposals wait
   * @param persisted whether {@link Input.Persisted} waits
   */
  record Delays(boolean proposals, boolean persisted) {
    static final Delays NONE = new Delays(false, false);
  }

  /** The result of adding a request. */
  enum PostResult {
    ACCEPTED,
    FULL,
    CLOSED
  }

  private final Runnable wake;
  private final Object lock = new Object();
  private List<Input> inputs = new ArrayList<>();
  private List<Request<R>> requests = new ArrayList<>();
  private int writes;
  private long bytes;
  private long receivedBytes;
  private @Nullable String failure;
  private boolean closing;

  /** Number of waiting proposals: the writes without the changes of members. */
  private int proposals;

  private Delays delays = Delays.NONE;

  /** Whether the thread waits. Otherwise it looks at the queue before it does. */
  private boolean suspended;

  /**
   * @param wake asks for a step of the thread
   */
  RaftInputQueue(Runnable wake) {
    this.wake = wake;
  }

  PostResult post(Request<R> request) {
    int size = request instanceof Request.Write<R> write ? write.payload().length : 0;
    int isWrite = request instanceof Request.Read<R> ? 0 : 1;
    synchronized (lock) {
      if (closing || failure != null) {
        return PostResult.CLOSED;
      }
      int sameKind = isWrite == 1 ? writes : requests.size() - writes;
      if (sameKind >= MAX_REQUESTS || bytes + size > MAX_BYTES) {
        return PostResult.FULL;
      }
      bytes += size;
      writes += isWrite;
      proposals += request instanceof Request.Write<R> ? 1 : 0;
      requests.add(request);
      if (hasDueRequests()) {
        wakeUp();
      }
      return PostResult.ACCEPTED;
    }
  }

  private boolean hasDueRequests() {
    boolean delayed = delays.proposals() && proposals < MAX_DELAYED && bytes < MAX_DELAYED_BYTES;
    return requests.size() > (delayed ? proposals : 0);
  }

  void post(Input input) {
    synchronized (lock) {
      inputs.add(input);
      if (!(input instanceof Input.Persisted && delays.persisted())) {
        wakeUp();
      }
    }
  }

  /** Adds a message of another server, or drops it if too many are waiting. */
  void receive(Message message) {
    long size = size(message);
    synchronized (lock) {
      if (receivedBytes + size <= MAX_RECEIVED_BYTES && failure == null) {
        receivedBytes += size;
        inputs.add(new Input.Received(message));
        wakeUp();
      }
    }
  }

  private static long size(Message message) {
    long size = MESSAGE_BYTES;
    if (message instanceof Message.Append append) {
      for (Entry entry : append.entries()) {
        size += entry.payload().length + MESSAGE_BYTES;
      }
    } else if (message instanceof Message.InstallSnapshot part) {
      size += part.bytes().length;
    }
    return size;
  }

  void fail(String why) {
    synchronized (lock) {
      failure = failure == null ? why : failure;
      wakeUp();
    }
  }

  /** Accepts no further requests. */
  void close() {
    synchronized (lock) {
      closing = true;
      wakeUp();
    }
  }

  /**
   * Returns false if the thread has more to do. Otherwise the next input that is due wakes it.
   *
   * @param seenClosing whether the caller already knows that the queue is closed
   */
  boolean suspend(Delays delayed, boolean seenClosing) {
    synchronized (lock) {
      delays = delayed;
      suspended =
          inputs.isEmpty() && !hasDueRequests() && failure == null && (seenClosing || !closing);
      return suspended;
    }
  }

  private void wakeUp() {
    if (suspended) {
      suspended = false;
      wake.run();
    }
  }

  /** Removes and returns the current content. */
  Contents<R> drain() {
    synchronized (lock) {
      Contents<R> contents = new Contents<>(inputs, requests, failure, closing);
      suspended = false;
      inputs = new ArrayList<>();
      requests = new ArrayList<>();
      writes = 0;
      proposals = 0;
      bytes = 0;
      receivedBytes = 0;
      return contents;
    }
  }
}
