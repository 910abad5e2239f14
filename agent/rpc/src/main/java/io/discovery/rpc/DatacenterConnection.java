package io.discovery.rpc;

import io.discovery.os.vertx.NettyChannels;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Request;
import io.vertx.core.Context;
import io.vertx.core.net.NetSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A connection to a server of another datacenter. Both sides make calls, whichever has opened it.
 * Public methods may be called from any thread; everything else runs on the event loop.
 */
public final class DatacenterConnection {
  /** Most calls in progress in each direction. Further ones are refused, not queued. */
  private static final int MAX_CALLS = 2_048;

  /** Both sides call every two seconds, so this silence is a failure, ms. */
  private static final long SILENCE_MILLIS = 5_000;

  private static final long CHECK_MILLIS = 500;

  private final NetSocket socket;
  private final Context loop;
  private final DatacenterHandler.Peer peer;
  private final DatacenterHandler handler;
  private final FrameWriter writer;
  private final long silenceTimer;
  private final CompletableFuture<String> closed = new CompletableFuture<>();
  private final Map<Long, CompletableFuture<Reply>> sent = new HashMap<>();
  private final Map<Long, CompletableFuture<Reply>> answering = new HashMap<>();
  private long answeringBytes;
  private long lastCall;
  private long receivedAt = PeerConnections.millis();

  DatacenterConnection(
      NetSocket socket, Context loop, DatacenterHandler.Peer peer, DatacenterHandler handler) {
    this.socket = socket;
    this.loop = loop;
    this.peer = peer;
    this.handler = handler;
    writer = new FrameWriter(socket);
    silenceTimer =
        loop.owner()
            .setPeriodic(
                CHECK_MILLIS,
                _ -> {
                  if (PeerConnections.millis() - receivedAt > SILENCE_MILLIS) {
                    end("it has sent nothing for " + SILENCE_MILLIS / 1_000 + " s");
                  }
                });
  }

  /** Returns the server at the other end. */
  public DatacenterHandler.Peer peer() {
    return peer;
  }

  /** Completes with the reason when the connection has ended. */
  public CompletionStage<String> closed() {
    return closed;
  }

  /**
   * Makes a call. Completes on the event loop; fails with {@link CallFailure}. The caller cancels
   * the result if it no longer waits for it.
   */
  public CompletableFuture<Reply> call(Call call) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    loop.runOnContext(_ -> send(call, answer));
    return answer;
  }

  private void send(Call call, CompletableFuture<Reply> answer) {
    long id = ++lastCall;
    if (closed.isDone()) {
      answer.completeExceptionally(new CallFailure(false, closed.resultNow()));
      return;
    }
    if (sent.size() >= MAX_CALLS || !writer.write(call.frame(id, peer.datacenter()))) {
      answer.completeExceptionally(
          new CallFailure(false, "too many requests to that server are in progress"));
      return;
    }
    sent.put(id, answer);
    long timer =
        loop.owner()
            .setTimer(
                Math.max(1, call.timeoutMillis()),
                _ -> answer.completeExceptionally(new CallFailure(true, "the request timed out")));
    var _ =
        answer.whenComplete((_, failure) -> {
          loop.owner().cancelTimer(timer);
          if (failure != null) {
            loop.runOnContext(_ -> withdraw(id));
          }
        });
  }

  private void withdraw(long id) {
    if (sent.remove(id) != null) {
      // If too much data is waiting, the peer completes the call unnecessarily.
      var _ = writer.write(Frame.newBuilder().setCancel(id).build());
    }
  }

  void received() {
    receivedAt = PeerConnections.millis();
  }

  void frame(Frame frame) {
    switch (frame.getContentCase()) {
      case REQUEST -> request(frame.getRequest());
      case RESPONSE -> {
        Reply reply = Reply.of(frame.getResponse());
        CompletableFuture<Reply> call = sent.remove(frame.getResponse().getId());
        if (call != null) {
          call.complete(reply);
        }
      }
      case CANCEL -> {
        CompletableFuture<Reply> call = answering.get(frame.getCancel());
        if (call != null) {
          call.cancel(false);
        }
      }
      case REFUSAL -> end("it refused: " + frame.getRefusal().getWhy());
      case HELLO, RAFT, CONTENT_NOT_SET ->
          throw new IllegalArgumentException("unexpected frame of kind " + frame.getContentCase());
    }
  }

  private void request(Request request) {
    long id = request.getId();
    int bytes = request.getBody().size();
    if (answering.containsKey(id)) {
      throw new IllegalArgumentException("an RPC request reuses the id of a request in progress");
    }
    if (answering.size() >= MAX_CALLS || answeringBytes + bytes > ConnectionRegistry.MAX_BYTES) {
      answer(
          id,
          Reply.of(
              Reply.Status.BUSY,
              "the server of the other datacenter is handling too many requests"));
      return;
    }
    CompletableFuture<Reply> answer;
    try {
      answer = handler.called(peer, Call.of(request)).toCompletableFuture();
    } catch (IllegalArgumentException e) {
      answer(id, Reply.invalid(e));
      return;
    }
    answering.put(id, answer);
    answeringBytes += bytes;
    var _ =
        answer.whenComplete((reply, _) ->
            loop.runOnContext(_ -> {
              answering.remove(id);
              answeringBytes -= bytes;
              if (reply != null) {
                answer(id, reply);
              }
            }));
  }

  private void answer(long id, Reply reply) {
    if (!closed.isDone() && !writer.write(id, reply)) {
      end("it does not read the data sent to it");
    }
  }

  /** Closes the connection. Calls in progress end with an unknown outcome. */
  public void close(String why) {
    loop.runOnContext(_ -> end(why));
  }

  void end(String why) {
    if (!closed.complete(why)) {
      return;
    }
    loop.owner().cancelTimer(silenceTimer);
    NettyChannels.abort(socket);
    List<CompletableFuture<Reply>> unanswered = List.copyOf(sent.values());
    sent.clear();
    unanswered.forEach(call -> call.completeExceptionally(new CallFailure(true, why)));
    List.copyOf(answering.values()).forEach(call -> call.cancel(false));
  }
}
