package io.discovery.rpc;

import io.discovery.acl.Caller;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.os.RefusalLog;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.raft.Message;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Hello;
import io.discovery.rpc.wire.Refusal;
import io.discovery.rpc.wire.Request;
import io.discovery.rpc.wire.TlsOffer;
import io.discovery.tls.PeerCertificate;
import io.discovery.tls.Tls;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection that another agent has opened. Used by the event loop of the server port; for the
 * frames of the consensus see {@link ConsensusReader}.
 */
final class AcceptedConnection {
  /** Maximum size of a frame before the hello, bytes. A hello has some hundred bytes. */
  private static final int MAX_HELLO_BYTES = 4 << 10;

  /** Maximum number of calls in progress on one connection. More would only wait longer. */
  private static final int MAX_CALLS = 8192;

  /**
   * Maximum number of reverse calls in progress, from this server to the agent. Only operators
   * cause them, and rarely.
   */
  private static final int MAX_REVERSE_CALLS = 64;

  private final NetSocket socket;
  private final @Nullable Tls tls;
  private final Supplier<PeerIdentity> self;
  private final RpcHandler handler;
  private final RefusalLog refusals;
  private final ConnectionRegistry registry;
  private final Context loop;
  private final EventLoop consensus;
  private final FrameReader reader;
  private final FrameWriter writer;
  private final HelloTimer helloTimer;

  /** Whether the address of the peer may be that of a server. */
  private final boolean known;

  private @Nullable PeerIdentity identified;
  private ConnectionPurpose purpose = ConnectionPurpose.CALLS;

  /** Calls in progress, by id. */
  private final Map<Long, CompletableFuture<Reply>> calls = new HashMap<>();

  /** Reverse calls in progress, by id. */
  private final Map<Long, CompletableFuture<Reply>> reverseCalls = new HashMap<>();

  /** Ids of the calls in progress that {@link #drain} waits for. */
  private final Set<Long> writes = new HashSet<>();

  private long lastCall;
  private boolean draining;
  private long lastReverseCall;

  /** Name of the node whose agent answers reverse calls; empty if it answers none. */
  private String reverseCallNode = "";

  private boolean closed;
  private boolean helloReceived;

  /** Whether one of the two sides has closed the connection intentionally. */
  private volatile boolean closedIntentionally;

  AcceptedConnection(
      NetSocket socket,
      @Nullable Tls tls,
      Context loop,
      Supplier<PeerIdentity> self,
      RpcHandler handler,
      RefusalLog refusals,
      ConnectionRegistry registry,
      Duration handshake,
      EventLoop consensus) {
    this.consensus = consensus;
    this.socket = socket;
    this.tls = tls;
    this.refusals = refusals;
    this.registry = registry;
    this.self = self;
    this.handler = handler;
    this.loop = loop;
    known = handler.admits(InetAddress.ofLiteral(address()));
    reader =
        new FrameReader(MAX_HELLO_BYTES, this::frame, why -> loop.runOnContext(_ -> refuse(why)));
    writer = new FrameWriter(socket);
    socket.handler(bytes -> {
      reader.handle(bytes);
      receiving(reader.held(), reader.complete());
    });
    helloTimer = new HelloTimer(loop.owner(), NettyChannels.of(socket), handshake, this::refuse);
  }

  private void receiving(int held, long complete) {
    registry.receiving(this, closed ? 0 : held, complete);
  }

  Tls.Priority priority() {
    if (handler.isServer(InetAddress.ofLiteral(address()))) {
      return Tls.Priority.URGENT;
    }
    return known ? Tls.Priority.KNOWN : Tls.Priority.OTHER;
  }

  /**
   * Returns the client to which the connection is counted. Without TLS, all unknown addresses count
   * as one client, because one host may have many of them.
   */
  String client() {
    return known || tls != null ? address() : "";
  }

  String address() {
    return socket.remoteAddress().hostAddress();
  }

  /**
   * Returns whether the agent of that node has opened this connection and answers reverse calls.
   */
  boolean reverseCallNode(String node) {
    return identified != null
        && reverseCallNode.equalsIgnoreCase(node)
        && handler.mayAnswerFor(identified, node);
  }

  /** Calls the agent that has opened this connection; see {@link #reverseCallNode}. */
  void call(Call call, CompletableFuture<Reply> answer) {
    long id = ++lastReverseCall;
    boolean sent =
        reverseCalls.size() < MAX_REVERSE_CALLS
            && writer.write(call.frame(id, self.get().datacenter()));
    if (!sent) {
      answer.completeExceptionally(
          new CallFailure(true, "too many requests to that agent are in progress"));
      return;
    }
    reverseCalls.put(id, answer);
    var _ = answer.whenComplete((_, _) -> loop.runOnContext(_ -> reverseCalls.remove(id)));
  }

  /** Gives up a connection before its hello, because it is one of another datacenter. */
  void handedOver() {
    helloTimer.cancel();
  }

