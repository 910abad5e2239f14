package io.discovery.client;

import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The rest of a long response, which is kept by the server that answered.
 *
 * @param ticket number of the rest at that server
 */
record RemoteResponse(ServerClient servers, String server, long ticket)
    implements ResponsePart.Continuation {
  /**
   * Timeout for the next part, ms. Producing it may be slow, as for a snapshot of the whole state.
   */
  private static final int MILLIS = 60_000;

  /**
   * Tells the server to release the rest; otherwise the server would keep it, and what produces it,
   * for minutes.
   */
  @Override
  public void drop() {
    var _ = call(/* drop= */ true);
  }

  private CompletableFuture<Reply> call(boolean drop) {
    Call call = new Call(Call.Method.NEXT_PART, "", MILLIS, ForwardingCodec.encode(ticket, drop));
    return servers.sameServer(server, call);
  }

  @Override
  public CompletionStage<ResponsePart> next() {
    return call(/* drop= */ false)
        .thenCompose(
            reply ->
                reply.status() == Reply.Status.DONE
                    ? CompletableFuture.completedStage(
                        ForwardingCodec.decodePart(
                            reply.body(), more -> new RemoteResponse(servers, server, more)))
                    : CompletableFuture.failedStage(new IllegalStateException(reply.text())));
  }
}
