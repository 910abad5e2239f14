package io.discovery.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.rpc.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HedgedCallTest {
  private static final Reply DONE = Reply.done(new byte[0]);

  private record Sent(CompletableFuture<Reply> reply, Runnable late) {}

  private final List<Sent> sent = new ArrayList<>();
  private final CompletableFuture<ServerClient.Answer> answer =
      HedgedCall.start(
          List.of("a", "b", "c"),
          (_, late) -> {
            sent.add(new Sent(new CompletableFuture<>(), late));
            return sent.getLast().reply();
          });

  @Test
  void aServerThatAnswersInTimeIsTheOnlyOneAsked() {
    sent.getFirst().reply().complete(DONE);
    assertEquals("a", answer.join().server());
    assertEquals(1, sent.size());
  }

  @Test
  void aLateServerIsKeptIfItAnswersBeforeTheNext() {
    sent.getFirst().late().run();
    sent.getFirst().reply().complete(DONE);
    assertEquals("a", answer.join().server());
    assertTrue(sent.get(1).reply().isCancelled());
    assertEquals(2, sent.size());
  }

  @Test
  void aLateServerIsGivenUpOnlyWhenAnotherHasAnswered() {
    sent.getFirst().late().run();
    sent.get(1).reply().completeExceptionally(new IOException("refused"));
    assertFalse(sent.getFirst().reply().isDone());
    sent.get(2).reply().complete(DONE);
    assertEquals("c", answer.join().server());
    assertTrue(sent.getFirst().reply().isCancelled());
  }

  @Test
  void aServerThatIsLateAndThenFailsCountsOnce() {
    sent.getFirst().late().run();
    sent.getFirst().reply().completeExceptionally(new IOException("reset"));
    assertEquals(2, sent.size());
  }

  @Test
  void aServerThatRefusesIsPassedOver() {
    sent.getFirst().reply().complete(Reply.refused("unknown agent"));
    sent.get(1).reply().complete(DONE);
    assertEquals("b", answer.join().server());
  }

  @Test
  void theFirstRefusalIsTheAnswerIfNoServerAccepts() {
    sent.getFirst().reply().complete(Reply.refused("unknown agent"));
    sent.get(1).reply().complete(Reply.refused("no token"));
    sent.get(2).late().run();
    assertEquals("a", answer.join().server());
    assertEquals("unknown agent", answer.join().reply().text());
  }

  @Test
  void theCallFailsWhenAllServersAreLate() {
    for (int i = 0; i < 3; i++) {
      sent.get(i).late().run();
    }
    assertTrue(answer.isCompletedExceptionally());
    assertTrue(sent.stream().allMatch(each -> each.reply().isCancelled()));
  }
}