  /** Called when the connection is closed. */
  void closed() {
    closed = true;
    helloTimer.cancel();
    List.copyOf(calls.values()).forEach(call -> call.cancel(false));
    CallFailure gone = new CallFailure(true, "the connection to that agent has ended");
    List.copyOf(reverseCalls.values()).forEach(call -> call.completeExceptionally(gone));
    if (identified != null && !closedIntentionally) {
      handler.disconnected(identified);
    }
  }

  /** Closes the connection in favor of a new one, because it has not sent its hello yet. */
  void evict() {
    refusals.add(
        address(),
        "the peer had not sent its handshake yet, so its connection was closed to make room for new"
            + " connections");
    closeNow();
  }

  /**
   * Closes the connection at once. A peer that does not read would delay an orderly close, and
   * would keep its place in the limits.
   */
  void closeNow() {
    closedIntentionally = true;
    NettyChannels.abort(socket);
  }

  /** See {@link RpcServer#drain}. Completes when the connection is closed. */
  CompletableFuture<@Nullable Void> drain() {
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    if (purpose != ConnectionPurpose.CALLS) {
      done.complete(null);
      return done;
    }
    NettyChannels.of(socket).closeFuture().addListener(_ -> done.complete(null));
    if (!draining) {
      draining = true;
      closedIntentionally = true;
      // The peer closes. If this side did, a reset could destroy the last frames.
      if (writes.isEmpty()) {
        var _ = writer.write(lastFrame());
      }
      loop.owner()
          .setTimer(
              RpcServer.DRAIN_MILLIS,
              _ -> {
                var _ = writer.write(lastFrame());
                writer.flush();
                closeNow();
              });
    }
    return done;
  }

  private Frame lastFrame() {
    return Frame.newBuilder().setCancel(lastCall + 1).build();
  }

  private void frame(Frame frame) {
    PeerIdentity from = identified;
    if (from == null) {
      hello(frame);
      return;
    }
    switch (frame.getContentCase()) {
      case RAFT -> consensusMessage(from, frame);
      case REQUEST -> request(from, frame.getRequest());
      case CANCEL -> {
        CompletableFuture<Reply> call = calls.get(frame.getCancel());
        if (call != null) {
          call.cancel(false);
        }
      }
      case RESPONSE -> {
        CompletableFuture<Reply> call = reverseCalls.get(frame.getResponse().getId());
        if (call != null) {
          call.complete(Reply.of(frame.getResponse()));
        }
      }
      case REFUSAL -> closedIntentionally = true;
      case HELLO, CONTENT_NOT_SET ->
          throw new IllegalArgumentException("unexpected frame of kind " + frame.getContentCase());
    }
  }

  private void hello(Frame frame) {
    if (helloReceived) {
      throw new IllegalArgumentException("the peer did not wait for the end of the handshake");
    }
    helloReceived = true;
    if (!frame.hasHello()) {
      throw new IllegalArgumentException("the peer did not begin with discovery's handshake");
    }
    ConnectionPurpose wanted = ConnectionPurpose.of(frame.getHello().getPurpose());
    PeerIdentity peer = PeerIdentity.of(frame.getHello()).withCaller(caller());
    ConfirmedCaller.await(
        handler,
        NettyChannels.of(socket),
        loop,
        peer.caller(),
        it -> admit(frame, wanted, peer.withCaller(it)));
  }

  private void admit(Frame frame, ConnectionPurpose wanted, PeerIdentity peer) {
    if (needsTls(frame.getHello(), peer)) {
      end(
          Refusal.newBuilder()
              .setWhy("the server accepts only agents that have a valid certificate from its CA")
              .setUseTls(true));
      return;
    }
    String roleObjection =
        peer.client() ? clientRejectionReason(wanted) : serverRejectionReason(peer);
    String rejectionReason =
        roleObjection == null ? self.get().rejectionReason(peer, wanted) : roleObjection;
    if (rejectionReason != null) {
      handler.refused(address(), rejectionReason);
      refuse(rejectionReason);
      return;
    }
    if (self.get().lacksCluster(peer, wanted)) {
      closeNow();
      return;
    }
    String full = registry.identified(this, peer.client());
    if (full != null) {
      refuse(full);
      return;
    }
    helloTimer.cancel();
    identified = peer;
    reverseCallNode = frame.getHello().getAnswersFor();
    purpose = wanted;
    reader.allow(wanted.maxFrameBytes);
    Hello.Builder own =
        self.get().hello(wanted).toBuilder().addAllServerCertnames(handler.serverCertnames());
    writer.write(Frame.newBuilder().setHello(own).build());
    if (wanted == ConnectionPurpose.RAFT) {
      new ConsensusReader(reader, loop, this::receiving).start(socket, consensus);
    }
  }

  /** Returns the peer's certificate, user or address, once something was received from it. */
  private Caller caller() {
    PeerCertificate certificate = tls == null ? null : PeerCertificate.of(NettyChannels.of(socket));
    return certificate == null
        ? callerByAddress()
        : new Caller.Certificate(
            certificate.certname(),
            certificate.role(),
            certificate.authRole(),
            socket.remoteAddress().hostAddress());
  }

