package io.discovery.rpc;

import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Hello;
import io.discovery.rpc.wire.Refusal;
import io.discovery.rpc.wire.Request;
import io.discovery.rpc.wire.Response;
import io.discovery.tls.PeerCertificate;
import io.vertx.core.Context;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one address for one purpose. It is opened when there is something to send, and
 * opened again after a failure. Used by the event loop.
 */
final class PeerConnection {
  /** The alert of TLS does not tell these causes apart. */
  private static final String CERTIFICATE_REFUSED =
      "it does not accept this agent's certificate, which is revoked, expired or from another CA;"
          + " get a new certificate (\"discovery status\" on a server shows the reason)";

  /**
   * Maximum number of frames that wait for the connection. Beyond it, consensus messages are
   * dropped and calls refused.
   */
  private static final int MAX_WAITING = 4096;

  /** Maximum number of calls in progress. */
  private static final int MAX_CALLS = 8192;

  /** A peer that sends nothing for this time although it receives messages may have failed, ms. */
  static final long SILENCE_MILLIS = 3_000;

  private static final long PATIENCE_STEP_MILLIS = 500;

  /** A call in progress. */
  private static final class Pending {
    final CompletableFuture<Reply> answer;

    /** Runs at the timeout, after which the call goes on; null if the timeout ends it. */
    @Nullable Runnable onLate;

    boolean late;

    /** Whether a part of it may have reached the peer. */
    boolean sent;

    Pending(CompletableFuture<Reply> answer) {
      this.answer = answer;
    }

    void fail(String why) {
      answer.completeExceptionally(new CallFailure(sent, why));
    }
  }

  private final String address;
  private final ConnectionPurpose purpose;
  private final PeerConnections connections;
  private final Context loop;
  private final ReconnectingDialer dialer;
  private final Deque<Frame> waiting = new ArrayDeque<>();
  private final Map<Long, Pending> calls = new HashMap<>();
  private long lastCall;
  private @Nullable OutgoingConnection connection;

  /** Why the last connection failed. */
  private String lastFailure = "not connected yet";

  /** Time of the last message from the peer, ms of the loop's clock. */
  private long receivedAt;

  PeerConnection(
      String address, ConnectionPurpose purpose, PeerConnections connections, Connector connector) {
    this.address = address;
    this.purpose = purpose;
    this.connections = connections;
    this.loop = connector.loop();
    dialer = new ReconnectingDialer(address, purpose.maxPauseMillis, connector, this::connected);
  }

  /** Sends a frame that may be lost. */
  void send(Frame frame) {
    OutgoingConnection to = ready();
    if (to != null && isSilentFor(SILENCE_MILLIS)) {
      // Followers send each other nothing until an election, so this connection may be broken
      // without an error.
      renew("nothing was received for " + SILENCE_MILLIS / 1_000 + " s");
      to = null;
    }
    if (to != null) {
      // If too much data is waiting, the frame is dropped: the consensus repeats it.
      var _ = to.writer.write(frame);
      return;
    }
    if (waiting.size() == MAX_WAITING) {
      waiting.removeFirst();
    }
    waiting.add(frame);
    connect();
  }

  /** Makes a call. The reply arrives on the event loop. */
  void call(
      Call call, String datacenter, CompletableFuture<Reply> answer, @Nullable Runnable onLate) {
    OutgoingConnection to = ready();
    if (calls.size() >= MAX_CALLS) {
      answer.completeExceptionally(
          new CallFailure(false, "too many requests to that server are in progress"));
      return;
    }
    long id = ++lastCall;
    Frame frame = call.frame(id, datacenter);
    long timer = loop.owner().setTimer(Math.max(1, call.timeoutMillis()), _ -> timedOut(id));
    var _ =
        answer.whenComplete((_, _) -> {
          loop.owner().cancelTimer(timer);
          if (answer.isCancelled()) {
            loop.runOnContext(_ -> cancelled(id));
          }
        });
    Pending pending = new Pending(answer);
    pending.onLate = onLate;
    if (to == null) {
      calls.put(id, pending);
      waiting.add(frame);
      // Thousands of client agents must not all hurry.
      if (!connections.self().client()) {
        dialer.retrySoon();
      }
      connect();
    } else if (to.writer.write(frame)) {
      pending.sent = true;
      calls.put(id, pending);
    } else {
      pending.fail(address + " does not read the data sent to it");
    }
  }

