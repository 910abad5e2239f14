package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.catalog.Command;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.rpc.Reply;
import org.junit.jupiter.api.Test;

/** The code of a refused write reaches the agent that has sent it. */
class RefusedWritesTest {
  @Test
  void aResultKeepsItsCode() {
    var refused = new Command.Result.Refused(RefusalCode.NAME_RESERVED, "any words");
    assertEquals(refused, result(LeaderCalls.reply(new CatalogAccess.Applied(1, refused), null)));
  }

  @Test
  void aFailureKeepsItsCode() {
    Reply reply =
        LeaderCalls.reply(null, CommandFailure.refused(RefusalCode.PERMISSION_DENIED, "any words"));
    Throwable failure = LeaderCalls.done(reply).toCompletableFuture().exceptionNow();
    assertEquals(RefusalCode.PERMISSION_DENIED, CommandFailure.codeOf(failure));
  }

  private static Command.Result result(Reply reply) {
    return CommandFailure.await(LeaderCalls.outcome(reply, null)).result();
  }
}
