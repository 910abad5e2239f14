package io.discovery.server.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.Role;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PendingWritesTest implements Transport {
  private static final long TERM = 3;
  private static final UUID SELF = new UUID(0, 1);
  private static final UUID LEADER = new UUID(0, 2);

  private final List<Message> sent = new ArrayList<>();
  private final List<Input> queued = new ArrayList<>();
  private final PendingWrites writes = new PendingWrites(this, queued::add, () -> 0);

  @Override
  public void send(List<Message> messages) {
    sent.addAll(messages);
  }

  @Override
  public void statusChanged(Status status) {}

  /** Adds a step whose acknowledgement waits until the log is durable up to the index. */
  private Message waitFor(long index) {
    Message message = new Message.Appended(SELF, LEADER, TERM, index);
    writes.add(
        new Output(
            null,
            List.of(),
            List.of(new Output.Waiting(TERM, index, message)),
            List.of(),
            List.of(),
            List.of(),
            new Status(TERM, Role.FOLLOWER, LEADER, Configuration.NONE, true),
            false,
            null,
            List.of(),
            null,
            Output.NOTHING_RESTORED,
            Output.NO_LEASE,
            Output.NEVER));
    return message;
  }

  @Test
  void theWriterSendsWhatItHasMadeDurableBeforeTheCoreKnows() {
    Message durable = waitFor(7);
    var _ = waitFor(8);
    Input done = new Input.Persisted(TERM, 7);
    writes.completed(done);
    assertEquals(List.of(durable), sent);
    assertEquals(List.of(done), queued);
    writes.release(done);
    assertEquals(List.of(durable), sent);
  }

  @Test
  void aMessageThatIsAddedWhileTheResultIsQueuedIsSentBeforeTheCoreGetsTheResult() {
    Input done = new Input.Persisted(TERM, 7);
    writes.completed(done);
    Message late = waitFor(7);
    writes.release(done);
    assertEquals(List.of(late), sent);
  }

  /** A vote changes neither term nor index, so its write looks like the one before it. */
  @Test
  void aMessageThatIsAddedAfterTheCoreGotTheResultWaitsForTheNextWrite() {
    Input done = new Input.Persisted(TERM, 7);
    writes.completed(done);
    writes.release(done);
    Message next = waitFor(7);
    assertEquals(List.of(), sent);
    writes.completed(done);
    assertEquals(List.of(next), sent);
  }

  @Test
  void theMessagesOfARefusedWriteAreNeverSent() {
    var _ = waitFor(7);
    Input refused = new Input.NotPersisted(TERM, "the disk is full");
    writes.completed(refused);
    var _ = waitFor(8);
    writes.release(refused);
    writes.completed(new Input.Persisted(TERM, 8));
    assertEquals(List.of(), sent);
  }
}