  /**
   * Returns the connection if both sides have sent their hello and this agent's identity has not
   * changed since, else null.
   */
  private @Nullable OutgoingConnection ready() {
    OutgoingConnection now = connection;
    if (now == null || !now.isHelloReceived()) {
      return null;
    }
    if (now.isOutdated(connections.self())) {
      renew("this server has joined a cluster in the meantime");
      return null;
    }
    return now;
  }

  /** Replaces the connection at once. */
  private void renew(String why) {
    lost(why);
    dialer.retryAtOnce();
  }

  private void connect() {
    if (connection == null) {
      dialer.dial();
    }
  }

  private void connected(@Nullable NetSocket socket, String why) {
    if (socket == null) {
      broken(why);
      return;
    }
    OutgoingConnection opened =
        new OutgoingConnection(
            socket, purpose, connections.self(), loop, this::frame, this::broken);
    PeerCertificate certificate = connections.servers().decides() ? opened.certificate() : null;
    if (certificate != null
        && !connections.servers().accepts(certificate.certname(), address, opened.address())) {
      opened.end();
      String reason = ServerCertnames.refusal(certificate.certname());
      connections.distrusted(address, reason);
      lost(reason);
      return;
    }
    connection = opened;
    opened.start();
  }

  private void broken(String why) {
    if (connection != null && connection.isCertificateRefused()) {
      connections.refused(address, CERTIFICATE_REFUSED);
      lost(CERTIFICATE_REFUSED);
    } else if (dialer.hasRefusedCertificate()) {
      connections.distrusted(address, "TLS has failed: " + why);
      lost(why);
    } else {
      connections.forgetRefusal(address);
      if (dialer.isSecuring()) {
        connections.logUnused(address, "TLS has failed: " + why);
      }
      lost(why);
    }
  }

  private void refused(Refusal refusal) {
    String why = refusal.getWhy();
    connections.refused(address, why);
    lost("it refused: " + why);
  }

  private void frame(OutgoingConnection from, Frame frame) {
    receivedAt = PeerConnections.millis();
    switch (frame.getContentCase()) {
      case HELLO -> hello(from, frame.getHello());
      case REFUSAL -> refused(frame.getRefusal());
      case RESPONSE -> response(frame.getResponse());
      case REQUEST -> reverseCall(from, frame.getRequest());
      case CANCEL -> peerStops(frame.getCancel());
      case RAFT, CONTENT_NOT_SET ->
          throw new IllegalArgumentException("unexpected frame of kind " + frame.getContentCase());
    }
  }

  /** The calls from this id on were not handled, so another server may get them. */
  private void peerStops(long firstUnhandled) {
    calls.forEach((id, call) -> call.sent &= id < firstUnhandled);
    lost("it is stopping");
  }

  private void hello(OutgoingConnection from, Hello hello) {
    PeerIdentity peer = PeerIdentity.of(hello);
    String rejectionReason = connections.self().rejectionReason(peer, purpose);
    if (rejectionReason != null) {
      connections.refused(address, rejectionReason);
      lost("it does not belong to this cluster: " + rejectionReason);
      return;
    }
    // An empty server talks to any machine, and must not believe it.
    if (connections.self().client() || connections.self().cluster() != null) {
      connections.servers().add(hello.getServerCertnamesList());
    }
    from.helloReceived();
    dialer.reached();
    connections.reached(peer.server(), address);
    for (Frame next = waiting.poll(); next != null; next = waiting.poll()) {
      Pending call = next.hasRequest() ? calls.get(next.getRequest().getId()) : null;
      if (from.writer.write(next) && call != null) {
        call.sent = true;
      }
    }
  }

