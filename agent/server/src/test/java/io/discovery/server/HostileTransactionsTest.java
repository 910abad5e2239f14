package io.discovery.server;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.discovery.catalog.Command;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.wire.Entry;
import io.discovery.catalog.wire.Operation;
import io.discovery.catalog.wire.Transaction;
import io.discovery.fixtures.Await;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests transactions that {@code /v1/txn} never creates, sent to the server port by a hostile
 * client agent. If they were in the log, they would stop every server, again after each start.
 */
@Timeout(120)
class HostileTransactionsTest {
  private static final int TIMEOUT_MILLIS = 5_000;

  /** Nesting depth for which no thread has enough stack. */
  private static final int DEEP = 5_000;

  /** Number of operations that would block the log for minutes if there are many keys. */
  private static final int MANY = 20_000;

  private static final byte[] PUT =
      CommandCodec.encode(0, new Command.KvPut("a", new byte[0], 0, OptionalLong.empty()));

  private final PeerIdentity client =
      new PeerIdentity(UUID.randomUUID(), null, "dc1", "web1", true);
  private final Fleet fleet;
  private final PeerConnections connections;

  HostileTransactionsTest(@TempDir Path root) {
    fleet = new Fleet(root, 1, 1);
    connections = new PeerConnections(() -> fleet.vertx, "", () -> client, null);
  }

  @BeforeEach
  void start() throws Exception {
    fleet.start(0).put("before", "1");
  }

  @AfterEach
  void stop() {
    connections.close();
    fleet.close();
  }

  private static byte[] transaction(byte[] change, int times) {
    Operation operation =
        Operation.newBuilder().setKey("a").setChange(ByteString.copyFrom(change)).build();
    Transaction.Builder transaction = Transaction.newBuilder();
    for (int i = 0; i < times; i++) {
      transaction.addOperations(operation);
    }
    return Entry.newBuilder().setTransaction(transaction).build().toByteArray();
  }

  private void assertRefused(String why, byte[] command) {
    Call submit = new Call(Call.Method.SUBMIT, "", TIMEOUT_MILLIS, command);
    Reply reply = Await.result(connections.call(fleet.addresses.getFirst(), submit));
    assertEquals(Reply.Status.REFUSED, reply.status(), reply.text());
    assertContains(reply.text(), why);
    fleet.server(0).put("after", why);
    assertEquals(why, fleet.server(0).published("after"));
    assertTrue(fleet.fatal.isEmpty(), fleet.fatal::toString);
  }

  @Test
  void aTransactionWithinATransactionIsRefused() {
    assertRefused("kind TRANSACTION", transaction(transaction(PUT, 1), 1));
  }

  @Test
  void serversSurviveDeeplyNestedTransactions() {
    byte[] command = PUT;
    for (int i = 0; i < DEEP; i++) {
      command = transaction(command, 1);
    }
    assertRefused("kind TRANSACTION", command);
  }

  @Test
  void aTransactionCannotEndASession() {
    byte[] destroy = CommandCodec.encode(0, new Command.SessionDestroy("s"));
    assertRefused("kind SESSION_DESTROY", transaction(destroy, 1));
  }

  @Test
  void theNumberOfOperationsInATransactionIsLimited() {
    assertRefused("at most 128", transaction(PUT, MANY));
  }
}
