package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acl.Caller;
import io.discovery.fixtures.Await;
import java.net.InetSocketAddress;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A peer that is known only by its address is served once the handler knows more about it. */
class ConfirmedCallerTest extends PortFixture {
  private static final PeerIdentity AGENT =
      new PeerIdentity(new UUID(2, 2), null, "dc1", "laptop", true);

  private final CompletableFuture<Caller> asked = new CompletableFuture<>();
  private final CompletableFuture<Caller> confirmed = new CompletableFuture<>();

  @Override
  public CompletionStage<Caller> confirm(
      Caller.Host host, InetSocketAddress client, InetSocketAddress server) {
    asked.complete(host);
    return confirmed;
  }

  @Override
  public CompletionStage<Reply> called(PeerIdentity from, Call call) {
    return Reply.of(Reply.Status.DONE, from.caller().toString()).now();
  }

  @Test
  void theFirstCallAlreadyHasTheConfirmedCaller() {
    PeerConnections connections = new PeerConnections(() -> vertx, "", () -> AGENT, null);
    Call call = new Call(Call.Method.FORWARD_HTTP, "", 30_000, new byte[0]);
    CompletionStage<Reply> reply = connections.call("127.0.0.1:" + listen(server(null)), call);
    assertEquals(new Caller.Host("127.0.0.1", true), Await.result(asked));
    confirmed.complete(new Caller.LocalUser("nobody", false));
    assertEquals("local user nobody", Await.result(reply).text());
  }
}