  private void response(Response response) {
    Pending call = calls.get(response.getId());
    if (call != null && call.sent) {
      // The reply is decoded first: if it is invalid, the call fails together with the connection.
      Reply reply = Reply.of(response);
      calls.remove(response.getId());
      if (reply.code() == RefusalCode.STOPPING) {
        call.sent = false;
        call.fail(address + ": it is stopping");
      } else {
        call.answer.complete(reply);
      }
    }
  }

  /** Answers a reverse call of the server. */
  private void reverseCall(OutgoingConnection from, Request request) {
    if (!from.isHelloReceived()) {
      throw new IllegalArgumentException("an RPC request arrived before the handshake");
    }

    // If too much data is waiting, the reply is dropped and the server's call times out.
    var _ =
        connections
            .answer(request)
            .thenAccept(reply -> loop.runOnContext(_ -> from.writer.write(request.getId(), reply)));
  }

  /** Removes a call whose reply is no longer needed. Returns the call, or null if it has ended. */
  private @Nullable Pending withdraw(long id) {
    Pending call = calls.remove(id);
    if (call == null) {
      return null;
    }
    OutgoingConnection to = connection;
    if (!call.sent) {
      waiting.removeIf(frame -> frame.hasRequest() && frame.getRequest().getId() == id);
    } else if (to != null) {
      // If too much data is waiting, the peer completes the call unnecessarily.
      var _ = to.writer.write(Frame.newBuilder().setCancel(id).build());
    }
    return call;
  }

  private void cancelled(long id) {
    Pending call = withdraw(id);
    if (call != null && call.late && call.sent && isSilentFor(SILENCE_MILLIS)) {
      lost("it does not answer");
    }
  }

  private void timedOut(long id) {
    Pending call = calls.get(id);
    if (call != null && call.onLate != null) {
      if (dialer.deservesPatience(connections.patienceMillis())) {
        loop.owner().setTimer(PATIENCE_STEP_MILLIS, _ -> timedOut(id));
      } else {
        call.late = true;
        call.onLate.run();
      }
      return;
    }
    if (call == null || withdraw(id) == null) {
      return;
    }
    if (!call.sent) {
      call.fail(address + " cannot be reached: " + lastFailure);
      return;
    }
    call.fail(address + " does not answer in time");
    if (isSilentFor(SILENCE_MILLIS)) {
      lost("it does not answer");
    }
  }

  /** Returns whether no call and no frame is waiting. */
  boolean isIdle() {
    return calls.isEmpty() && waiting.isEmpty();
  }

  /** Sends the written frames now. */
  void flush() {
    if (connection != null) {
      connection.writer.flush();
    }
  }

  /** Whether the server has sent nothing, here or on a connection that it has opened. */
  private boolean isSilentFor(long millis) {
    UUID server = connections.serverAt(address);
    long elsewhere = server == null ? -1 : connections.lastContactMillis(server);
    return PeerConnections.millis() - receivedAt > millis && (elsewhere < 0 || elsewhere > millis);
  }

  /**
   * Called when another server has become leader. If this one sent nothing before that, its calls
   * fail, because it will not answer them.
   */
  void leaderReplaced(long silenceMillis) {
    if (isSilentFor(silenceMillis) && calls.values().stream().anyMatch(call -> call.sent)) {
      lost("the server is silent, and another server has become the leader");
    }
  }

  /**
   * Fails all calls after the connection was lost. Calls that were sent may have been received; the
   * others are not sent any more.
   */
  private void lost(String why) {
    OutgoingConnection last = connection;
    connection = null;
    if (last != null) {
      last.end();
    }
    lastFailure = why;
    dialer.failed();
    waiting.clear();
    List<Pending> all = List.copyOf(calls.values());
    calls.clear();
    all.forEach(call -> call.fail(address + ": " + why));
  }

  /** Closes the connection because the peer is no longer a member, or this agent stops. */
  void close() {
    dialer.close();
    OutgoingConnection last = connection;
    if (last != null && connections.announcesClose()) {
      last.announceClose();
    }
    lost("it is no longer a member");
  }
}
