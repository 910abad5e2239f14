package io.discovery.backend.forwarding;

import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.rpc.wire.NextPartRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The rest of a long response, which is kept by the server that answered.
 *
 * @param server calls that server
 * @param timeoutMillis for each part
 * @param ticket number of the rest at that server
 */
public record RemoteResponse(
    Function<Call, CompletableFuture<Reply>> server, int timeoutMillis, long ticket)
    implements ResponsePart.Continuation {

  /**
   * Tells the server to release the rest; otherwise the server would keep it, and what produces it,
   * for minutes.
   */
  @Override
  public void drop() {
    var _ = call(/* drop= */ true);
  }

  private CompletableFuture<Reply> call(boolean drop) {
    byte[] body = NextPartRequest.newBuilder().setRest(ticket).setDrop(drop).build().toByteArray();
    return server.apply(new Call(Call.Method.NEXT_PART, "", timeoutMillis, body));
  }

  @Override
  public CompletionStage<ResponsePart> next() {
    return call(/* drop= */ false)
        .thenApply(reply ->
            ForwardingCodec.decodePart(
                ForwardingCodec.body(reply),
                more -> new RemoteResponse(server, timeoutMillis, more)));
  }
}