  /** Returns what the connection proves without a certificate. */
  Caller callerByAddress() {
    Channel channel = NettyChannels.of(socket);
    return handler.identify(
        (InetSocketAddress) channel.remoteAddress(), (InetSocketAddress) channel.localAddress());
  }

  /** Returns whether the peer has to connect again with its certificate. */
  private boolean needsTls(Hello hello, PeerIdentity peer) {
    return tls != null
        && tls.settings().requestsCertificates()
        && !(peer.caller() instanceof Caller.Certificate)
        && (hello.getTlsOffer() == TlsOffer.TLS_OFFER_AVAILABLE || handler.requiresCertificates());
  }

  /** Returns why the peer is not accepted as a server, or null. */
  private @Nullable String serverRejectionReason(PeerIdentity peer) {
    if (!(peer.caller() instanceof Caller.Certificate certificate)) {
      return known
          ? handler.rejectionReason(peer)
          : "the peer sent no certificate, and its address is unknown (not in retry_join, and not a"
              + " member's address)";
    }
    return tls != null && tls.namesServer(NettyChannels.of(socket))
        ? handler.rejectionReason(peer)
        : ServerCertnames.refusal(certificate.certname());
  }

  private static @Nullable String clientRejectionReason(ConnectionPurpose purpose) {
    return purpose == ConnectionPurpose.CALLS ? null : "a client agent cannot take part in Raft";
  }

  /** Sends the reason to the peer and closes the connection. */
  void refuse(String why) {
    if (closed) {
      return;
    }
    refusals.add(address(), why);
    end(Refusal.newBuilder().setWhy(why));
  }

  private void end(Refusal.Builder why) {
    EventLoop owner = NettyChannels.of(socket).eventLoop();
    if (owner.inEventLoop()) {
      reader.end();
      writer.writeLast(Frame.newBuilder().setRefusal(why).build(), this::closeNow);
    } else {
      owner.execute(() -> end(why));
    }
  }

  private void consensusMessage(PeerIdentity from, Frame frame) {
    if (purpose == ConnectionPurpose.CALLS) {
      throw new IllegalArgumentException(
          "a Raft message arrived on a connection that is only for RPC requests");
    }
    Message message = MessageCodec.decode(frame.getRaft());
    if (!message.from().equals(from.server())) {
      throw new IllegalArgumentException(
          "the peer sent a Raft message under the id of another server, " + message.from());
    }
    handler.received(message);
  }

  private void request(PeerIdentity from, Request request) {
    if (purpose != ConnectionPurpose.CALLS) {
      throw new IllegalArgumentException(
          "an RPC request arrived on a connection that is only for Raft messages");
    }
    if (draining || registry.isDraining()) {
      // After this reply, the agent tries another server.
      answer(request.getId(), Reply.NO_LEADER.withCode(RefusalCode.STOPPING));
      var _ = drain();
      return;
    }
    lastCall = request.getId();
    if (calls.containsKey(request.getId())) {
      throw new IllegalArgumentException("an RPC request reuses the id of a request in progress");
    }
    if (calls.size() >= MAX_CALLS) {
      answer(
          request.getId(),
          Reply.of(Reply.Status.BUSY, "the server is handling too many requests from this agent"));
      return;
    }
    Call call;
    try {
      call = Call.of(request);
    } catch (IllegalArgumentException e) {
      // A newer agent may use a method that this version does not support. The connection stays
      // open.
      answer(request.getId(), Reply.invalid(e));
      return;
    }
    if (!registry.hasCapacityFor(call.body().length)) {
      answer(
          request.getId(),
          Reply.of(
              Reply.Status.BUSY, "the requests in progress on the server use too much memory"));
      return;
    }
    // Client agents poll the state, so one that the members have forgotten is admitted again.
    if (call.method() == Call.Method.INTRODUCE || call.method() == Call.Method.SERVER_STATE) {
      handler.introduced(from, call, InetAddress.ofLiteral(address()));
    }
    CompletableFuture<Reply> answer = handler.called(from, call).toCompletableFuture();
    registry.called(call);
    calls.put(request.getId(), answer);
    if (call.mayWrite()) {
      writes.add(request.getId());
    }
    var _ =
        answer.whenComplete(
            (reply, _) -> loop.runOnContext(_ -> ended(request.getId(), call, reply)));
  }

  private void ended(long id, Call call, @Nullable Reply reply) {
    calls.remove(id);
    registry.answered(call);
    if (reply != null) {
      answer(id, reply);
    }
    if (writes.remove(id) && writes.isEmpty() && draining) {
      var _ = writer.write(lastFrame());
    }
  }

  private void answer(long id, Reply reply) {
    if (closed) {
      return;
    }
    if (!writer.write(id, reply)) {
      // A peer that does not read its replies gets none any more. Its calls end with an unknown
      // outcome.
      closeNow();
    }
  }
}
